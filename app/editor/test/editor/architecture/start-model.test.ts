import assert from "node:assert/strict";
import { test } from "node:test";

import { findAgain } from "../../../src/editor/architecture/start-model/diagrams.ts";

test("a diagram that has moved is found again, and one that has changed is not", () => {
  const all = [
    { source: "a", end: 30 },
    { source: "b", end: 100 },
    { source: "a", end: 120 },
  ];
  assert.equal(findAgain(all, { source: "a", end: 100 }), all[2]);
  assert.equal(findAgain(all, { source: "c", end: 100 }), undefined);
});
