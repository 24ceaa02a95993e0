// Undo restores the selection.
import { EditorState } from "@codemirror/state";
import { keymap, type EditorView } from "@codemirror/view";
import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import { Moves } from "../../../src/sync/moves/moves.ts";
import { TextUndo } from "../../../src/sync/undo/text-undo.ts";
import { SelectionHistory, sharedUndo } from "../../../src/sync/undo/undo.ts";

interface Selected {
  anchor: number;
  head: number;
}

/** Returns a shared text that is edited as the binding would edit it. */
function typing(): { text: Y.Text; undo: TextUndo; selected: Selected[]; selections: SelectionHistory; type: (at: Selected, text: string) => void } {
  const doc = new Y.Doc();
  const text = doc.getText("content");
  text.insert(0, "one two three");
  const undo = new TextUndo(new Moves(text), { trackedOrigins: new Set(["hand"]) });
  const selected: Selected[] = [];
  const selections = new SelectionHistory(text, undo, (now) => selected.push(now));
  const type = (at: Selected, content: string) => {
    selections.beforeEdit(at);
    const [from, to] = [Math.min(at.anchor, at.head), Math.max(at.anchor, at.head)];
    doc.transact(() => {
      text.delete(from, to - from);
      text.insert(from, content);
    }, "hand");
  };
  return { text, undo, selected, selections, type };
}

const caret = (at: number): Selected => ({ anchor: at, head: at });

test("undo: the caret comes back to where typing began, whatever others wrote before it", () => {
  const { text, selected, selections, type } = typing();
  for (const [n, letter] of [..."and "].entries()) type(caret(4 + n), letter);
  text.insert(0, "zero ");
  selections.run("undo", caret(13));
  assert.equal(text.toString(), "zero one two three");
  assert.deepEqual(selected, [caret(9)]);
});

test("undo: replaced text is selected again, in the same direction", () => {
  const { text, selected, selections, type } = typing();
  type({ anchor: 7, head: 4 }, "2");
  selections.run("undo", caret(5));
  assert.equal(text.toString(), "one two three");
  assert.deepEqual(selected, [{ anchor: 7, head: 4 }]);
});

test("undo: redo restores the caret from before the undo", () => {
  const { text, selected, selections, type } = typing();
  type(caret(13), " four");
  selections.run("undo", caret(18));
  selections.run("redo", caret(13));
  assert.equal(text.toString(), "one two three four");
  assert.deepEqual(selected, [caret(13), caret(18)]);
});

test("undo: each step has its own selection", () => {
  const { undo, selected, selections, type } = typing();
  type(caret(0), "a");
  undo.stopCapturing();
  type(caret(14), "z");
  selections.run("undo", caret(15));
  selections.run("undo", caret(14));
  assert.deepEqual(selected, [caret(14), caret(0)]);
});

test("undo: no selection is restored after stop", () => {
  const { undo, selected, selections, type } = typing();
  type(caret(0), "a");
  selections.stop();
  undo.undo();
  assert.deepEqual(selected, []);
});

test("undo: read-only text is unchanged, and the key is consumed", () => {
  const { text, undo } = typing();
  const turned: string[] = [];
  for (const readOnly of [true, false]) {
    const state = EditorState.create({ extensions: [sharedUndo(text, undo), EditorState.readOnly.of(readOnly)] });
    const view = { state, plugin: () => ({ turn: (direction: string) => turned.push(direction) }) } as unknown as EditorView;
    for (const { key, run } of state.facet(keymap).flat()) assert.equal(run?.(view), true, key);
    assert.deepEqual(turned, readOnly ? [] : ["undo", "redo", "redo"]);
  }
});
