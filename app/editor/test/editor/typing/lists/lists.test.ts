// Typing lists, quotes and tables key by key.
import { deleteCharBackward, moveLineDown, moveLineUp } from "@codemirror/commands";
import { deleteMarkupBackward } from "@codemirror/lang-markdown";
import { EditorState, type StateCommand } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import assert from "node:assert/strict";
import { test } from "node:test";

import { breakLine, continueMarkup } from "../../../../src/markdown/formatting/commands.ts";
import { indentItems, outdentItems } from "../../../../src/editor/typing/lists/levels.ts";
import { renumberLists } from "../../../../src/editor/typing/lists/numbers.ts";
import { markerOvertype } from "../../../../src/editor/typing/lists/overtype.ts";
import { markdownLanguage } from "../../../../src/markdown/syntax/language.ts";
import { tableKeys } from "../../../../src/editor/table/keys.ts";
import { rowOvertype } from "../../../../src/editor/table/overtype.ts";
import "../../../support/stopped-clock.ts";

const insert = (text: string, userEvent: string): StateCommand => ({ state, dispatch }) => (dispatch(state.update(state.replaceSelection(text), { userEvent })), true);
const backspace: StateCommand = (target) => deleteCharBackward(target as EditorView);
const cutLine: StateCommand = ({ state, dispatch }) => {
  const { from, to } = state.doc.lineAt(state.selection.main.head);
  dispatch(state.update({ changes: { from, to: to + 1 }, userEvent: "delete.cut" }));
  return true;
};

/** The commands that each key tries, in the editor's order. */
const KEYS: Readonly<Record<string, StateCommand[]>> = {
  "\n": [tableKeys.find(({ key }) => key === "Enter")!.run as StateCommand, continueMarkup, breakLine],
  "⇥": [indentItems],
  "⇤": [outdentItems],
  "⌫": [deleteMarkupBackward, backspace],
  "↓": [moveLineDown],
  "↑": [moveLineUp],
  "✂": [cutLine],
};

/** Returns the text after keys or a command. `^` marks the caret and `«…»` the initial selection. */
function after(marked: string, keys: string | StateCommand): string {
  const anchor = Math.max(0, marked.search(/[«^]/));
  const selection = { anchor, head: Math.max(anchor, marked.indexOf("»") - 1) };
  const extensions = [markdownLanguage(), rowOvertype, markerOvertype, renumberLists];
  let state = EditorState.create({ doc: marked.replace(/[«»^]/g, ""), selection, extensions });
  for (const tries of typeof keys === "string" ? [...keys].map((key) => KEYS[key] ?? [insert(key, "input.type")]) : [[keys]]) {
    assert.ok(tries.some((command) => command({ state, dispatch: (tr) => (state = tr.state) })), marked);
  }
  return state.doc.toString();
}

test("Tab creates a valid sublist numbered from 1", () => {
  assert.equal(after("", "1. Stop the writer\nTake a backup⇥\nVerify it"), "1. Stop the writer\n   1. Take a backup\n   2. Verify it");
  assert.equal(after("", "- a\n⇥b\n⇥c\n⇤d"), "- a\n  - b\n    - c\n  - d");
  assert.equal(after("1. a\n2. b^\n   more\n   - c\n3. d", "⇥"), "1. a\n   1. b\n      more\n      - c\n2. d");
  assert.equal(after("10. a\n11. b^", "⇥"), "10. a\n    1. b");
  assert.equal(after("1. a\n1. b^\n1. c", "⇥"), "1. a\n   1. b\n1. c");
  assert.equal(after("> 1. a\n> 2. b^\n>    c", "⇥"), "> 1. a\n>    1. b\n>       c");
  assert.equal(after("1. a\n«2. b\n3. c\n»4. d", "⇥"), "1. a\n   1. b\n   2. c\n2. d");
  assert.equal(after("- [ ] a\n- [x] b^", "⇥"), "- [ ] a\n  - [x] b");
});

test("Tab joins an existing sublist in its style", () => {
  assert.equal(after("1. a\n   1. b\n2. c^", "⇥"), "1. a\n   1. b\n   2. c");
  assert.equal(after("1. a\n    * b\n2. c^", "⇥"), "1. a\n    * b\n    * c");
  assert.equal(after("- a\n\t- b\n- c^", "⇥"), "- a\n\t- b\n    - c");
});

