// Large tables and paragraphs parse the same in pieces as whole, and a keystroke reparses only its own piece.
import { TreeFragment, type Parser } from "@lezer/common";
import assert from "node:assert/strict";
import { test } from "node:test";

import { largeBlockParsing } from "../../../src/markdown/syntax/large-blocks.ts";
import { markdown, markdownLanguage } from "../../../src/markdown/syntax/language.ts";

const ROWS = ["| a | **b** |", "a | `c\\|d`", "  | [e](https://example.org) |  | more |", "| - | - |", "| D-12 | $x$ |", "no pipe"];
const SENTENCES = [
  "Plain words.",
  "One **bold** and `code`.",
  "**Bold over. Two sentences** and [a link. Over two](https://example.org).",
  "`Code. Over` two, and _this. Too_.",
  "In snake_case, 2 * 3, www.example.org and D-12.",
  "A hard break  \nand another\\\nhere.",
  "$x. y$ and <b title='a. b'>tags</b>, ~~gone. Quite~~ &amp; a note[^1].",
];

const many = (some: string[], between: string) => Array.from({ length: 900 }, (_, n) => some[(n * n + Math.floor(n / 7)) % some.length]).join(between);
const BLOCKS = {
  "a table": `| x | y |\n|---|--:|\n${many(ROWS, "\n")}`,
  "a paragraph": many(SENTENCES, " "),
  "a paragraph of lines": many(SENTENCES, "\n"),
  "a paragraph with few marks": many([...Array<string>(200).fill("Plain words, and many more of them."), ...SENTENCES], " "),
  "a paragraph under a line that is no table's head": `a | b\n${many(SENTENCES, "\n")}`,
};

function nodes(parser: Parser, text: string): string[] {
  const found: string[] = [];
  parser.parse(text).iterate({ enter: ({ name, from, to }) => void found.push(`${name} ${from} ${to}`) });
  return found;
}

for (const [name, block] of Object.entries(BLOCKS)) {
  test(`${name} is read as if it were read whole`, () => {
    const text = `# Before\n\n${block}\n\nBehind.\n`;
    assert.deepEqual(nodes(markdownLanguage().language.parser, text), nodes(markdown, text));
  });
}

test("a keystroke reparses one row or sentence", () => {
  let read = 0;
  const counting = markdown.configure({ parseInline: [{ name: "Count", before: "Escape", parse: () => (read++, -1) }] });
  const parser = counting.configure(largeBlockParsing(counting));
  const lines = Array.from({ length: 20_000 }, (_, n) => `| Host ${n} | is **up** |.`).join("\n");
  for (const text of [lines, `| a | b |\n|-|-|\n${lines}`]) {
    parser.parse(text);
    read = 0;
    parser.parse(text.replace("Host 9000 ", "Host *9000 "));
    // A table's first rows are parsed normally until it turns out to be large.
    assert.ok(read > 0 && read < text.length / 50, `${read} letters of ${text.length}`);
  }
});

test("a keystroke in a long paragraph gives the same tree, and does not read the paragraph backwards", () => {
  const { parser } = markdownLanguage().language;
  const before = `# Before\n\n- a\n- b\n\n${BLOCKS["a paragraph of lines"]}\n\nBehind.\n`;
  for (const insert of ["x", "\n\n", "\n===\n"]) {
    const at = before.indexOf("Plain", before.length / 2);
    const text = before.slice(0, at) + insert + before.slice(at);
    const fragments = TreeFragment.applyChanges(TreeFragment.addTree(parser.parse(before)), [{ fromA: at, toA: at, fromB: at, toB: at + insert.length }]);
    let read = 0;
    const input = { length: text.length, lineChunks: false, chunk: (from: number) => text.slice(from), read: (from: number, to: number) => ((read += to - from), text.slice(from, to)) };
    assert.equal(parser.parse(input, fragments).toString(), parser.parse(text).toString());
    if (insert === "x") assert.ok(read < text.length / 10, `${read} letters of ${text.length}`);
  }
});
