import { EditorState, type TransactionSpec } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { toUploadError } from "../../../src/embeds/pictures/send-picture.ts";
import { uploadStarted, uploadEnded, padPicture, roomUnderPicture, uploads, uploadUpdated, altTextOf } from "../../../src/editor/pictures/uploads.ts";

/** Returns a text with uploads pending at `|`. */
function waiting(marked: string, ...names: string[]): EditorState {
  const at = marked.indexOf("|");
  const state = EditorState.create({ doc: marked.replace("|", ""), extensions: uploads });
  const effects = names.map((name, index) => uploadStarted.of({ id: index + 1, at, name, stage: { kind: "sending", progress: 0 } }));
  return state.update({ effects }).state;
}

/** Returns the text with its upload positions marked. */
function places(state: EditorState): string {
  const byPlace = [...state.field(uploads)].reverse().sort((a, b) => b.at - a.at);
  return byPlace.reduce((text, { at, name }) => `${text.slice(0, at)}⟨${name}⟩${text.slice(at)}`, state.doc.toString());
}

/** Completes an upload. */
function arrive(state: EditorState, id: number): EditorState {
  const { at, name } = state.field(uploads).find((upload) => upload.id === id)!;
  return state.update({ changes: { from: at, insert: padPicture(state, at, `![${name}](/p)`) }, effects: uploadEnded.of(id) }).state;
}

function edit(state: EditorState, changes: TransactionSpec["changes"]): EditorState {
  return state.update({ changes: changes! }).state;
}

test("an upload keeps its position while others edit before, after and over it", () => {
  let state = waiting("one |two", "a");
  state = edit(state, { from: 0, insert: "zero " });
  assert.equal(places(state), "zero one ⟨a⟩two");
  state = edit(state, { from: 9, insert: "and " });
  assert.equal(places(state), "zero one ⟨a⟩and two", "text typed there goes after it");
  state = edit(state, { from: 5, to: 16 });
  assert.equal(places(state), "zero ⟨a⟩", "it moves to where the deleted text was");
});

test("pictures at one position keep their order, whichever finishes first", () => {
  const all = ["a", "b", "c"];
  for (const order of [[1, 2, 3], [3, 2, 1], [2, 3, 1], [2, 1, 3], [3, 1, 2]]) {
    const inLine = order.reduce(arrive, waiting("see |.", ...all));
    assert.equal(inLine.doc.toString(), "see ![a](/p) ![b](/p) ![c](/p).", order.join());
    const apart = order.reduce(arrive, waiting("x\n\n|", ...all));
    for (const marked of ["x\n\n|\n\ny", "x\n|\ny", "x\n|\n\ny"]) {
      const between = order.reduce(arrive, waiting(marked, ...all));
      assert.equal(between.doc.toString(), "x\n\n![a](/p)\n\n![b](/p)\n\n![c](/p)\n\ny", `${marked} ${order.join()}`);
    }
    assert.equal(apart.doc.toString(), "x\n\n![a](/p)\n\n![b](/p)\n\n![c](/p)\n\n", order.join());
  }
});

test("a picture on an empty line gets exactly one blank line on each side", () => {
  const laid = (marked: string) => arrive(waiting(marked, "a"), 1).doc.toString();
  assert.equal(laid("x\n\n|\n\ny"), "x\n\n![a](/p)\n\ny");
  assert.equal(laid("# x\n|\n\ny"), "# x\n\n![a](/p)\n\ny");
  const under = EditorState.create({ doc: "![a](/pictures/p)\n\ny", selection: { anchor: 18 }, extensions: roomUnderPicture });
  assert.equal(under.update({ ...under.replaceSelection("x"), userEvent: "input.type" }).newDoc.toString(), "![a](/pictures/p)\n\nx\n\ny");
  assert.equal(laid("|"), "![a](/p)\n\n");
  assert.equal(laid("- |"), "- ![a](/p)");
  assert.equal(laid("> x |y"), "> x ![a](/p)y");
});

test("a failed upload stays until it is dismissed", () => {
  let state = waiting("|", "a", "b");
  state = state.update({ effects: uploadUpdated.of({ id: 1, stage: { kind: "failed", message: "no", retryable: true } }) }).state;
  assert.deepEqual(state.field(uploads).map(({ stage }) => stage.kind), ["failed", "sending"]);
  state = state.update({ effects: uploadEnded.of(1) }).state;
  assert.deepEqual(state.field(uploads).map(({ name }) => name), ["b"]);
});

test("the file name becomes escaped alt text", () => {
  assert.equal(altTextOf("Plan of the  ledger.v2.png"), "Plan of the ledger.v2");
  assert.equal(altTextOf("a]b*c|d.jpg"), "a\\]b\\*c\\|d");
});

test("an upload error shows the server's message or what to do next", () => {
  const problem = (status: number, detail: string) => toUploadError(status, "application/problem+json", JSON.stringify({ detail }));
  assert.deepEqual([problem(422, "Save it as a PNG.").message, problem(422, "").retryable], ["Save it as a PNG.", false]);
  assert.equal(problem(503, "Away.").retryable, true);
  assert.match(problem(401, "Send a token.").message, /Sign in from another tab/);
  assert.match(toUploadError(413, "text/html", "<h1>nginx").message, /^A proxy in front of Quorum/);
  assert.match(toUploadError(413, "text/plain", "Request Entity Too Large").message, /^A proxy in front of Quorum/);
  assert.match(toUploadError(413, "text/plain", "This is larger than the limit of 5 MB. Nothing was changed.").message, /larger than 5 MB/);
  assert.equal(problem(413, "Too many pixels.").message, "Too many pixels.");
  assert.match(toUploadError(502, "text/html", "<h1>Bad gateway").message, /Try again/);
});
