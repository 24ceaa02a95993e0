// A section that is cut and pasted in the formatted view, where the cut and the paste differ in their hidden marks.
import assert from "node:assert/strict";
import { test } from "node:test";

import * as Y from "yjs";

import { isLive } from "../../../src/editor/basics/is-live.ts";
import { copySelection } from "../../../src/editor/clipboard/copy.ts";
import { pasteText } from "../../../src/editor/clipboard/paste-text.ts";
import { hiddenMarkers } from "../../../src/editor/typing/markers/hidden-markers.ts";
import { paragraphEditing } from "../../../src/editor/typing/paragraphs/editing.ts";
import { Person, settle } from "../../support/person.ts";

/** Ann cuts from "Plan" up to "Why", and pastes before some other words. */
function moved(text: string, before: string): [Person, Person] {
  const doc = new Y.Doc();
  doc.clientID = 1;
  doc.getText().insert(0, text);
  const open = (client: number): Person =>
    new Person(client, Y.encodeStateAsUpdate(doc), "source", [paragraphEditing, hiddenMarkers, isLive.of(true)]);
  const [ann, bo] = [open(2), open(3)];
  ann.dispatch(ann.state.update({ selection: { anchor: text.indexOf("Plan"), head: text.indexOf("Why") } }));
  const clipboard = copySelection(ann.state);
  ann.dispatch(ann.state.update({ changes: ann.state.selection.main, userEvent: "delete.cut" }));
  ann.dispatch(ann.state.update({ selection: { anchor: ann.text.toString().indexOf(before) } }));
  ann.do(pasteText(clipboard.text, { own: clipboard.own }));
  settle(ann, bo);
  return [ann, bo];
}

const MOVES: [text: string, before: string][] = [
  ["## Plan\n\nWe ship.\n\n## Why\n\nSo.\n\n## Later\n", "Later"],
  ["## Plan\n\nWe ship.\n\n## Why\n\nSo.\n\n## Later\n", "\n## Later"],
  ["## Plan\n\nWe ship.\n\n### Why\n\nSo.\n\nLater\n", "Later"],
  ["## Plan\n\nWe ship.\n\n## Why\n\n> So.\n>\n> Later\n", "Later"],
  ["- Plan\n- We ship.\n- Why\n\nSo.\n\nLater\n", "Later"],
];

test("undoing the paste and the cut restores the text", () => {
  for (const [text, before] of MOVES) {
    const [ann] = moved(text, before);
    ann.undo.undo();
    assert.ok(!ann.text.toString().includes("Plan"), ann.text.toString());
    ann.undo.undo();
    assert.equal(ann.text.toString(), text);
  }
});

test("undo takes a colleague's words back with the section, and none of the marks that the paste added", () => {
  for (const [text, before] of MOVES) {
    const [ann, bo] = moved(text, before);
    const from = bo.text.toString().indexOf("ship") + 4;
    bo.dispatch(bo.state.update({ changes: { from, insert: " at noon" }, selection: { anchor: from + 8 }, userEvent: "input.type" }));
    settle(ann, bo);
    ann.undo.undo();
    settle(ann, bo);
    assert.equal(ann.text.toString(), text.replace("ship", "ship at noon"));
  }
});
