// Write nests every character in the same list, heading or code block as CommonMark's reference parser, and so as Read.
import { EditorState } from "@codemirror/state";
import { Parser, type Node } from "commonmark";
import assert from "node:assert/strict";
import { test } from "node:test";

import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { scan } from "../../../src/editor/preview/scan/scan.ts";
import { random } from "../../support/random.ts";
import "../../support/stopped-clock.ts";

const MARKERS = ["- ", "- ", "1. ", "2. ", "> ", "## ", "  ", "  ", "   ", " ", "-", "1.", ">"];
const language = markdownLanguage();

const placed = (text: string | null, depth: number, heading: number, isCode: boolean) =>
  (text?.match(/[a-z]/g) ?? []).map((letter) => `${letter}: list ${Math.min(depth, 6)}, heading ${heading}, code ${isCode}`);

function inWrite(text: string): string[] {
  const state = EditorState.create({ doc: text, extensions: language });
  const pieces = scan(state, 0, text.length, () => false);
  return text.split("\n").flatMap((line, index) => {
    const check = pieces.map((piece) => (piece.kind === "line" && piece.from === state.doc.line(index + 1).from ? piece.class : "")).join(" ");
    return placed(line, Number(/cm-li-(\d)/.exec(check)?.[1] ?? 0), Number(/cm-h(\d)/.exec(check)?.[1] ?? 0), /cm-code\b/.test(check));
  });
}

function inRead(node: Node, depth = 0, heading = 0): string[] {
  const found = placed(node.literal, depth, heading, node.type === "code_block");
  for (let child = node.firstChild; child; child = child.next) {
    found.push(...inRead(child, depth + Number(node.type === "item"), node.type === "heading" ? node.level : heading));
  }
  return found;
}

const agree = (text: string) => assert.deepEqual(inWrite(text), inRead(new Parser().parse(text)), JSON.stringify(text));

test("an item ends or continues a paragraph as in Read", () => {
  ["- a\n2. b\n  - c", "1. a\n   3. b\n      - c", "1. a\n   1.\n   2. b", "- a\n  -", ">\n    > a", "-  \n\n  a"].forEach(agree);
});

test("lines of markers, blanks and letters have the same outline", () => {
  const below = random(1);
  const line = (letter: string) => Array.from({ length: below(4) }, () => MARKERS[below(MARKERS.length)]).join("") + (below(10) < 7 ? letter : "");
  for (let text = 0; text < 3_000; text++) agree([..."abcdef".slice(0, 2 + below(5))].map(line).join("\n"));
});

test("what follows a task without words nests as after an empty item", () => {
  for (const rest of ["\n\n  - a", "\na", "\n  a", "\n  2. a", "\n  a\n\n  b", "\n      a"]) {
    for (const box of ["[ ]", "[ ] ", "[X]  "]) assert.deepEqual(inWrite(`- ${box}${rest}`), inRead(new Parser().parse(`-${rest}`)), JSON.stringify(box + rest));
  }
  ["- a\n\n  [ ]\n\n  b", "-     [ ]\n\n  a"].forEach(agree);
});

test("a box is a checkbox only on its item's first line, as in Read", () => {
  const boxes = (doc: string) => scan(EditorState.create({ doc, extensions: language }), 0, doc.length, () => false).filter(({ kind }) => kind === "task").length;
  assert.deepEqual(["- [ ] a", "- a\n\n  [ ] b", "-\n  [x] b", "- [ ]\n  [ ] b"].map(boxes), [1, 0, 0, 0]);
});
