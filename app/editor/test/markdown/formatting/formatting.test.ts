import { EditorSelection, EditorState, type Transaction } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { toggleMark } from "../../../src/markdown/formatting/formatting.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import "../../support/stopped-clock.ts";

type Mark = Parameters<typeof toggleMark>[0];

/** Toggles a mark. `«…»` marks the selection and `^` the caret. */
function toggled(mark: Mark, text: string): string {
  const [from, to] = [text.search(/[«^]/), text.indexOf("»") - 1];
  const extensions = markdownLanguage();
  const state = EditorState.create({ doc: text.replace(/[«»^]/g, ""), selection: EditorSelection.single(from, Math.max(from, to)), extensions });
  let after = state;
  toggleMark(mark)({ state, dispatch: (tr: Transaction) => (after = tr.state) });
  const { main } = after.selection;
  const doc = after.doc.toString();
  const selected = main.empty ? "^" : `«${doc.slice(main.from, main.to)}»`;
  return doc.slice(0, main.from) + selected + doc.slice(main.to);
}

/** Each row is the input, the result, and optionally the result of toggling again. */
function check(mark: Mark, rows: readonly [string, string, string?][]): void {
  for (const [before, once, twice = before] of rows) {
    assert.equal(toggled(mark, before), once, before);
    assert.equal(toggled(mark, once), twice, once);
  }
}

test("a mark goes around a selection and comes off again", () => {
  check("**", [
    ["one «two»", "one **«two»**"],
    ["one «**two**»", "one «two»", "one **«two»**"],
    ["__«one»__", "«one»", "**«one»**"],
  ]);
  check("`", [["«one»", "`«one»`"]]);
  check("~~", [["«one»", "~~«one»~~"]]);
});

test("spaces at the edges of a selection stay outside", () => {
  check("**", [
    ["one« two »three", "one **«two»** three", "one «two» three"],
    ["one«  »two", "one«  »two"],
  ]);
});

test("each line gets its own marks, and they are all removed together", () => {
  check("**", [
    ["«one\n\ntwo»", "**«one**\n\n**two»**"],
    ["«- one\n- [x] two\n  1. three»", "- **«one**\n- [x] **two**\n  1. **three»**", "- «one\n- [x] two\n  1. three»"],
    ["«# one #\n> two\n> three»", "# **«one** #\n> **two**\n> **three»**", "# «one #\n> two\n> three»"],
    ["«one\\\ntwo\n```\ncode\n```»", "**«one**\\\n**two»**\n```\ncode\n```", "«one\\\ntwo»\n```\ncode\n```"],
    ["| a | b |\n| - | - |\n| «c | d» |", "| a | b |\n| - | - |\n| **«c** | **d»** |"],
    ["«one\n**two**»", "**«one**\n**two**»", "«one\ntwo»"],
  ]);
});

test("part of marked text can lose the mark and get it back", () => {
  check("**", [
    ["**a «b» c**", "**a** «b» **c**"],
    ["**«a» b**", "«a» **b**"],
    ["**a «b»**", "**a** «b»"],
    ["**a«b»c**", "**a**«b»**c**"],
    ["> **a\n> «b»**", "> **a**\n> «b»", "> **a**\n> **«b»**"],
    ["**a** «b»", "**a «b»**", "**a** «b»"],
    ["**a «b** c»", "**a «b c»**", "**a** «b c»"],
  ]);
  check("`", [["`a «b» c`", "`a` «b» `c`", "`a` `«b»` `c`"]]);
});

test("marks of other kinds stay whole", () => {
  check("*", [
    ["**«a»**", "***«a»***"],
    ["***«a»***", "**«a»**"],
    ["«***a***»", "«**a**»", "*«**a**»*"],
  ]);
  check("**", [
    ["*a «b* c»", "***a «b* c»**", "*a «b* c»"],
    ["see [the «plan»](x)", "see [the **«plan»**](x)"],
    ["`a«b»`", "**`a«b»`**"],
    ["[a](«x»)", "**[a](«x»)**"],
    ["**a *«b» c* d**", "**a** *«b» c* **d**", "**a** ***«b»** c* **d**"],
  ]);
  check("`", [["**«a»**", "**`«a»`**"]]);
});

test("without a selection the mark applies to the word at the caret or to the next typing", () => {
  check("**", [
    ["one t^wo", "one **t^wo**"],
    ["one two^", "one **two**^"],
    ["one ^", "one **^**"],
    ["^**one**", "^one", "**^one**"],
    ["**a b^b c**", "**a** b^b **c**"],
  ]);
  check("*", [["**^**", "***^***"]]);
  assert.equal(toggled("**", "**all of it^**"), "**all of it**^");
  assert.equal(toggled("**", "```\nco^de\n```"), "```\nco^de\n```");
});

test("a mark between punctuation and a letter moves by a character, because Markdown would not read it", () => {
  check("**", [
    ["«Note:»this", "**«Note**:»this"],
    ["«Note:» this", "**«Note:»** this"],
    ["«注意：»这里", "**«注意**：»这里"],
    ["见«「设计」»一节", "见«「**设计**」»一节"],
    ["«`id`»s", "**«`id`»s**", "«`id`»**s**"],
    ["**注意：«这里»**", "**注意**：«这里»", "**注意**：**«这里»**"],
  ]);
  check("~~", [["«gone!»now", "~~«gone~~!»now"]]);
  check("`", [["«a:»b", "`«a:»`b"]]);
  assert.equal(toggled("**", "**注意：^**"), "**注意**：^");
  assert.equal(toggled("**", "**Note:^**"), "**Note:**^");
});
