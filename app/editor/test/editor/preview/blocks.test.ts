import { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import assert from "node:assert/strict";
import { test } from "node:test";

import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { setFocused } from "../../../src/editor/basics/focus.ts";
import { PreviewSwitch } from "../../../src/editor/setup/preview.ts";
import { threadAnchors, type ThreadAnchor } from "../../../src/editor/threads/anchors.ts";
import { random } from "../../support/random.ts";
import "../../support/stopped-clock.ts";

/** Returns a focused editor state. `^` marks the caret. */
function writing(marked: string, anchors: ThreadAnchor[] = []): EditorState {
  const doc = marked.replace("^", "");
  const state = EditorState.create({
    doc,
    selection: { anchor: marked.indexOf("^") },
    extensions: [EditorState.lineSeparator.of("\n"), markdownLanguage(), new PreviewSwitch().extension, threadAnchors.of(() => anchors)],
  });
  return state.update({ effects: setFocused.of(true) }).state;
}

/** Lists the previews by the lines they replace, or by the last source line if shown below it. */
function drawn(state: EditorState): string[] {
  const found: string[] = [];
  for (const set of state.facet(EditorView.decorations)) {
    if (typeof set === "function") continue;
    set.between(0, state.doc.length, (from, to) => {
      const line = (at: number) => state.doc.lineAt(at).number;
      found.push(from === to ? `below ${line(to)}` : `${line(from)} to ${line(to)}`);
    });
  }
  return found;
}

const PICTURE = `![a](/pictures/${"3f".repeat(32)}-12x8.png)`;
const TEXT = `x\n\n\`\`\`mermaid\nflowchart LR\n\`\`\`\n\n$$y$$\n\n${PICTURE}\n\n| a |\n|---|\n`;

test("a block being edited shows its preview below the source, and a picture or a table is no such block", () => {
  assert.deepEqual(drawn(writing(`^${TEXT}`)), ["3 to 5", "7 to 7", "9 to 9"]);
  assert.deepEqual(drawn(writing(TEXT.replace("LR", "L^R"))), ["7 to 7", "9 to 9", "below 5"]);
  assert.deepEqual(drawn(writing(TEXT.replace("y$", "^y$"))), ["3 to 5", "9 to 9", "below 7"]);
  assert.deepEqual(drawn(writing(TEXT.replace("![a", "![^a"))), ["3 to 5", "7 to 7"]);
  assert.deepEqual(drawn(writing(TEXT.replace("| a", "| ^a"))), ["3 to 5", "7 to 7", "9 to 9"]);
});

test("a formula with unbalanced braces keeps its preview", () => {
  assert.deepEqual(drawn(writing("$$\n\\frac{^\n$$\n")), ["below 3"]);
  assert.deepEqual(drawn(writing("$$ and ^$$ are sums\n")), []);
});

test("a keyboard selection reveals source immediately", () => {
  const state = writing(`^${TEXT}`);
  assert.deepEqual(drawn(state.update({ selection: { anchor: TEXT.indexOf("LR") } }).state), ["7 to 7", "9 to 9", "below 5"]);
});

test("a math fence and whole HTML are drawn, and other HTML stays source", () => {
  assert.deepEqual(drawn(writing("^x\n\n```math\ny\n```\n\n<table>\n<td>a</table>\n\n<a href=x><img src=y></a>")), ["3 to 5", "7 to 8", "10 to 10"]);
  assert.deepEqual(drawn(writing("^x\n\n<table><td>a\n\n</table>\n\n<script>a</script>\n\n<div align=center>\n\n<b>a</b>")), []);
});

test("a suggestion reveals the source of an HTML block, and a comment does not", () => {
  const text = "^x\n\n<p>one</p>";
  assert.deepEqual(drawn(writing(text, [{ thread: "a", from: 7, to: 7 }])), []);
  assert.deepEqual(drawn(writing(text, [{ thread: "a", from: 6, to: 9, look: "open" }])), ["3 to 3"]);
});

test("hard-wrapped paragraphs flow, except at the caret, at a hard break and at a suggested break", () => {
  const text = "a\nb\n\n- c\n  d\n\n> [!NOTE]\n> e\n> f\n\ng  \nh\\\ni<br>\nj\n\n    k\n    l\n\n";
  assert.deepEqual(drawn(writing(`${text}^`)), ["1 to 2", "4 to 5", "8 to 9"]);
  assert.deepEqual(drawn(writing(text.replace("- c", "^- c"))), ["1 to 2", "8 to 9"]);
  assert.deepEqual(drawn(writing(`${text}^`, [{ thread: "a", from: 1, to: 2 }])), ["4 to 5", "8 to 9"]);
});

test("after any edits the previews are those of a text that was opened anew", () => {
  const parts = ["a\nb", "\n", "\n\n", "```\n", "```math\n", "- ", "> ", "# ", "<p>", "<!--", "-->", "  ", "===\n", "|a|\n|-|\n"];
  const below = random(7);
  let state = writing("^x\n\n");
  for (let round = 0; round < 1_500; round++) {
    const from = 3 + below(state.doc.length - 2);
    const to = Math.min(state.doc.length, from + below(state.doc.length > 200 ? 12 : 2));
    state = state.update({ changes: { from, to, insert: parts[below(parts.length)]! } }).state;
    assert.deepEqual(drawn(state), drawn(writing(`^${state.doc}`)), JSON.stringify(state.doc.toString()));
  }
});

test("a very long text keeps its lines until it is shortened", () => {
  const long = writing(`^x\n\na\nb\n\n${"c".repeat(200_000)}`);
  assert.deepEqual(drawn(long), []);
  assert.deepEqual(drawn(long.update({ changes: { from: 10, to: long.doc.length } }).state), ["3 to 4"]);
});
