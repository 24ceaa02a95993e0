// Passages under edits that rewrite or move them.
import { type ChangeSpec, EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { Edit, type FollowedRange } from "../../../src/editor/threads/follow.ts";

/** Applies edits in turn to a text whose passage is in brackets, and marks the passage again. */
function after(marked: string, ...edits: ChangeSpec[]): string {
  let state = EditorState.create({ doc: marked.replace(/[[\]]/g, "") });
  let range: FollowedRange = { from: marked.indexOf("["), to: marked.indexOf("]") - 1 };
  for (const changes of edits) {
    const tr = state.update({ changes });
    range = new Edit(tr.changes, state.doc).follow(range);
    state = tr.state;
  }
  return `${state.sliceDoc(0, range.from)}[${state.sliceDoc(range.from, range.to)}]${state.sliceDoc(range.to)}`;
}

test("text typed at the edges of an intact passage stays outside it", () => {
  assert.equal(after("a [bc] d", { from: 4, insert: "x" }, { from: 2, insert: "y" }), "a y[bc]x d");
});

test("a deleted passage grows over what is typed in its place, up to a line break", () => {
  const deletion = { from: 2, to: 5 };
  assert.equal(after("a [old] d", deletion), "a [] d");
  const typed = [..."ne\nw"].map((insert, at) => ({ from: 2 + at, insert }));
  assert.equal(after("a [old] d", deletion, ...typed), "a [ne]\nw d");
});

test("typing over a passage, also with an input method, keeps it", () => {
  assert.equal(
    after("a [old] d", { from: 2, to: 5, insert: "k" }, { from: 2, to: 3, insert: "ka" }, { from: 4, insert: "!" }),
    "a [ka!] d",
  );
});

test("a paste over everything keeps a passage that is still there, and highlights nothing else", () => {
  assert.equal(after("one\n[two]\nsix", { from: 0, to: 11, insert: "zero\none\ntwo" }), "zero\none\n[two]");
  assert.equal(after("one\n[two]\nsix", { from: 0, to: 11, insert: "all\nnew" }), "[]all\nnew");
});

test("a word that occurs twice in a moved line keeps its place in it", () => {
  const swap = [
    { from: 0, to: 9 },
    { from: 13, insert: "\nso or so" },
  ];
  assert.equal(after("so or [so]\nnext", swap), "next\nso or [so]");
});
