// When a changed block counts as seen.

import assert from "node:assert/strict";
import { test } from "node:test";
import { shownPart, stillUnread } from "../../../src/reader/comparison/unread.ts";

/** A block of 2,000 px, in a window of 800 px that was at these offsets at each look. */
function isSeen(offsets: number[]): boolean {
  const parts = offsets.map((at) => shownPart({ top: -at, bottom: 2000 - at }, { top: 0, bottom: 800 }));
  return (
    parts.slice(1).reduce((unread, now, before) => stillUnread(unread, parts[before] ?? now, now), [{ top: 0, bottom: 1 }]).length === 0
  );
}

test("a tall block is seen once all of it has stayed on the screen, in any order", () => {
  assert.ok(isSeen([-300, 0, 300, 600, 900, 1200, 1500]));
  assert.ok(isSeen([1300, 1300, 0, 0, 700, 700]));
});

test("its two ends are not enough, and neither is flying past it", () => {
  assert.ok(!isSeen([0, 0, 1300, 1300]));
  assert.ok(!isSeen([-700, 0, 700, 1400, 2100]));
});
