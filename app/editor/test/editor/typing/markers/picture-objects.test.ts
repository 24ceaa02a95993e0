import assert from "node:assert/strict";
import { test } from "node:test";

import { Text } from "@codemirror/state";

import { selectedPicture } from "../../../../src/editor/typing/markers/pictures.ts";
import { describePicture, descriptionOf } from "../../../../src/editor/pictures/describe-picture.ts";
import { scan } from "../../../../src/editor/preview/scan/scan.ts";
import { widen } from "../../../../src/editor/suggestions/formatted.ts";
import { Keyboard } from "../../../support/keyboard.ts";

const PICTURE = `![a](/pictures/${"3f".repeat(32)}-12x8.png)`;

/** `P` is the picture, and `^` the caret. */
function editing(short: string): Keyboard {
  const text = short.replaceAll("P", PICTURE);
  const keyboard = new Keyboard(text.replace("^", ""));
  keyboard.select(text.indexOf("^"));
  return keyboard;
}

const textOf = ({ state }: Keyboard): string => state.sliceDoc().replaceAll(PICTURE, "P");

test("the first deleting key selects a picture, and the second deletes it whole", () => {
  for (const [text, key, left] of [
    ["a P^ b", "Backspace", "a  b"],
    ["a ^P b", "Delete", "a  b"],
    ["a P^ b", "Mod-Backspace", "a  b"],
    ["**a** ^P b", "Mod-Delete", "**a**  b"],
    ["a [P](u)^ b", "Backspace", "a  b"],
    ["PP^", "Backspace", "P"],
    ["- P^", "Backspace", "- "],
    ["| h |\n|---|\n| aP^ |", "Backspace", "| h |\n|---|\n| a |"],
    ["P\n\n^b", "Backspace", "\n\nb"],
    ["a^\n\nP", "Delete", "a\n\n"],
  ] as const) {
    const keyboard = editing(text);
    keyboard.press(key);
    assert.ok(selectedPicture(keyboard.state), text);
    assert.equal(textOf(keyboard), text.replace("^", ""));
    keyboard.press(key);
    assert.equal(textOf(keyboard), left);
  }
});

test("wherever the caret is put, a picture stays drawn and is selected whole or not at all", () => {
  for (const text of ["^a P b", "^a\n\nP\n"]) {
    const keyboard = editing(text);
    const start = keyboard.state.sliceDoc().indexOf("!");
    for (let at = start; at <= start + PICTURE.length; at++) {
      keyboard.select(at);
      assert.equal(selectedPicture(keyboard.state) !== null, at > start && at < start + PICTURE.length);
      assert.ok(scan(keyboard.state, 0, keyboard.state.doc.length, () => true).some(({ kind }) => kind === "picture"));
    }
  }
});

test("a selection grows and shrinks by a whole picture", () => {
  const keyboard = editing("^a P b");
  keyboard.select(0, 3);
  assert.equal(keyboard.state.selection.main.head, 2 + PICTURE.length);
  keyboard.select(0, 1 + PICTURE.length);
  assert.equal(keyboard.state.selection.main.head, 2);
});

test("Enter keeps a selected picture", () => {
  const keyboard = editing("P^");
  keyboard.press("Backspace");
  keyboard.press("Enter");
  assert.equal(textOf(keyboard), "P\n\n");
});

test("a description is read as it was typed, and the picture stays selected", () => {
  for (const text of ["P^", "**a P^ b**", "| h |\n|---|\n| P^ |"]) {
    const keyboard = editing(text);
    keyboard.press("Backspace");
    for (const words of ["", "a ] b [", "^1", "*x* | `y` $z$ <b> \\", "a"]) {
      keyboard.dispatch(describePicture(keyboard.state, words));
      assert.equal(descriptionOf(keyboard.state), words);
    }
    assert.equal(textOf(keyboard), text.replace("^", ""));
  }
});

test("a suggested change inside a picture is shown as a change of the whole picture", () => {
  const shown = widen(Text.of([`x ${PICTURE}`]), [{ from: 4, to: 5, insert: "b" }]);
  assert.deepEqual(shown, [{ from: 2, to: 2 + PICTURE.length, insert: PICTURE.replace("[a]", "[b]") }]);
});
