import assert from "node:assert/strict";
import { test } from "node:test";
import { ChangeSet, Text } from "@codemirror/state";

import { isLive } from "../../../src/editor/basics/is-live.ts";
import { formattedSuggestions, runsOf, widen } from "../../../src/editor/suggestions/formatted.ts";
import { editsOf } from "../../../src/sync/suggestions/edits.ts";
import { formatAt } from "../../../src/editor/suggestions/widget.ts";
import { Typist } from "../../support/typist.ts";

const edit = (from: number, to: number, insert: string): { from: number; to: number; insert: string } => ({ from, to, insert });

test("a change to a marker is shown as a change to its whole span", () => {
  for (const [text, differences, shown] of [
    ["a b c", [edit(2, 2, "**"), edit(3, 3, "**")], [edit(2, 3, "**b**")]],
    ["a **b** c", [edit(2, 4, ""), edit(5, 7, "")], [edit(2, 7, "b")]],
    ["a [b](old) c", [edit(6, 9, "new")], [edit(2, 10, "[b](new)")]],
    ["a **b c** d", [edit(4, 5, "x")], [edit(4, 5, "x")]],
    ["a **b** c", [edit(7, 7, "!")], [edit(7, 7, "!")]],
    ["2 * 3", [edit(2, 3, "+")], [edit(2, 3, "+")]],
  ] as const) {
    assert.deepEqual(widen(Text.of([text]), differences), shown, text);
  }
});

test("suggested words are drawn with their formats, and a prompt without its marks", () => {
  const drawn = (source: string, tag: "ins" | "del"): string[] =>
    runsOf(source, tag).map(({ text, classes, title }) => [text, classes, title].filter(Boolean).join("|"));
  assert.deepEqual(drawn("a [**b**](u) `c`", "ins"), ["a ", "b|cm-link cm-strong|u", " ", "c|cm-inline-code"]);
  assert.deepEqual(drawn("\n\n## A\n\n- b", "ins"), ["\n", "A|cm-strong", "\n• b"]);
  assert.deepEqual(drawn("2*3\\*4 `\\*`", "ins"), ["2*3*4 ", "\\*|cm-inline-code"]);
  assert.deepEqual(drawn("<!-- Prompt: Why? -->", "del"), ["Why?"]);
  assert.deepEqual(drawn("<!-- hidden -->", "ins"), ["<!-- hidden -->"]);
});

test("the two markers of a long link are one edit", () => {
  const words = "the handbook of the risk team";
  const changes = ChangeSet.of([edit(0, 0, "["), edit(words.length, words.length, "](u)")], words.length);
  assert.deepEqual(editsOf(Text.of([words]), changes), [{ from: 0, to: words.length, original: words, replacement: `[${words}](u)` }]);
});

test("a suggestion in code is drawn as it is written, and one after code is formatted", () => {
  const isFormatted = (marked: string): boolean => {
    const { state } = new Typist(marked, [isLive.of(true), formattedSuggestions]);
    return formatAt(state, state.selection.main.head) !== null;
  };
  for (const text of ["```\na^\n```", "```py^\na\n```", "```\na\n^```", "```\na^", "    a^\n\nb", "a `b^` c", "- a\n  ```\n  b^\n  ```"]) {
    assert.ok(!isFormatted(text), text);
  }
  for (const text of ["a^", "^```\na\n```", "```\na\n```^", "a `b`^ c", "## A\n\n<!-- Why? -->^\n"]) assert.ok(isFormatted(text), text);
});
