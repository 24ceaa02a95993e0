// Which changes of a comparison no thread is about.
import assert from "node:assert/strict";
import { test } from "node:test";

import { type Change, uncovered } from "../../src/reader/changes.ts";

const CHANGES: Change[] = [
  { number: 1, new: [{ from: 10, to: 20 }], old: [] },
  { number: 2, new: [], old: [{ from: 40, to: 50 }] },
];

function left(from: number, to: number, old: [number, number] | null = null): number[] {
  return uncovered(CHANGES, [{ id: "t", from, to, old, kind: "question", resolved: false }]);
}

test("a passage covers the changes whose blocks it overlaps in either text", () => {
  assert.deepEqual(left(19, 30), [2]);
  assert.deepEqual(left(20, 45), [1, 2]);
  assert.deepEqual(left(30, 30, [42, 44]), [1]);
  assert.deepEqual(left(20, 20), [2]);
});
