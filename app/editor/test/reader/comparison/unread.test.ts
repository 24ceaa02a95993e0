// When a change has been shown whole.

import assert from "node:assert/strict";
import { test } from "node:test";
import { shownWith, unreadPart } from "../../../src/reader/comparison/unread.ts";

const WINDOW = { top: 0, bottom: 800 };

/** Returns how much of a change of 2,000 px has been shown after it was asked for with the window at these offsets. */
function shownAt(offsets: number[]): number {
  return offsets.reduce((shown, at) => shownWith({ top: -at, bottom: 2000 - at }, shown, WINDOW), 0);
}

test("a tall change is shown from its top down, and each screenful starts where the last one ended", () => {
  assert.equal(shownAt([0]), 0.4);
  assert.deepEqual(unreadPart({ top: 0, bottom: 2000 }, 0.4), { top: 800, bottom: 2000 });
  assert.equal(shownAt([0, 800, 1300]), 1);
});

test("its two ends are not enough, and going back loses nothing", () => {
  assert.equal(shownAt([0, 1300]), 0.4);
  assert.equal(shownAt([0, 800, 0]), 0.8);
});

test("a short change is shown only if it lies between the bar and the sheet", () => {
  const at = (top: number): number => shownWith({ top, bottom: top + 20 }, 0, { top: 60, bottom: 400 });
  assert.deepEqual([30, 60, 380, 390, 500].map(at), [0, 1, 1, 0.5, 0]);
});
