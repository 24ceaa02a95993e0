// Editing at the edges of code, formulas, rules and lists, through the editor's own keys and filters.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultKeymap } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { type Extension, Prec, Transaction, type TransactionSpec } from "@codemirror/state";
import { type EditorView, keymap } from "@codemirror/view";
import { type Node, Parser } from "commonmark";

import { levelKeys } from "../../../../src/editor/typing/lists/levels.ts";
import { renumberLists } from "../../../../src/editor/typing/lists/numbers.ts";
import { markerOvertype } from "../../../../src/editor/typing/lists/overtype.ts";
import { markdownKeys } from "../../../../src/markdown/formatting/commands.ts";
import { blockEdges } from "../../../../src/editor/typing/markers/edges/block-edges.ts";
import { leaveEdge } from "../../../../src/editor/typing/markers/edges/guard.ts";
import { paragraphEditing } from "../../../../src/editor/typing/paragraphs/editing.ts";
import { copySelection } from "../../../../src/editor/clipboard/copy.ts";
import { pasteText } from "../../../../src/editor/clipboard/paste-text.ts";
import { isLive } from "../../../../src/editor/basics/is-live.ts";
import { gridPreview } from "../../../../src/editor/table/preview.ts";
import { random } from "../../../support/random.ts";
import { Typist } from "../../../support/typist.ts";

const LIVE = [isLive.of(true), gridPreview];

/** In texts, `'` stands for a backtick. */
function open(marked: string, view: Extension = LIVE): Typist {
  const later = [markerOvertype, renumberLists, Prec.highest(keymap.of(levelKeys)), keymap.of([...markdownKeys, ...defaultKeymap])];
  return new Typist(marked.replaceAll("'", "`"), [later, indentUnit.of("    "), view], [blockEdges, paragraphEditing]);
}

const KEYS: Readonly<Record<string, string>> = {
  "\n": "Enter",
  "⌫": "Backspace",
  "⌦": "Delete",
  "⟸": "Mod-Backspace",
  "⟹": "Mod-Delete",
  "⇥": "Tab",
  "↓": "Alt-ArrowDown",
};

function pressKey(typist: Typist, name: string): void {
  const view = {
    get state(): Typist["state"] {
      return typist.state;
    },
    dispatch(edit: Transaction | TransactionSpec): void {
      typist.state = (edit instanceof Transaction ? edit : typist.state.update(edit)).state;
    },
  };
  const bindings = typist.state.facet(keymap).flat();
  bindings.some(({ key, run }) => key === name && run?.(view as unknown as EditorView));
}

/** Besides `KEYS`, `✂` cuts and `☎` is a phone's Backspace, which is only a change. */
function press(typist: Typist, keys: string): Typist {
  for (const key of keys.replaceAll("'", "`")) {
    const { head } = typist.state.selection.main;
    const from = Math.max(0, head - 1);
    if (key in KEYS) pressKey(typist, KEYS[key]!);
    else if (key === "✂") typist.replace("", "delete.cut");
    else if (key === "☎") typist.dispatch({ changes: { from, to: head }, selection: { anchor: from }, userEvent: "input.type" });
    else typist.replace(key, "input.type");
  }
  return typist;
}

type Row = readonly [before: string, keys: string, after: string];

function check(rows: readonly Row[], act = press): void {
  const results = rows.map(([before, keys, wanted]) => ({
    before,
    keys,
    wanted,
    got: act(open(before), keys).marked.replaceAll("`", "'"),
  }));
  assert.deepEqual(
    results.filter(({ wanted, got }) => got !== wanted).map((row) => JSON.stringify(row)),
    [],
  );
}

const paste = (typist: Typist, text: string): Typist => typist.replace(text.replaceAll("'", "`"), "input.paste");
const withEach = (keys: string, before: string, after: string): Row[] => [...keys].map((key) => [before, key, after]);

