import assert from "node:assert/strict";
import { mock, test } from "node:test";

import { runWhenIdle } from "../../../src/base/dom/idle.ts";

/** Advances the clock and lets promises settle. */
async function pass(time: number): Promise<void> {
  mock.timers.tick(time);
  await new Promise(setImmediate);
}

test("idle tasks start after a delay and run one at a time, despite failures, until cancelled", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const done: number[] = [];
  const action = (at: number) => async () => {
    done.push(at);
    if (at === 1) throw new Error("not loaded");
  };
  const stop = runWhenIdle([1, 2, 3].map(action));
  await pass(2_000);
  assert.deepEqual(done, []);
  await pass(1_000);
  await pass(100);
  assert.deepEqual(done, [1]);
  await pass(100);
  assert.deepEqual(done, [1, 2]);
  stop();
  await pass(1_000);
  assert.deepEqual(done, [1, 2]);
  mock.timers.reset();
});
