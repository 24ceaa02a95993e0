import assert from "node:assert/strict";
import { test } from "node:test";

import { DesignSearch } from "../../../src/features/palette/designs.ts";

test("the row for all results leads to the words typed last, also before their answer comes", async (t) => {
  t.mock.method(globalThis, "fetch", async () => Response.json({ items: [], teams: [{ team: "risk", total: 9 }], corrections: [] }));
  let onAnswer = (): void => undefined;
  const designs = new DesignSearch([{ slug: "risk", name: "Risk" }], () => onAnswer());
  await new Promise<void>((resolve) => {
    onAnswer = resolve;
    designs.search("retry");
    designs.hurry();
  });
  designs.search("retry budget", true);
  designs.stop();
  assert.equal(designs.answer.all[0]?.href, "/teams/risk?q=retry%20budget&exact=1");
});

test("an answer from an unfinished index says so, and is not reused", async (t) => {
  const waiting = { reason: "indexing", message: "2 designs are still being indexed." };
  const answers = [waiting, null];
  t.mock.method(globalThis, "fetch", async () => Response.json({ items: [], teams: [], corrections: [], incomplete: answers.shift() }));
  let onAnswer = (): void => undefined;
  const designs = new DesignSearch([{ slug: "risk", name: "Risk" }], () => onAnswer());
  for (const expected of [waiting, null]) {
    designs.search("retry");
    assert.equal(designs.loading, true);
    await new Promise<void>((resolve) => {
      onAnswer = resolve;
      designs.hurry();
    });
    assert.deepEqual(designs.answer.incomplete, expected);
  }
});