test("Backspace and Delete cross the edge of code, a diagram or a formula, and delete nothing", () => {
  for (const [top, end] of [
    ["'''js", "'''"],
    ["'''mermaid", "'''"],
    ["'''architecture", "'''"],
    ["~~~", "~~~"],
    ["$$", "$$"],
  ]) {
    check([
      ...withEach("⌫⟸☎", `${top}\nx\n${end}\n\n^b`, `${top}\nx^\n${end}\n\nb`),
      ...withEach("⌫⟸☎", `${top}\nx\n${end}\n^\nb`, `${top}\nx^\n${end}\n\nb`),
      ...withEach("⌫⟸☎", `${top}\nx\n${end}^`, `${top}\nx^\n${end}`),
      ...withEach("⌫⟸☎", `a\n\n${top}\n^x\n${end}`, `a^\n\n${top}\nx\n${end}`),
      ...withEach("⌫⟸☎", `${top}\n^x\n${end}`, `${top}\n^x\n${end}`),
      ...withEach("⌦⟹", `a^\n\n${top}\nx\n${end}`, `a\n\n${top}\n^x\n${end}`),
      ...withEach("⌦⟹", `${top}^\nx\n${end}`, `${top}\n^x\n${end}`),
      ...withEach("⌦⟹", `${top}\nx^\n${end}\n\n- b`, `${top}\nx\n${end}\n\n- ^b`),
      [`${top}\nx\n${end}\n^`, "⌫", `${top}\nx^\n${end}`],
      [`${top}\nxy\n${end}\n\n^b`, "⌫⌫", `${top}\nx^\n${end}\n\nb`],
      [`${top}\nx\n${end}\n\n${top}\n^y\n${end}`, "⌫", `${top}\nx^\n${end}\n\n${top}\ny\n${end}`],
      [`a\n\n${top}\nx^\n${end}\n\nb`, "⌫⌫", "a\n\n^\n\nb"],
    ]);
  }
  check([
    ["$$x^$$\n\nb", "⌦", "$$x$$\n\n^b"],
    ["$$x^$$", "⌫y", "$$y^$$"],
    ["| a |\n| - |\n| b |\n\n'''\n^x\n'''", "⌫", "| a |\n| - |\n| b^ |\n\n'''\nx\n'''"],
  ]);
});

test("code in a list or quotation keeps its margin", () => {
  check([
    ["- '''\n  x\n  ^y\n  '''", "⌫", "- '''\n  x^y\n  '''"],
    ["> '''\n> x\n> ^y\n> '''", "⌫", "> '''\n> x^y\n> '''"],
    ["> '''\n> x^\n> y\n> '''", "⌦", "> '''\n> x^y\n> '''"],
    ["> '''\n> x^\n> '''", "\ny", "> '''\n> x\n> y^\n> '''"],
    ["- '''\n    x^\n  '''", "\ny", "- '''\n    x\n    y^\n  '''"],
    ["- '''\n  x\n^\n  '''", "y", "- '''\n  x\n  y^\n  '''"],
    ["> '''\n> x^\n> '''", "⇥", "> '''\n>     x^\n> '''"],
    ["- a\n\n  '''\n  ^x\n  '''", "⌫", "- a^\n\n  '''\n  x\n  '''"],
    ["- a\n- '''\n  x\n  '''^", "y", "- a\n- '''\n  x\n  '''\n\n  y^"],
  ]);
  check([["> '''\n^> y\n> '''", "> x\n", "> '''\n> x\n> ^y\n> '''"]], paste);
  check([["> '''\n> ^\n> '''", "x\n\ny", "> '''\n> x\n>\n> y^\n> '''"]], paste);
});

test("a selection across an edge loses only content, and a block that is selected whole goes", () => {
  check([
    ...withEach("⌫⌦✂", "a«b\n\n'''js\nx»y\n'''", "a^\n\n'''\ny\n'''"),
    ...withEach("⌫⌦✂", "'''\nx«y\n'''\n\na»b", "'''\nx^\n'''\n\nb"),
    ["$$\nx«y\n$$\n\n- a»b", "z", "$$\nxz^\n$$\n\n- b"],
    ["'''\nx«y\n'''\n\na\n\n$$\nx»y\n$$", "⌫", "'''\nx^\n'''\n\n$$\ny\n$$"],
    ["'''\n«x\n'''»", "y", "'''\ny^\n'''"],
    ["'''\nx\n«y\n»'''", "✂", "'''\nx^\n'''"],
    ["a«b\n\n'''\nx\n'''\n\nc»d", "⌫", "a^d"],
    ["«'''\nx\n'''»", "y", "y^"],
  ]);
});

test("a part of a block is copied with both marks, and pasted code is always closed", () => {
  assert.equal(copySelection(open("«a\n\n$$\nx»y\n$$").state).own.markdown, "a\n\n$$\nx\n$$");
  check(
    [
      ["^\n\nb", "a\n\n'''js\nx", "a\n\n'''js\nx\n'''\n^\n\nb"],
      ["> '''\n> x\n> '''^", "a\n>\n> b", "> '''\n> x\n> '''\n>\n> a\n>\n> b^"],
    ],
    paste,
  );
});

