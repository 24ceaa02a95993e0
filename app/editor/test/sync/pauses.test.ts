// When the page hears that the text has come to rest.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Pauses } from "../../src/sync/pauses.ts";

test("a pause is told on arrival, and a second after the last change once that is saved", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let told = 0;
  const pauses = new Pauses(() => told++);
  pauses.onReady();
  assert.equal(told, 1);
  for (let key = 0; key < 3; key++) {
    pauses.onChange();
    t.mock.timers.tick(900);
  }
  pauses.onStatus({ type: "status", status: "offline", pending: 3, kept: 3 });
  t.mock.timers.tick(5_000);
  assert.equal(told, 1);
  for (let again = 0; again < 2; again++) pauses.onStatus({ type: "status", status: "saved", pending: 0, kept: 0 });
  assert.equal(told, 2);
});
