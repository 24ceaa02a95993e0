import assert from "node:assert/strict";
import { test } from "node:test";

import { placeAt } from "../../../src/editor/controls/form/place.ts";

function corner(left: number, top: number): number[] {
  return Object.values(
    placeAt({ left, top, right: left + 80, bottom: top + 40 }, { width: 300, height: 200 }, { width: 390, height: 600 }),
  );
}

test("a form stands below its box, or above when there is no room", () => {
  assert.deepEqual(corner(20, 100), [20, 148]);
  assert.deepEqual(corner(20, 500), [20, 292]);
});

test("a form stays in the window wherever its box is", () => {
  assert.deepEqual(corner(300, -400), [82, 8]);
  assert.deepEqual(corner(-50, 2000), [8, 392]);
});
