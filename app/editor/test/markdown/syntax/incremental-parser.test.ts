// A long, edited text parses the same as with the plain Markdown parser.
import { ensureSyntaxTree, Language, syntaxTree } from "@codemirror/language";
import { EditorState, type Extension } from "@codemirror/state";
import { TreeFragment, type Parser, type Tree } from "@lezer/common";
import type { MarkdownParser } from "@lezer/markdown";
import assert from "node:assert/strict";
import { test } from "node:test";

import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { IncrementalParser } from "../../../src/markdown/syntax/incremental-parser.ts";
import { random } from "../../support/random.ts";

const BLOCKS = [
  "## A heading\n\nA paragraph with *words*, `code` and [a link](https://example.org).\n\n",
  "- one\n- two\n  - three\n\n    behind a blank line\n\n",
  "1. first\n2. second\n\n",
  "> quoted\ncontinued lazily\n\n> [!NOTE]\n> Told.\n\n",
  "| a | b |\n|---|--:|\n| 1 | 2 |\n\n",
  "```none\nfn book() {}\n\n# no heading\n```\n\n",
  "    indented code\n\n    that goes on\n\n",
  "$$\nx^2\n$$\n\n[^1]: A note.\n\n",
  "Setext\n======\n\n<div>\n\nhtml\n\n</div>\n\n---\n\n",
];
const TYPED = ["x", " ", "\n", "\n\n", "# ", "```\n", "- ", "    ", "> ", "| a |\n", "---\n", "$$\n", "[^1]: ", "<!--", "-->", "*", "`"];

/** Run more with `SEEDS=200 npm test`. */
const SEEDS = Number(process.env["SEEDS"] ?? 6);

const resumed = markdownLanguage();
const alone = new Language(resumed.language.data, (resumed.language.parser as IncrementalParser).markdown, [], "markdown");

function open(text: string, language: Extension = resumed): EditorState {
  return EditorState.create({ doc: text, extensions: [EditorState.lineSeparator.of("\n"), language] });
}

function tree(state: EditorState, upto = state.doc.length): Tree {
  const tree = ensureSyntaxTree(state, upto, 60_000);
  assert.ok(tree);
  return tree;
}

/** Lists every node with its range. */
function nodes(tree: Tree): string {
  const lines: string[] = [];
  tree.iterate({ enter: ({ name, from, to }) => void lines.push(`${name} ${from} ${to}`) });
  return lines.join("\n");
}

function depth(tree: Tree): number {
  return 1 + Math.max(0, ...tree.children.map((child) => ("children" in child && child.type.isAnonymous ? depth(child) : 0)));
}

test("the tree matches after any changes", (t) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const [below, stall] = [random(seed), random(-seed)];
    // CodeMirror interrupts a parse after 20 ms, so the seed must also decide when that time is up.
    let now = 0;
    t.mock.reset();
    t.mock.method(Date, "now", () => (now += stall(50) === 0 ? 21 : 0));
    const text = Array.from({ length: 600 }, () => BLOCKS[below(BLOCKS.length)]).join("");
    let state = open(text);
    tree(state);
    for (let edit = 0; edit < 60; edit++) {
      const { length } = state.doc;
      // Mostly near the end, where the most is reused.
      const from = edit % 3 === 0 ? below(length) : length - below(Math.min(length, 2_000));
      const changes = below(3) === 0 ? { from, to: Math.min(length, from + below(80)) } : { from, insert: TYPED[below(TYPED.length)]! };
      state = state.update({ changes }).state;
      // Sometimes stops early, as when the viewport shows the middle.
      const upto = edit % 5 === 0 ? state.doc.length : Math.min(state.doc.length, from + 500);
      const found = tree(state, upto);
      if (edit % 5 === 0) assert.equal(nodes(found), nodes(alone.parser.parse(state.doc.toString())), `seed ${seed}, edit ${edit}`);
    }
  }
});

test("a change at the very end counts, though an earlier change lets the sections between be reused", () => {
  const [{ parser }, text] = [resumed.language, `${BLOCKS[0]!.repeat(500)}Last words`];
  const changes = [
    { fromA: 0, toA: 0, fromB: 0, toB: 1 },
    { fromA: text.length, toA: text.length, fromB: text.length + 1, toB: text.length + 5 },
  ];
  const found = parser.parse(`#${text}\n===`, TreeFragment.applyChanges(TreeFragment.addTree(parser.parse(text)), changes));
  assert.equal(found.topNode.lastChild?.name, "SetextHeading1");
});

test("a paragraph that is indented under a footnote joins the footnote", () => {
  for (const sections of [5, 500]) {
    for (const [note, margin] of [["[^1]: A note.", ""], ["[^0]: One.\n\n[^1]: Two.", ""], ["- Item\n\n  [^1]: A note.", "  "]]) {
      const start = `${BLOCKS[0]!.repeat(sections)}${note}\n\n\n${margin}`;
      let state = open(`${start}More.\n\n${BLOCKS[0]}`);
      tree(state);
      for (let spaces = 0; spaces < 4; spaces++) {
        state = state.update({ changes: { from: start.length + spaces, insert: " " } }).state;
        tree(state);
      }
      const paragraph = tree(state).resolve(start.length + 5);
      assert.deepEqual([paragraph.name, paragraph.parent?.name], ["Paragraph", "FootnoteDefinition"], `${note} after ${sections} sections`);
    }
  }
});

test("in a partly parsed text, a keystroke reparses one section", (t) => {
  t.mock.method(Date, "now", () => 0);
  const { parser } = alone;
  const read: number[] = [];
  const counted = Object.assign(Object.create(parser) as MarkdownParser, {
    createParse(...[input, fragments, ranges]: Parameters<Parser["createParse"]>) {
      read.push(ranges[0]!.to - ranges[0]!.from);
      return parser.createParse(input, fragments, ranges);
    },
  });
  const language = new Language(resumed.language.data, new IncrementalParser(counted), [], "markdown");
  let state = open(BLOCKS.join("").repeat(300), language);
  const [at, before] = [30_000, tree(state, 60_000).length];
  assert.ok(before < state.doc.length);
  for (let key = 0; key < 5; key++) {
    read.length = 0;
    state = state.update({ changes: { from: at + key, insert: "x" } }).state;
    assert.ok(read.length === 1 && read[0]! < 2_000, `read ${read.join(" and ")}`);
    assert.equal(syntaxTree(state).length, before + key + 1);
  }
  assert.equal(nodes(tree(state)), nodes(tree(open(state.doc.toString()))));
});

test("the tree stays shallow, however much is typed at the end", () => {
  let state = open(BLOCKS.join("").repeat(400));
  assert.ok(depth(tree(state)) < 10);
  for (let key = 0; key < 500; key++) {
    state = state.update({ changes: { from: state.doc.length, insert: key % 40 === 39 ? "\n\n" : "x" } }).state;
    tree(state);
  }
  assert.equal(depth(tree(state)), 3);
});
