// HTML comments in the editor: folds, prompts that vanish, and prompts that are edited in a template.
import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState, type Extension, type TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { promptText } from "../../../src/markdown/elements/comments.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { commentsIn, definitionRuns } from "../../../src/editor/preview/html-comments/comments.ts";
import { setFocused } from "../../../src/editor/basics/focus.ts";
import { PreviewSwitch } from "../../../src/editor/setup/preview.ts";
import { formerPrompt } from "../../../src/editor/preview/html-comments/prompts.ts";
import { promptEditing } from "../../../src/editor/typing/prompt-editing.ts";
import { random } from "../../support/random.ts";
import "../../support/stopped-clock.ts";

/** `^` marks the caret. */
function writing(marked: string, more: Extension = []): EditorState {
  const selection = { anchor: Math.max(0, marked.indexOf("^")) };
  const state = EditorState.create({
    doc: marked.replace("^", ""),
    selection,
    extensions: [markdownLanguage(), new PreviewSwitch().extension, more],
  });
  return state.update({ effects: setFocused.of(true) }).state;
}

const apply = (state: EditorState, spec: TransactionSpec): EditorState => state.update(spec).state;
const type = (state: EditorState, text: string): EditorState => apply(state, { ...state.replaceSelection(text), userEvent: "input.type" });
const erase = (state: EditorState, from: number, to: number): EditorState =>
  apply(state, { changes: { from, to }, userEvent: "delete.backward" });
const withCaret = (state: EditorState): string =>
  `${state.sliceDoc(0, state.selection.main.head)}^${state.sliceDoc(state.selection.main.head)}`;

/** Returns the source that is out of sight. */
function hiddenIn(state: EditorState): string[] {
  const found: string[] = [];
  for (const set of state.facet(EditorView.decorations)) {
    if (typeof set !== "function") set.between(0, state.doc.length, (from, to) => void (from < to && found.push(state.sliceDoc(from, to))));
  }
  return found.filter((source) => /<!--|\]: /.test(source));
}

const LONG = "<!--\none\ntwo\n-->";

test("a comment is a prompt if it says so, or is all that its section has", () => {
  const cases: [string, boolean][] = [
    ["Words.\n\n<!-- Prompt: Why? -->\n\n| a |\n|---|\n", true],
    ["## A\n\n<!-- Why? -->\n\n### B\n", true],
    [`## A\n[a]: #a\n\n${LONG}`, true],
    ["## A\n\n<!-- Why? -->\n\nBecause.\n", false],
    ["<!-- Why? -->\n# A\n", false],
    ["## A\n\n<!-- toc -->\n", false],
    ["## A\n\n<!-- markdownlint-disable MD013 -->\n", false],
    [`## A\n\n<!-- ${"word ".repeat(300)}-->\n`, false],
    ["## A\n\n<!-- Why? --> Because.\n", false],
    ["## A\n\n<!-- Why\u202e? -->\n", false],
    ["## A\n\n<!-- Why?\n", false],
  ];
  for (const [text, isPrompt] of cases) assert.equal(commentsIn(writing(text))[0]?.isPrompt ?? false, isPrompt, text);
  assert.equal(promptText("**Note:** one\ntwo\n\n- a\n- b\n\n[x]: https://a.example\n"), "Note: one two\n\n- a\n- b");
});

test("a prompt leaves the text with the first key in its place", () => {
  const cases = [
    ["## A\n\n^<!-- Why? -->\n\n## B", "## A\n\nx^\n\n## B"],
    ["## A\n\n<!-- Why? -->^\n\n## B", "## A\n\nx^\n\n## B"],
    ["## A\n^\n<!-- Why? -->\n\n## B", "## A\n\nx^\n\n## B"],
    ["## A\n\n<!-- Why? -->\n^\n## B", "## A\n\nx^\n\n## B"],
    [`## A\n\n${LONG}\n\n^<!-- How? -->\n\n## B`, "## A\n\nx^\n\n## B"],
    ["## A\n\n^<!-- Prompt: Why? -->\n\n<!-- Prompt: How? -->", "## A\n\nx^\n\n<!-- Prompt: How? -->"],
    ["One.\n\n^\n\n<!-- Prompt: How? -->", "One.\n\nx^\n\n<!-- Prompt: How? -->"],
    ["## A^\n\n<!-- Why? -->", "## Ax^\n\n<!-- Why? -->"],
  ] as const;
  for (const [before, after] of cases) assert.equal(withCaret(type(writing(before), "x")), after);
  assert.equal(erase(writing("<!-- Prompt: Why? -->\n^## B"), 21, 22).doc.toString(), "## B");
  assert.equal(
    apply(writing("## A\n\n<!-- Why? -->"), { changes: { from: 6, insert: "theirs\n" } }).doc.toString(),
    "## A\n\ntheirs\n<!-- Why? -->",
  );
  assert.equal(formerPrompt(erase(type(writing("## A\n\n^<!-- Why? -->"), "x"), 6, 7), 6), "Why?");
});

