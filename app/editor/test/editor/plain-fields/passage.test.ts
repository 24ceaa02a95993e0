import assert from "node:assert/strict";
import { test } from "node:test";

import { differences } from "../../../src/editor/plain-fields/passage/differences.ts";
import { rewordPassage } from "../../../src/editor/plain-fields/passage/passage.ts";
import { type Excerpt, retype, shownWords } from "../../../src/editor/plain-fields/passage/retype.ts";
import "../../support/stopped-clock.ts";

const HEAD = "| A | B |\n| - | - |\n";

/** `«…»` is the passage. */
function excerptOf(marked: string): Excerpt {
  const [before, source, after] = marked.split(/[«»]/) as [string, string, string];
  return { before, source, after };
}

/** Returns the text after the suggestion is accepted. */
function accepted(marked: string, typed: string): string {
  const excerpt = excerptOf(marked);
  const { before, original, replacement } = retype(excerpt, typed);
  const [text, from] = [marked.replace(/[«»]/g, ""), excerpt.before.length - before];
  assert.equal(text.slice(from, from + original.length), original);
  return text.slice(0, from) + replacement + text.slice(from + original.length);
}

test("the form shows the visible words, and leaving them alone changes nothing", () => {
  for (const [marked, shown] of [
    ["A **bold «end** and» more", "end and"],
    ["«See [the plan](https://example.org) and `a*b`»", "See the plan and a*b"],
    ["«2 \\* 3, R&amp;D»", "2 * 3, R&D"],
    ["> «one\n> two  \n> three»", "one two\nthree"],
    ["# «Title\n\n- one\n- two»", "Title\none\ntwo"],
    [`${HEAD}| «a \\| b | c» |`, "a | b\tc"],
    ['- a\n\n  ```\n  «if a {\n    b("\\*")»\n  ```', 'if a {\n  b("\\*")'],
    ["«It is $a*b$[^1] ![A cat](cat.png)»", "It is $a*b$[^1] ![A cat](cat.png)"],
  ] as const) {
    assert.equal(shownWords(excerptOf(marked)), shown);
    assert.equal(accepted(marked, shown), marked.replace(/[«»]/g, ""));
  }
});

test("what is typed into a cell stays in it", () => {
  assert.equal(accepted(`${HEAD}| «one» | two |`, "a | b"), `${HEAD}| a \\| b | two |`);
  assert.equal(accepted(`${HEAD}| «one» | two |`, "a\nb"), `${HEAD}| a<br>b | two |`);
  assert.equal(accepted(`${HEAD}| «one | two» |`, "three"), `${HEAD}| three |  |`);
  assert.equal(accepted(`${HEAD}| «one | two» |`, "two\tthree"), `${HEAD}| two | three |`);
});

test("a selection across a marker leaves every pair whole", () => {
  assert.equal(accepted("A **bold «end** and» more", "part"), "A **bold part** more");
  assert.equal(accepted("A **bold «end** and» more", ""), "A **bold**  more");
  assert.equal(accepted("A «very **bold» end**", "new"), "A new **end**");
  assert.equal(accepted("A **«bold»** end", ""), "A  end");
  assert.equal(accepted("See [the «plan](/plan) now».", "list"), "See [the list](/plan).");
});

test("a selection across the edge of code leaves its fence whole", () => {
  assert.match(accepted("Run «this:\n\n```\nmake» test\n```\n\nDone", "it"), /^Run it\n\n```\n test\n```\n\nDone$/);
});

test("the words between two changes keep their formats", () => {
  assert.equal(accepted("«We **never** call [it](/it) twice»", "They never call it again."), "They **never** call [it](/it) again.");
  assert.equal(accepted("«A **cache**, then»", "A store, then"), "A **store**, then");
});

test("signs are read as typed, and typed Markdown works", () => {
  for (const typed of ["60*60*24", "__init__.py", "a <b> tag", "C:\\tmp\\.cache", ">5 ms", "# of users", "1986. A year"])
    assert.equal(shownWords(excerptOf(`«${accepted("«old» words", typed)}»`)), `${typed} words`);
  assert.equal(accepted("It is «safe» now", "**safe**"), "It is **safe** now");
  assert.equal(accepted("It is «safe for all» now", "**safe for all**"), "It is **safe for all** now");
  assert.equal(accepted("Call `«old»` now", "a*b*c"), "Call `a*b*c` now");
});

test("a new line is what Enter gives there, and code gets no escapes", () => {
  assert.equal(accepted("«One.»", "One.\nTwo."), "One.\n\nTwo.");
  assert.equal(accepted("1. «One»\n2. Three", "One\nTwo"), "1. One\n2. Two\n3. Three");
  assert.equal(accepted("«Two:»", "Two:\n- a\n- b"), "Two:\n\n- a\n- b");
  assert.equal(accepted("So:\n\n    «a»", "a\n2*3*4"), "So:\n\n    a\n    2*3*4");
  assert.equal(accepted("- «One\n- Two»", "One Two"), "- One Two");
  assert.equal(accepted("> ```\n> «a»\n> ```", "a\n  2*3*4"), "> ```\n> a\n>   2*3*4\n> ```");
});

test("a passage far into a long block is read in that block", () => {
  const rows = HEAD + "| a | b |\n".repeat(1_000);
  assert.equal(accepted(`${rows}| «one» | two |`, "a | b"), `${rows}| a \\| b | two |`);
});

test("the place grows only by the markers that change, and source is replaced as it stands", () => {
  const reword = (typed: string, isLiteral = false): unknown => {
    const passage = { ...excerptOf("A **«bold»** end"), place: { offsets: { seq: 7, from: 104, to: 108 } }, isLiteral };
    return JSON.parse(rewordPassage(JSON.stringify(passage), typed, undefined));
  };
  assert.deepEqual(reword("new"), [{ offsets: { seq: 7, from: 104, to: 108 } }, "bold", "new"]);
  assert.deepEqual(reword(""), [{ offsets: { seq: 7, from: 102, to: 110 } }, "**bold**", ""]);
  assert.deepEqual(reword("a*b*c", true), [{ offsets: { seq: 7, from: 104, to: 108 } }, "bold", "a*b*c"]);
});

test("differences cover whole words, and single characters where there are no spaces", () => {
  assert.deepEqual(differences("text more", "toe"), [{ from: 0, to: 9, insert: "toe" }]);
  assert.deepEqual(differences("a b c", "a c d"), [
    { from: 2, to: 4, insert: "" },
    { from: 5, to: 5, insert: " d" },
  ]);
  assert.deepEqual(differences("缓存很快", "缓存不快"), [{ from: 2, to: 3, insert: "不" }]);
});
