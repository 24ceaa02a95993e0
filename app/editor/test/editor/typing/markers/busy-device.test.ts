// What a key does must not depend on how far the parser gets in its time, or on a grammar that is still loading.
import assert from "node:assert/strict";
import { test } from "node:test";
import { syntaxTree } from "@codemirror/language";
import { EditorView } from "@codemirror/view";

import { Keyboard } from "../../../support/keyboard.ts";

function type(keyboard: Keyboard, keys: string): string {
  for (const key of keys) {
    if (key === "\n") keyboard.press("Enter");
    else keyboard.type(key);
  }
  return keyboard.state.doc.toString();
}

test("a formula's filler is hidden while the grammar of the code above it is loading", () => {
  const keyboard = new Keyboard("```js\nlet b\n```\n\nAfter");
  const filler = type(keyboard, "\n$$\nx\n").indexOf("{}");
  const hidden: number[][] = [];
  for (const source of keyboard.state.facet(EditorView.decorations)) {
    const decorations = typeof source === "function" ? source(keyboard as unknown as EditorView) : source;
    decorations.between(filler, filler + 2, (from, to, { point }) => void (point && from < to && hidden.push([from, to])));
  }
  assert.deepEqual(hidden, [[filler, filler + 2]]);
});

test("keys write the same text when every step of the parser seems to take a second", (context) => {
  const keys = "\n60*60*24 is **bold** and __init__.py\n- one\ntwo\n\n$$\nx\n= y\n$$\n# Last";
  for (const start of ["One.\n\nTwo.", `${"## Part\n\nSome words.\n\n".repeat(1_000)}End.`]) {
    const wanted = type(parsed(start), keys).slice(start.length);
    const keyboard = parsed(start);
    let now = 0;
    const clock = context.mock.method(Date, "now", () => (now += 1_000));
    assert.equal(type(keyboard, keys).slice(start.length), wanted);
    assert.equal(syntaxTree(keyboard.state).length, keyboard.state.doc.length);
    clock.mock.restore();
  }
});

function parsed(text: string): Keyboard {
  const keyboard = new Keyboard("");
  keyboard.dispatch({ changes: { from: 0, insert: text }, selection: { anchor: text.length } });
  return keyboard;
}