test("a comment that the writer types in an empty section is no prompt, and stays", () => {
  const note = "<!-- ask Ben -->\n\nx";
  for (const keys of [[...note], ["<!-- ask Ben -->", "\n\n", "x"]])
    assert.equal(keys.reduce(type, writing("## A\n\n^")).doc.toString(), `## A\n\n${note}`);
});

test("a long comment is folded until the caret enters it, and then stays open", () => {
  const state = writing(`${LONG}\n# A^\n\n- item\n  ${LONG.replaceAll("\n", "\n  ")}\n\n<!--\nshort\n-->\nWords.`);
  assert.equal(hiddenIn(state).length, 2);
  const left = apply(apply(state, { selection: { anchor: 7 } }), { selection: { anchor: state.doc.length } });
  assert.equal(hiddenIn(type(left, "x")).length, 1);
});

test("the marks of a table of contents and link definitions show only where the caret is", () => {
  const definitions = "[a]: https://a.example\n\n[b]: /b";
  const text = `<!-- toc -->\n- A\n<!-- /toc -->\n\n<!-- a note -->\n\n${definitions}\n\nWords.\n\n[c]: /c\u202e\n\n    [d]: /d\n`;
  const hiddenAt = (words: string): string[] => hiddenIn(apply(writing(text), { selection: { anchor: text.indexOf(words) } }));
  assert.deepEqual(hiddenAt("Words"), ["<!-- toc -->", "<!-- /toc -->", definitions]);
  assert.deepEqual(hiddenAt("<!-- /toc"), ["<!-- toc -->", definitions]);
  assert.deepEqual(hiddenAt("/b"), ["<!-- toc -->", "<!-- /toc -->"]);
});

test("after any edits, the comments are those of a new editor", () => {
  const next = random(62);
  const pieces = ["## A\n", "\n", "\n\n", "word", "<!-- Why? -->\n", `${LONG}\n`, "<!--", "-->", "[a]: #a\n", "- ", "```\n"];
  let state = writing("");
  for (let step = 0; step < 600; step++) {
    const from = next(state.doc.length + 1);
    const to = Math.min(state.doc.length, from + (state.doc.length > 300 ? next(60) : next(3)));
    state = apply(state, { changes: { from, to, insert: pieces[next(pieces.length)]! } });
    const fresh = writing(state.doc.toString());
    assert.deepEqual(
      [commentsIn(state), definitionRuns(state)],
      [commentsIn(fresh), definitionRuns(fresh)],
      JSON.stringify(state.doc.toString()),
    );
  }
});

test("in a template, a prompt is edited in place and keeps both of its marks", () => {
  const template = writing("One.\n\n<!-- Prompt: Why^ -->\nTwo.", promptEditing);
  assert.equal(withCaret(type(template, " a --> b")), "One.\n\n<!-- Prompt: Why a -- > b^ -->\nTwo.");
  assert.equal(erase(template, 2, 21).doc.toString(), "On\n<!-- Prompt: y -->\nTwo.");
  assert.equal(erase(template, 21, 28).doc.toString(), "One.\n\n<!-- Prompt: Wh -->\nwo.");
  assert.equal(erase(template, 4, 26).doc.toString(), "One.\nTwo.");
  assert.equal(withCaret(apply(template, { selection: { anchor: 6 } })), "One.\n\n<!-- Prompt: ^Why -->\nTwo.");
  assert.equal(withCaret(apply(template, { selection: { anchor: 23 } })), "One.\n\n<!-- Prompt: Why -->\n^Two.");
});

test("only a whole known directive is hidden", () => {
  const isHidden = (words: string): boolean => commentsIn(writing(`a\n\n<!-- ${words} -->\n`))[0]!.isDirective;
  for (const words of ["toc", "/toc", "more", "markdownlint-disable MD013 MD033", "prettier-ignore-start", "vale off", "cspell:disable"]) {
    assert.ok(isHidden(words), words);
    assert.ok(!isHidden(`${words} Agents: also drop the audit table`), words);
  }
  for (const words of ["markdownlint drop it", "prettier-drop-it", "cspell:words drop it"]) assert.ok(!isHidden(words), words);
});

test("a definition that holds a note is not folded as an address", () => {
  for (const [text, runs] of [
    ["[a]: https://a.example", 1],
    ["[a]: #costs", 1],
    ["[//]: # (any words)", 0],
    ["[any words]: #", 0],
    ["[any words]: <>", 0],
    ['[a]: https://a.example "any words"', 0],
    ["[a]: /a\n[//]: # (b)\n[c]: /c", 2],
  ] as const) {
    assert.equal(definitionRuns(writing(`a\n\n${text}\n`)).length, runs, text);
  }
});
