import assert from "node:assert/strict";
import { test } from "node:test";

import { Keyboard } from "../../support/keyboard.ts";
import { screenOf } from "../../support/screen.ts";

test("a backslash before a pipe stays in its cell, in words and in code", () => {
  const cases: [before: string, keys: string, after: string, shown: string][] = [
    ["`a^b`", "\\|", "`a\\\\|b`", "a\\|b"],
    ["`a^\\|b`", "\\", "`a\\\\|b`", "a\\|b"],
    ["`a\\x^\\|b`", "⌫", "`a\\\\|b`", "a\\|b"],
    ["`a\\\\|^b`", "⌫", "`a\\b`", "a\\b"],
    ["`a\\\\|b` c^", "d", "`a\\\\|b` cd", "a\\|b cd"],
    ["a^b", "\\|", "a\\\\\\|b", "a\\|b"],
    ["a\\x^\\|b", "⌫", "a\\\\\\|b", "a\\|b"],
    ["a\\\\|b c^", "d", "a\\\\|b cd", "a|b cd"],
  ];
  const table = (cell: string): string => `| ${cell} | e |\n| --- | --- |\n\nEnd`;
  for (const [before, keys, after, shown] of cases) {
    const keyboard = new Keyboard(table(before.replace("^", "")));
    const caret = table(before).indexOf("^");
    keyboard.select(caret);
    if (keys === "⌫") keyboard.dispatch({ changes: { from: caret - 1, to: caret }, userEvent: "delete.backward" });
    else for (const key of keys) keyboard.type(key);
    assert.equal(keyboard.state.doc.toString(), table(after), before);
    assert.deepEqual(
      screenOf(keyboard.state).map(({ text }) => text),
      [shown, "e", "End"],
      before,
    );
  }
});
