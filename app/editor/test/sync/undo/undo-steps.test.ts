// Undo steps, which are the same when writing and suggesting.
import { deleteCharBackward, deleteGroupBackward, history, redo, selectAll, undo } from "@codemirror/commands";
import { EditorState, Transaction, type StateCommand } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import assert from "node:assert/strict";
import { test } from "node:test";

import { toggleMark } from "../../../src/markdown/formatting/formatting.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { undoSteps } from "../../../src/sync/undo/undo-steps.ts";

const insert = (text: string, userEvent: string): StateCommand => ({ state, dispatch }) => (dispatch(state.update(state.replaceSelection(text), { userEvent })), true);
const type = (text: string): StateCommand[] => [...text].map((letter) => insert(letter, "input.type"));
const moveTo = (anchor: number): StateCommand => ({ state, dispatch }) => (dispatch(state.update({ selection: { anchor } })), true);
const backspace: StateCommand = (target) => deleteCharBackward(target as EditorView);
const theirs = (text: string): StateCommand => ({ state, dispatch }) => {
  dispatch(state.update({ changes: { from: 0, insert: text }, annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)] }));
  return true;
};

/** Returns the text after each undo, having checked that redo restores each state. */
function undone(doc: string, ...commands: (StateCommand | StateCommand[])[]): string[] {
  let state = EditorState.create({ doc, selection: { anchor: doc.length }, extensions: [undoSteps, history({ newGroupDelay: 3_600_000 }), markdownLanguage()] });
  const run = (command: StateCommand) => command({ state, dispatch: (tr) => (state = tr.state) });
  commands.flat().forEach(run);
  const texts = [state.doc.toString()];
  while (run(undo)) texts.push(state.doc.toString());
  for (const text of texts.toReversed().slice(1)) assert.equal(run(redo) && state.doc.toString(), text);
  return texts.slice(1);
}

test("a word that is deleted right after it was typed comes back", () => {
  assert.deepEqual(undone("", type("Stop the writer"), deleteGroupBackward), ["Stop the writer", ""]);
  assert.deepEqual(undone("one two three", deleteGroupBackward, deleteGroupBackward), ["one two ", "one two three"]);
});

test("letters typed in a row are one step, and so are letters deleted in a row", () => {
  assert.deepEqual(undone("", type("ledgre"), backspace, backspace, type("er")), ["ledg", "ledgre", ""]);
});

test("typing over a selection is a separate step from earlier typing", () => {
  assert.deepEqual(undone("", type("All of it"), selectAll, type("xy")), ["All of it", ""]);
});

test("pasting, formatting and typing elsewhere are separate steps", () => {
  assert.deepEqual(undone("", type("a "), insert("b", "input.paste"), type(" c")), ["a b", "a ", ""]);
  assert.deepEqual(undone("", type("a"), toggleMark("**"), type(" b")), ["**a**", "a", ""]);
  assert.deepEqual(undone("", type("b"), moveTo(0), type("a")), ["b", ""]);
});

test("remote edits neither end a step nor are undone", () => {
  assert.deepEqual(undone(".", type("ab"), theirs("Theirs"), type("cd")), ["Theirs."]);
});
