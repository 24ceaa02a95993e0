import assert from "node:assert/strict";
import { test } from "node:test";

import { conflictWords, rewordConflict } from "../../../src/editor/plain-fields/passage/conflict.ts";
import "../../support/stopped-clock.ts";

const HEAD = "| A | B |\n| - | - |\n";

/** `«…»` is the passage. */
function sourceOf(marked: string): string {
  const [before, source, after] = marked.split(/[«»]/);
  return JSON.stringify({ before, source, after });
}

/** Returns the text after the server has made the edit. */
function resolved(marked: string, typed: string): string {
  const [edit] = JSON.parse(rewordConflict(sourceOf(marked), typed)) as [{ before: string; after: string; replacement: string }];
  const [before, , after] = marked.split(/[«»]/) as [string, string, string];
  assert.ok(before.endsWith(edit.before) && after.startsWith(edit.after));
  return before.slice(0, before.length - edit.before.length) + edit.replacement + after.slice(edit.after.length);
}

test("the field shows the visible words, and leaving them alone changes nothing", () => {
  for (const [marked, shown] of [
    ["«See [it](/a) and\n**2\\*3**.» Then.", "See it and 2*3."],
    ["One. «Gone. »Two.", "Gone."],
    ["One.« Gone.»\n", "Gone."],
    ["One.\n\n«## Gone\n\nAll of it.\n\n»## Next", "Gone\nAll of it."],
    ["```\na\n«  b()\n»c\n```", "  b()"],
    ["```\na«\n  b()»\n```", "  b()"],
    [`${HEAD}«| a \\| b | c |\n»| d | e |`, "a | b\tc"],
  ] as const) {
    assert.equal(conflictWords(sourceOf(marked)), shown);
    assert.equal(resolved(marked, shown), marked.replace(/[«»]/g, ""));
  }
});

test("a passage that is only markup has no words", () => {
  for (const marked of ["| A |\n|«:--»|\n", "«```ts»\na\n```", "See [a].\n\n«[a]: /a»\n", '«<img src="a.svg">»\n'])
    assert.equal(conflictWords(sourceOf(marked)), "", marked);
});

test("signs are read as typed in every kind of block", () => {
  for (const [marked, text] of [
    ["One. «Old. »Two.", "One. 60*60\\*24 or a | b Two."],
    ["## «Old»\n\nOne.", "## 60*60\\*24 or a | b\n\nOne."],
    ["- a\n- «[x] Old»\n- b", "- a\n- [x] 60*60\\*24 or a | b\n- b"],
    [`${HEAD}| a | «4» |`, `${HEAD}| a | 60*60\\*24 or a \\| b |`],
    ["```\n«old()»\n```", "```\n60*60*24 or a | b\n```"],
    ["---\ntitle: «Old»\n---\n\nOne.", "---\ntitle: 60*60*24 or a | b\n---\n\nOne."],
  ] as const)
    assert.equal(resolved(marked, "60*60*24 or a | b\n"), text);
});

test("each cell of a row keeps its own words", () => {
  assert.equal(resolved(`${HEAD}«| a | 4 |\n| b | 5 |»\n`, "c\t6 | 7\nd\t5"), `${HEAD}| c | 6 \\| 7 |\n| d | 5 |\n`);
  assert.equal(resolved(`${HEAD}| a | «4» |`, "5\n6"), `${HEAD}| a | 5<br>6 |`);
});

test("the edit reaches beyond the passage where the text around it must follow", () => {
  assert.equal(resolved("«It is 60.» Try 2*3.", "It is 4*5."), "It is 4*5. Try 2\\*3.");
  assert.equal(resolved("1. «One»\n2. Three", "One\nTwo"), "1. One\n2. Two\n3. Three");
  assert.equal(resolved("```\n«a»\n```", "```"), "````\n```\n````");
});

test("the passage's own Markdown keeps what was typed", () => {
  assert.equal(JSON.parse(rewordConflict(sourceOf("«See [it](/a).» Try 2*3."), "Read it. Do 4*5."))[1], "Read [it](/a). Do 4*5.");
});
