/** Edits that bring together what was apart: two blocks, two signs or two spaces. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { SearchQuery } from "@codemirror/search";

import { replaceAllMatches } from "../../../../src/editor/find/commands.ts";
import { pasteText } from "../../../../src/editor/clipboard/paste-text.ts";
import { Keyboard } from "../../../support/keyboard.ts";
import { screenOf } from "../../../support/screen.ts";

type Act = (keyboard: Keyboard) => unknown;

const erase: Act = (keyboard) => keyboard.press("Backspace");
const replace = (search: string, by: string): Act => replaceAllMatches(new SearchQuery({ search, replace: by, literal: true }));

/** Each row is a text with its selection, what is done to it, and the source afterwards. */
function check(rows: readonly (readonly [string, Act, string])[]): void {
  const results = rows.map(([before, act]) => {
    const keyboard = new Keyboard(before.replace(/[«»]/g, ""));
    if (before.includes("«")) keyboard.select(before.indexOf("«"), before.indexOf("»") - 1);
    act(keyboard);
    return keyboard.state.doc.toString();
  });
  assert.deepEqual(
    results,
    rows.map(([, , after]) => after),
  );
}

test("a table stays a table, whatever is pasted above it or in it", () => {
  const rest = "\n| - | - |\n| c | d |";
  check([
    [`«top\n\n| »a | b |${rest}`, pasteText("new"), `new\n\n| a | b |${rest}`],
    [`| «a» | b |${rest}`, pasteText("|\n1. "), `| \\|<br>1.  | b |${rest}`],
    [`| «a» | b |${rest}`, pasteText("x | y\n|"), `| x \\| y<br>\\| | b |${rest}`],
  ]);
});

test("a joined paragraph takes its later lines along", () => {
  check([
    ["a«\n\n> »b  \n> c", erase, "ab  \nc"],
    ["- a«\n\n> »b\n> c", erase, "- ab\n  c"],
    ["> a«\n\n- »b\n  c", erase, "> ab\n> c"],
  ]);
});

test("the items below a paste stay items, although the pasted signs would begin a block", () => {
  check([["a «b\n\n1. c»\n2. d", pasteText("x\n<?php"), "a x  \n\\<?php\n\n2. d"]]);
});

test("brackets without an address hide neither a link nor a marker", () => {
  assert.equal(screenOf(new Keyboard("a[1][words](u) b").state)[0]!.text, "a[1]words b");
  assert.equal(screenOf(new Keyboard("**in [0**, 1] b").state)[0]!.text, "in [0, 1] b");
});

test("a heading that is selected into a list leaves a heading or an item", () => {
  check([
    ["## «A\n\n- b»c", erase, "## c"],
    ["## «A\n\n- »b", erase, "- b"],
    ["## «A\n\n- b»", pasteText("new"), "## new"],
  ]);
});

test("signs and spaces that meet are read as they stand", () => {
  check([
    ["- --«>»", erase, "- \\--"],
    ["`b«»`", pasteText("` ` 5"), "``b` ` 5``"],
    ["` a b`", replace("b", "c "), "`  a c  `"],
    ["`a«»b`", pasteText("``\nc "), "`a`\\`\\`  \nc `b`"],
    ["~~x«»~~", pasteText("~/bin"), "~~x\\~/bin~~"],
    ["~~x«»y~~", pasteText("~~ ~a"), "~~x\\~\\~ ~ay~~"],
    ["*a«»*b", (keyboard) => keyboard.type("*"), "*a*\\*b"],
    ["/*/b/«»", pasteText("*https://a.example/_b_/ c"), "/*/b/*https://a.example/_b\\_/ c"],
    ["a «b» \nc", erase, "a \nc"],
    ["a b \nc", replace("b", "d "), "a d \nc"],
  ]);
});

test("each match keeps its own format, whichever format waits at the caret", () => {
  const afterBoldSpace: Act = (keyboard) => [keyboard.type(" "), replace("t", "[x]")(keyboard)];
  check([
    ["**a«»**\n\nt\n\n```\nt\n```", afterBoldSpace, "**a** \n\n[x]\n\n```\n[x]\n```"],
    ["a t, **b t**.", replace("t", "x "), "a x , **b x** ."],
  ]);
});