test("words on a mark's line become a paragraph beside the block", () => {
  check([
    ["'''\nx\n'''^", "ab", "'''\nx\n'''\n\nab^"],
    ["'''\nx\n^'''\nc", "ab", "'''\nx\n'''\n\nab^\n\nc"],
    ["$$\nx\n$^$", "ab", "$$\nx\n$$\n\nab^"],
    ["^'''\nx\n'''", "ab", "ab^\n\n'''\nx\n'''"],
    ["'''\nx\n'^''", "\n", "'''\nx\n'''\n^"],
    ["$$x$$^", " b", "$$x$$ b^"],
    ["'''\nx\n'''^", "⇥", "'''\nx\n'''^"],
    ["'''^\n'''", "↓", "'''^\n'''"],
  ]);
});

test("an input method's word is written once, in its place", () => {
  const rows: Row[] = [
    ["'''\nx\n'''^", "日", "'''\nx\n'''\n\n日^"],
    ["$$\nx\n{}^\n$$", "日", "$$\nx\n日^\n$$"],
    ["a«b\n\n'''\nx»y\n'''", "日", "a日^\n\n'''\ny\n'''"],
  ];
  check(rows, (typist, word) => typist.compose(word));
  check(rows, (typist, word) => {
    typist.run(leaveEdge);
    const { doc, selection } = typist.state;
    assert.match(doc.toString(), /\n(```|\$\$)(\n|$)/);
    assert.ok(selection.main.empty && !doc.lineAt(selection.main.head).text.includes("`"));
    return typist.compose(word);
  });
});

test("the language can be changed", () => {
  check([
    ["'''js^\nx\n'''", "⌫⌫go", "'''go^\nx\n'''"],
    ["'''js^\nx\n'''", "⟸⌫", "'''^\nx\n'''"],
    ["'''js^\nx\n'''", "'", "'''js^\nx\n'''"],
    ["«'''js»\nx\n'''", "c", "'''c^\nx\n'''"],
  ]);
});

test("content that would close a block does not", () => {
  check(
    [
      ["'''\n^\n'''", "a\n'''\nb", "''''\na\n'''\nb^\n''''"],
      ["> ~~~\n> ^\n> ~~~", "~~~~", "> ~~~~~\n> ~~~~^\n> ~~~~~"],
      ["$$\na^\n$$", "\n\n+ $", "$$\na\n{}\n{}+ \\$^\n$$"],
    ],
    paste,
  );
  check([
    ["'''\n^\nb\n'''", "'''", "''''\n'''^\nb\n''''"],
    ["'''\n'''a^\n'''", "⌫", "''''\n'''^\n''''"],
    ["$$\na^\n$$", "\n", "$$\na\n{}^\n$$"],
    ["$$\na^\n$$", "\n⌫", "$$\na^\n$$"],
    ["$$\na^\n$$", "\n= b\n- c", "$$\na\n= b\n{}- c^\n$$"],
    ["$$\na^\n$$", "\n{}_1", "$$\na\n{}_1^\n$$"],
    ["- $$\n  a^\n  $$", "\nb", "- $$\n  a\n  b^\n  $$"],
  ]);
});

test("an opening mark and Enter make a closed block", () => {
  check([
    ["\\'''js^\n\nb", "\nx", "'''js\nx^\n'''\n\nb"],
    ["- \\'\\'\\'^", "\nx", "- '''\n  x^\n  '''"],
    ["> \\~~~^", "\nx", "> ~~~\n> x^\n> ~~~"],
    ["$$^\nb", "\nx", "$$\nx^\n$$\n\nb"],
    ["^\n\nb\n\n'''\ny\n'''", "'''c++\nx", "'''c++\nx^\n'''\n\nb\n\n'''\ny\n'''"],
    ["^", "'''\n⌫a", "\\'\\'\\'\n\na^"],
  ]);
});

test("a text that is typed with its closing marks is that text", () => {
  const texts = [
    "a\n\n'''js\nb * c * d\n\n# e\n'''\n\nf",
    "'''\na\n'''\nb",
    "'''\n'''\n\n~~~\n'''\n~~~\n",
    "''''md\n'''\na\n'''\n''''",
    "> '''\n> a\n> '''\n\nb",
    "$$\n\\frac{a_1}{b_1} * c * \\text{$d$}\n= e\n$$\n\nf",
    "$$x$$ a",
    "- a\n  - b\n- c",
    "- a\n\n  - b",
  ];
  check(texts.map((text) => ["^", text, `${text}^`]));
});

test("an empty item directly below words is an item in Read too", () => {
  check([
    ["- a^", "\n⇥", "- a\n\n  - ^"],
    ["- a^", "\n⇥b", "- a\n  - b^"],
    ["1. a^\n2. c", "\n⇥", "1. a\n\n   1. ^\n2. c"],
    ["> - a^", "\n⇥b", "> - a\n>   - b^"],
    ["- a^", "\n⇥\nb", "- a\n- b^"],
    ["- a^", "\n⇥⇥b", "- a\n  - b^"],
    ["- a\n  - b^\n  - c", "⌫", "- a\n\n  - ^\n  - c"],
    ["a\n- «b»", "⌫c", "a\n- c^"],
    ["a\n- ^b", "\n", "a\n\n- \n- ^b"],
    ["a\n1. **^b**", "\n", "a\n\n1. \n2. **^b**"],
    ["- a\n\n  - b^", "⌫c", "- a\n\n  - c^"],
    ["- a\n  ^", "- ⌫", "- a\n\n  \\- ^"],
    ["- a\n  - b^", "\n", "- a\n  - b\n  - ^"],
  ]);
});

test("a deletion leaves the blocks around it what they were", () => {
  check([
    ...withEach("⌦⟹", "a^\n\n---\n\nb", "a\n\n^---\n\nb"),
    ...withEach("⌫⟸☎", "a\n\n^---", "a^\n\n---"),
    ...withEach("⌫⟸☎", "---\n\n^b", "---^\n\nb"),
    ...withEach("⌫⟸☎", "a\n\n^b", "a^b"),
    ["a\n^\n---", "⌫", "a^\n\n---"],
    ["a^\n\n---\n\nb", "⌦⌦", "a\n\n^\n\nb"],
    ["A\n===\n\n^b", "⌫", "A\n===^\n\nb"],
    ["---^\nb", "a", "---a^\n\nb"],
    ["a^\n\n2. b", "⌦", "a^b"],
    ["a^\n\n1. b\n2. c_ d", "⌦", "a^b\n\n2. c_ d"],
    ["a^\n\n    b", "⌦", "a\n\n    ^b"],
    ["a«b\n\n# c»\n---", "⌫", "a^\n\n---"],
    ["a«b\n\nc\n»\n---", "⌫", "a^\n\n---"],
    ["> a\n«# b\n»c", "✂", "> a\n\n^c"],
    ["a\n> ^b", "⌫", "a\n\n^b"],
    ["| a |\n| - |\n«# b\n»c", "✂", "| a |\n| - |\n\n^c"],
    ["«- a\n»    - b\n    - c", "✂", "^- b\n- c"],
  ]);
});

test("Source stays literal", () => {
  assert.equal(press(open("'''\nx\n'''^", []), "⌫").marked, "```\nx\n``^");
  assert.equal(press(open("a^\n\n---", []), "⌦").marked, "a^\n---");
  assert.equal(press(open("^", []), "'''\n").marked, "```\n^");
});

/** Returns what the reference parser reads as words and as code. A paragraph between dollars is a formula. */
function read(node: Node, found = { words: "", code: "" }): { words: string; code: string } {
  const textOf = (inline: Node | null): string => (inline ? (inline.literal ?? " ") + textOf(inline.firstChild) + textOf(inline.next) : "");
  const text = /^(paragraph|heading)$/.test(node.type) ? textOf(node.firstChild) : null;
  if (node.type === "code_block") found.code += node.literal;
  else if (text !== null) found[/^\$\$[^$]+\$\$$/.test(text) ? "code" : "words"] += text;
  else for (let child = node.firstChild; child; child = child.next) read(child, found);
  return found;
}

test("after random edits, code is still code and words are still words", () => {
  const blocks = ["ab", "# ab", "---", "- ab\n- cd", "> ab", "'''js\nAB\n\nCD\n'''", "~~~\nAB\n~~~", "$$\nAB\nCD\n$$"];
  blocks.push("- ab\n\n  '''\n  CD\n  '''", "> '''\n> AB\n> '''", "1. '''\n   AB\n   '''", "> $$\n> AB\n> $$");
  for (let seed = 1; seed <= 150; seed++) {
    const next = random(seed);
    const typist = open(`${Array.from({ length: 4 }, () => blocks[next(blocks.length)]).join("\n\n")}\n\nxx\n\nab`);
    for (let step = 0; step < 8; step++) {
      const limit = Math.max(1, typist.state.doc.length - "x\n\nab".length);
      const anchor = next(limit);
      typist.dispatch({ selection: { anchor, head: next(3) === 0 ? next(limit) : anchor }, userEvent: "select" });
      const [before, key] = [typist.marked, [..."⌫⌦⟸☎✂x\n¶"][next(8)]!];
      if (key === "¶") typist.run(pasteText("p\n\nq"));
      else press(typist, key);
      const { words, code } = read(new Parser().parse(typist.state.doc.toString()));
      assert.ok(!/[A-D`~$]/.test(words) && !/[a-d]/.test(code), JSON.stringify({ seed, before, key, after: typist.marked }));
    }
  }
});
