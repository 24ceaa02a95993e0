import assert from "node:assert/strict";
import { test } from "node:test";

import { AckLedger } from "../../../src/sync/connection/ack-ledger.ts";

test("frames are numbered from 1", () => {
  const ledger = new AckLedger();
  ledger.add("a", 0);
  assert.equal(ledger.markSent(["a"]), 1);
  assert.equal(ledger.markSent([]), 2);
});

test("an acknowledgement covers every frame up to its number", () => {
  const ledger = new AckLedger();
  for (const id of ["a", "b", "c"]) {
    ledger.add(id, 0);
    ledger.markSent([id]);
  }
  assert.deepEqual(ledger.acknowledge(2), ["a", "b"]);
  assert.equal(ledger.size, 1);
  assert.deepEqual(ledger.acknowledge(3), ["c"]);
});

test("a change that was never sent is never acknowledged", () => {
  const ledger = new AckLedger();
  ledger.add("kept", 0);
  ledger.add("sent", 1);
  ledger.markSent(["sent"]);
  assert.deepEqual(ledger.acknowledge(1), ["sent"]);
  assert.deepEqual(ledger.ids, ["kept"]);
});

test("a number beyond what was sent acknowledges nothing", () => {
  const ledger = new AckLedger();
  ledger.add("a", 0);
  ledger.markSent(["a"]);
  assert.deepEqual(ledger.acknowledge(9), []);
  assert.equal(ledger.size, 1);
});

test("a new connection restarts numbering, and its acknowledgements do not cover old frames", () => {
  const ledger = new AckLedger();
  ledger.add("a", 0);
  ledger.markSent(["a"]);
  ledger.restart();
  assert.equal(ledger.markSent([]), 1);
  assert.deepEqual(ledger.acknowledge(1), []);
  assert.equal(ledger.markSent(ledger.ids), 2);
  assert.deepEqual(ledger.acknowledge(2), ["a"]);
});

test("the sync reply carries everything pending in one frame", () => {
  const ledger = new AckLedger();
  ledger.add("a", 5);
  ledger.add("b", 7);
  assert.equal(ledger.oldest, 5);
  ledger.markSent(ledger.ids);
  assert.deepEqual(ledger.acknowledge(1), ["a", "b"]);
  assert.equal(ledger.oldest, null);
});