test("a first item cannot be indented, and a top-level item cannot be outdented", () => {
  for (const text of ["- a^", "1. a^\n2. b", "- a\n  - b^"]) assert.equal(after(text, "⇥"), text.replace("^", ""));
  for (const text of ["- a^", "- - a^"]) assert.equal(after(text, "⇤"), text.replace("^", ""));
});

test("Shift+Tab outdents an item, and later items keep their level", () => {
  assert.equal(after("1. a\n   1. b\n   2. c^\n   3. d\n2. e", "⇤"), "1. a\n   1. b\n2. c\n   1. d\n3. e");
  assert.equal(after("1. a\n   - b^\n     - c\n   - d", "⇤"), "1. a\n2. b\n   - c\n   - d");
  assert.equal(after("- a\n  1. b^\n  2. c", "⇤"), "- a\n- b\n  1. c");
  assert.equal(after("8. a\n   - b^\n9. c\n   - d", "⇤"), "8. a\n9. b\n10. c\n    - d");
});

test("Tab in code inside a list indents the code", () => {
  const state = EditorState.create({ doc: "- a\n- ```\n  b\n  ```", selection: { anchor: 13 }, extensions: markdownLanguage() });
  assert.equal(indentItems({ state, dispatch: () => assert.fail() }), false);
});

test("a list counts from its first number after items are deleted, moved or pasted", () => {
  assert.equal(after("1. a^\n2. b\n3. c", "✂"), "1. b\n2. c");
  assert.equal(after("«5. a\n»6. b\n7. c", "⌫"), "5. b\n6. c");
  assert.equal(after("1. a^\n2. b", "⌫⌫"), "\n1. b");
  assert.equal(after("1. a\n2. b^\n3. c", "✂"), "1. a\n2. c");
  assert.equal(after("1. a^\n2. b\n3. c", "↓"), "1. b\n2. a\n3. c");
  assert.equal(after("1. a\n2. b^", "↑"), "1. b\n2. a");
  assert.equal(after("^1. a\n2. b", insert("3. c\n", "input.paste")), "1. c\n2. a\n3. b");
  assert.equal(after("- x\n  1. a^\n  2. b", "✂"), "- x\n  1. b");
  assert.equal(after("Steps:\n1. a^\n2. b\n3. c", "↓"), "Steps:\n1. b\n2. a\n3. c");
});

test("a number that is changed by hand stays", () => {
  assert.equal(after("«1». a\n2. b", "5"), "5. a\n2. b");
  assert.equal(after("1. a\n5. b^", "⌫c"), "1. a\n5. c");
});

test("typing a text with all its markers reproduces it", () => {
  const texts = [
    "- one\n- two", "* one\n* two", "1. one\n2. two\n3. three", "- [ ] one\n- [x] two\n- three", "> one\n> two", "> - one\n> - two",
    "> > one\n> > two", "1. one\n   - a\n   - b\n2. two", "- a\n  - b\n- c", "| Zone | Nodes |\n| --- | --- |\n| eu-1 | 3 |\n|  | 4 |",
  ];
  const cells = (text: string) => text.replace(/ *\| */g, "|").replace(/-{3,}/g, "---");
  for (const text of texts) assert.equal(cells(after("", text)), cells(text));
});

test("only what Enter has added is typed over, and only once", () => {
  assert.equal(after("", "- - a"), "- - a");
  assert.equal(after("", "> a\n> > b"), "> a\n> > b");
  assert.equal(after("", "- a\n-1 is less"), "- a\n- -1 is less");
  assert.equal(after("", "- [ ] a\n[x] b"), "- [ ] a\n- [x] b");
  assert.equal(after("", "1. a\n⇥- b\n- c"), "1. a\n   - b\n   - c");
});

test("Enter after a row's last pipe starts a new row instead of selecting a cell", () => {
  assert.equal(after("| a | b |\n| - | - |\n| 1 | 2 |^\n| 5 | 6 |", "\n| 3 | 4 |"), "| a | b |\n| - | - |\n| 1 | 2 |\n| 3 | 4 |\n| 5 | 6 |");
});
