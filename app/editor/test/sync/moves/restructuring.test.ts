// Three people restructure one text at random. `end2end/tests/restructuring.spec.ts` plays the same game on a real server, with comments.
import assert from "node:assert/strict";
import { test } from "node:test";

import { relay, Replica } from "../../support/replica.ts";
import { FIRST_TEXT, restructure } from "../../support/restructuring.ts";

const FIRST_SEED = Number(process.env["SEED"] ?? 1);
const RUNS = Number(process.env["SESSIONS"] ?? 100);

for (const isRough of [false, true]) {
  test(`every word stands once and beside its neighbours, ${isRough ? "with offline spells and reloads" : "on lagging sockets"}`, async (context) => {
    let [crossings, notices] = [0, 0];
    const failed: string[] = [];
    for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
      const connect = relay(FIRST_TEXT);
      const people = [2, 3, 4].map((client) => new Replica(client, connect));
      const outcome = await restructure(people, seed, { isRough, ...(RUNS === 1 && { log: console.log }) });
      if (outcome.faults.length > 0) failed.push(`SEED=${seed}: ${outcome.faults.join("; ")}`);
      crossings += outcome.crossings;
      notices += outcome.notices;
    }
    context.diagnostic(`${notices} notices for ${crossings} crossings, ${failed.length} failed`);
    assert.equal(failed.length, 0, failed.join("\n"));
    assert.ok(isRough || RUNS < 100 || notices * 20 < crossings, "too many notices");
  });
}

const TANGLES = {
  "a word that the user has deleted goes from a second copy too": 1431,
  "lines that are pasted in front of stranded letters do not follow those into a line": 1421,
  "whoever's repair has torn a line is told": 1502,
  "the writer of a word that a crossing has split sees the whole word": 5222,
  "the writer of words that have left their line together is told": 3007,
};

for (const [name, seed] of Object.entries(TANGLES)) {
  test(name, async () => {
    const connect = relay(FIRST_TEXT);
    const people = [2, 3, 4].map((client) => new Replica(client, connect));
    assert.deepEqual((await restructure(people, seed, { isRough: false })).faults, []);
  });
}

test("the writer of a word that their own page's repair has taken to another line is told", async () => {
  const connect = relay(FIRST_TEXT);
  const people = [2, 3, 4].map((client) => new Replica(client, connect));
  assert.deepEqual((await restructure(people, 261751414, { isRough: true })).faults, []);
});
