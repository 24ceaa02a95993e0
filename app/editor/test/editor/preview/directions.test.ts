import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState } from "@codemirror/state";

import type { Piece } from "../../../src/editor/preview/scan/piece.ts";
import { scan } from "../../../src/editor/preview/scan/scan.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import cases from "../../directions.json";
import "../../support/stopped-clock.ts";

function piecesOf(doc: string): Piece[] {
  return scan(EditorState.create({ doc, extensions: markdownLanguage() }), 0, doc.length, () => false);
}

function sourcesOf(text: string, kind: "isolate" | "hide"): string[] {
  return piecesOf(text).flatMap((piece) => (piece.kind === kind ? [text.slice(piece.from, piece.to)] : []));
}

test("lines run in the same direction as on the server", () => {
  for (const [text = "", expected] of cases) {
    const rtl = piecesOf(text).flatMap((piece) => (piece.kind === "line" && piece.class === "cm-rtl" ? [piece.from] : []));
    const withWords = [...text.matchAll(/^(?!<|>?$).+/gm)];
    assert.equal(withWords.map(({ index }) => (rtl.includes(index) ? "rtl" : "ltr")).join(" "), expected, text);
  }
});

test("code and addresses are isolated only beside right-to-left words", () => {
  assert.deepEqual(sourcesOf("شغّل `--force` https://a.example/b/\n\nRun `close()`", "isolate"), ["`--force`", "https://a.example/b/"]);
});

test("a direction mark's entity is hidden only where it is obeyed", () => {
  assert.deepEqual(sourcesOf("&rlm;Linux هو\n\n&rlm;10 - 20", "hide"), ["&rlm;"]);
});

test("an empty line runs as the line above it does", () => {
  const rtl = piecesOf("שלום\n\n\nHello\n\n").flatMap((piece) => (piece.kind === "line" ? [piece.from] : []));
  assert.deepEqual(rtl, [0, 5, 6]);
});
