import { EditorSelection } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { Parser } from "commonmark";

import { copiedText, selectedWords } from "../../../../src/editor/typing/markers/selected.ts";
import { random } from "../../../support/random.ts";
import { Typist } from "../../../support/typist.ts";

type Act = (typist: Typist) => unknown;

const type =
  (text: string): Act =>
  (typist) =>
    typist.type(text);
const paste =
  (text: string): Act =>
  (typist) =>
    typist.replace(text, "input.paste");
const compose =
  (text: string): Act =>
  (typist) =>
    typist.compose(text);
const backspace: Act = (typist) => typist.erase(false);
const remove: Act = (typist) => typist.erase(true);
const wordBack: Act = (typist) => typist.erase(false, "word");
const left: Act = (typist) => typist.arrow(false);
const right: Act = (typist) => typist.arrow(true);
const bold: Act = (typist) => typist.toggle("StrongEmphasis");
const italic: Act = (typist) => typist.toggle("Emphasis");
const MENTION = "[@Ada](/teams/x/people#person-018f2b6e-0000-7000-8000-000000000001)";

/** Each row is a text, what is done to it, and the result. */
function check(rows: readonly [string, Act[], string][]): void {
  const results = rows.map(([before, acts]) => {
    const typist = new Typist(before);
    for (const act of acts) act(typist);
    return `${before} → ${typist.marked}`;
  });
  assert.deepEqual(
    results,
    rows.map(([before, , after]) => `${before} → ${after}`),
  );
}

test("an arrow passes one character, and the caret continues the words before it", () => {
  check([
    ["a ^**bc** d", [right], "a **b^c** d"],
    ["a **bc^** d", [right], "a **bc** ^d"],
    ["a **bc** ^d", [left], "a **bc^** d"],
    ["a **b^c** d", [left], "a ^**bc** d"],
    ["[a^b](u) c", [right], "[ab](u)^ c"],
    ["`a^` b", [right], "`a`^ b"],
    ["**a^**", [right], "**a**^"],
    ["a\n\n## ^B", [left], "a\n^\n## B"],
    ["a\n^\n> ## B", [right], "a\n\n> ## ^B"],
    ["# ^A", [left], "# ^A"],
  ]);
});

test("deleting takes what is seen, and the last letter takes its markers along", () => {
  check([
    ["**ab**^", [backspace], "**a^**"],
    ["^**ab**", [remove], "**^b**"],
    ["x ***a***^ y", [backspace], "x ^ y"],
    ["x [a^](u) y", [backspace, type("b")], "x b^ y"],
    ["**a b^**", [backspace, type("c")], "**a c^**"],
    ["**a** ^**b**", [backspace], "**a^b**"],
    ["x **ab** ^", [wordBack], "x ^"],
    ["**a«b** c»d", [remove], "**a^**d"],
    ["a«b *c»d*", [remove], "a^*d*"],
    ["**a«b**\n\n[c»d](u)", [remove], "**a^**[d](u)"],
    ["_a_ ^b", [backspace], "*a^*b"],
    ["**Note:** ^b", [backspace], "**Note**:^b"],
    [`to ${MENTION}^`, [backspace], "to ^"],
  ]);
});

test("typing keeps, starts and ends a format", () => {
  check([
    ["**a^**", [type(" ")], "**a** ^"],
    ["**a^**", [type(" b, c")], "**a b, c^**"],
    ["a ^", [bold], "a ^"],
    ["a^", [bold, type(" b c"), bold, type(" d")], "a **b c** d^"],
    ["^", [bold, italic, type("a b"), bold, type(" c")], "***a b** c^*"],
    ["**a ^b**", [bold, type("x ")], "**a** x ^**b**"],
    ["**a^**", [type(" "), bold, type("b")], "**a** b^"],
    ["x «**ab**» y", [type("c")], "x **c^** y"],
    ["**a«b** c»d", [type("x")], "**ax^**d"],
    ["[«ab»](u)", [type("c")], "[c^](u)"],
    ["a^[b](u)", [type("!")], "a\\!^[b](u)"],
    ["**a^b**", [type("\n")], "**a**\n**^b**"],
    ["- *[a ^b](u)*", [type("\n")], "- *[a](u)*\n- *[^b](u)*"],
    ["**a^**", [type("\nb")], "**a**\nb^"],
    ["**a«b** c»d", [compose("你")], "**a你^**d"],
    ["a^", [bold, compose("你"), compose("好")], "a**你好^**"],
  ]);
});

test("pasted text keeps its own formats and takes those around it", () => {
  check([
    ["**a^b**", [paste("x")], "**ax^b**"],
    ["**a ^b**", [paste("**x** y ")], "**a x** y ^**b**"],
    ["**a^b**", [paste("x\n\ny")], "**a**x\n\ny**^b**"],
    ["`a^b`", [paste("**x**")], "`a**x**^b`"],
    ["[a^b](u)", [paste("]")], "[a\\]^b](u)"],
  ]);
});

test("a heading's mark stays with its words", () => {
  check([
    ["## ^A", [backspace], "^A"],
    ["## ^A", [type("\n")], "\n## ^A"],
    ["^## A", [type("x")], "## x^A"],
    ["## ^A", [type("### ")], "### ^A"],
    ["a^\n## B", [remove], "a^B"],
    ["a\n^\n## B", [remove], "a\n## ^B"],
    ["«# A\n»\nb", [type("C")], "# C^\n\nb"],
    ["## «A\n\nb\n\n### »C", [remove], "### ^C"],
    ["x\n\n## ^A", [type("\n"), backspace], "x\n\n## ^A"],
    ["x\n## ^**A**\ny", [backspace], "x\n\n^**A**\n\ny"],
    ["## ^1. A ##", [backspace], "^1\\. A"],
    ["# ^", [paste("## A\n\nb")], "## A\n\nb^"],
    ["# «A»", [paste("# B")], "# B^"],
  ]);
});

test("the marks of quotations and list items never become text", () => {
  check([
    ["> a^\n> b", [remove], "> a^b"],
    ["> ^a\n> b", [backspace], "^a\nb"],
    ["> a\n> ^b", [backspace], "> a^b"],
    ["> a\n>\n> ^b", [backspace], "> a\n>\n^b"],
    ["> a^\n>\n> b", [remove], "> a^\n> b"],
    ["> a^\n>\n> b", [right, type("x")], "> a\n> x^\n> b"],
    ["- **a^**\n  - [x] b", [remove], "- **a**^b"],
    ["> 1. a^\n> 2. b", [remove], "> 1. a^b"],
    ["«- [ ] **a**\n»- b", [type("x")], "- [ ] **x^**\n- b"],
    ["«- a\n»- b", [type("1. x")], "1. x^\n- b"],
    ["«> a\n»> b", [type("x")], "> x^\n> b"],
    ["«a\n»\nb", [type("x")], "x^\n\nb"],
    ["«a\n»\nb", [paste("x\n")], "x\n^\nb"],
    ["a\n^\n- b", [remove], "a\n^- b"],
    ["```\na^\n- b\n```", [remove], "```\na^- b\n```"],
  ]);
});

test("brackets stay hidden only where the words can change without breaking a link", () => {
  check([
    ["[ab][c]^\n\n[c]: u", [backspace], "[a^][c]\n\n[c]: u"],
    ["grid[0][1]^ x", [backspace], "grid[0][1^ x"],
  ]);
  assert.match(new Typist("[a^b][]\n\n[ab]: u").shown, /^\[ab\]\[\]/);
});

test("Markdown typed by hand is stored as typed", () => {
  const texts = [
    "a **b c** *d* `e f` ~~g~~ [h i](u) ***j*** _k_ l",
    "## A\n\n**a *b* c** and snake_case_name, 2 * 3",
    "![a](b) [**c**](d 'e') **`g`**: h",
  ];
  for (const text of texts) assert.equal(new Typist("").type(text).marked, `${text}^`);
  assert.equal(new Typist("").type("**a**").shown, "a");
  check([
    ["^", [type("[a]()"), left, type("url")], "[a](url^)"],
    ["^", [type("``"), left, type("a b"), right, type(" c")], "`a b` c^"],
    ["`a^`", [type("` b")], "`a` b^"],
  ]);
});

test("a copy has whole pairs, and a comment's passage has no needless markers", () => {
  for (const [text, copied, passage] of [
    ["**a«b** c»d", "**b** c", "b** c"],
    ["**a«** b »*c*", " b ", "b"],
    ["[«a»](u)", "[a](u)", "a"],
    ["**a «b» c**", "b", "b"],
    ["`«a»`", "a", "a"],
    ["**«a** b»", "**a** b", "**a** b"],
    ["«- [x] a b\n»- c", "- [x] a b\n", "a b"],
    ["## «A\n\nb»", "## A\n\nb", "A\n\nb"],
    ["| a |\n| - |\n|« b »|", " b ", "b"],
  ] as const) {
    const { state } = new Typist(text);
    const { from, to } = selectedWords(state);
    assert.deepEqual([copiedText(state), state.sliceDoc(from, to)], [copied, passage], text);
  }
});

/** The text as the reference parser shows it, which knows no strikethrough. */
function rendered(source: string): string {
  const walker = new Parser().parse(source).walker();
  let text = "";
  for (let step = walker.next(); step; step = walker.next()) text += step.node.literal ?? "";
  return text.replace(/~~|\s/g, "");
}

const STARTS = [
  "one **two three** four *five* six `seven eight` [nine ten](u) end",
  "## A **big** day\n\n***both* bold** and __low__, _it_ (~~gone **too**~~) **[in link](u)** [*a* `b`](v): **Note:** 你好",
];

test("whatever the user does, exactly the seen characters change and no marker shows", () => {
  for (let seed = 1; seed <= 120; seed++) {
    const next = random(seed * 7919);
    const pick = <T>(some: readonly T[]): T => some[next(some.length)]!;
    const typist = new Typist(pick(STARTS));
    for (let turn = 0; turn < 12; turn++) {
      const { visible, state } = typist;
      // Either side of a visible character, which is where a pointer can be.
      const place = (): number => (visible.length === 0 ? 0 : pick(visible) + next(2));
      const anchor = place();
      const near = visible.filter((at) => Math.abs(at - anchor) < 16);
      typist.dispatch({
        selection: EditorSelection.single(anchor, next(2) && near.length > 0 ? pick(near) : anchor),
        userEvent: "select.pointer",
      });
      if (typist.state.selection.main.empty && next(4) === 0 && !state.wordAt(anchor))
        typist.toggle(pick(["StrongEmphasis", "Emphasis", "InlineCode"]));
      for (let key = 0; key < 3; key++) act(typist, pick, `seed ${seed}`);
    }
  }
});

function act(typist: Typist, pick: <T>(some: readonly T[]) => T, seed: string): void {
  const name = pick(["type", "type", "type", "compose", "paste", "cut", "drag", "backspace", "delete", "arrow"]);
  if (name === "arrow") assertMoves(typist, pick([true, false]), seed);
  else if (name === "drag") assertDrags(typist, seed);
  else assertEdits(typist, name, pick(INSERTS[name] ?? [""]), seed);
}

const INSERTS: Readonly<Record<string, readonly string[]>> = {
  type: ["x", "y", " ", " ", ",", "\n"],
  compose: ["好"],
  paste: [" p ", "**p** q", "p [q](w)", "`p`"],
};

function assertEdits(typist: Typist, name: string, text: string, seed: string): void {
  const { shown, marked, visible, state } = typist;
  const { main } = state.selection;
  const seen = (at: number): number => visible.filter((offset) => offset < at).length;
  // In code, pasted Markdown is text.
  if (name === "paste" && state.sliceDoc(0, main.from).split("`").length % 2 === 0) return;
  if (name === "type") typist.type(text);
  else if (name === "compose") typist.compose(text);
  else if (name === "backspace" || name === "delete") typist.erase(name === "delete");
  else typist.replace(text, name === "paste" ? "input.paste" : "delete.cut");
  const source = typist.state.doc.toString();
  // Four spaces begin a block of code, and Backspace at a heading's start removes the heading.
  if (
    /^ {4}/m.test(source) ||
    (name === "backspace" && /^#+ +$/.test(state.sliceDoc(state.doc.lineAt(main.from).from, main.from).replace(/[*_~`[]/g, "")))
  ) {
    typist.state = state;
    return;
  }
  const from = Math.max(0, seen(main.from) - Number(main.empty && name === "backspace"));
  const to = seen(main.to) + Number(main.empty && name === "delete");
  const expected = (shown.slice(0, from) + new Typist(text).shown + shown.slice(to)).replace(/\s/g, "");
  const story = `${seed}: ${name} ${JSON.stringify(text)} in ${JSON.stringify(marked)} gives ${JSON.stringify(typist.marked)}`;
  assert.equal(typist.shown.replace(/\s/g, ""), expected, story);
  assert.equal(rendered(source), expected, story);
}

/** Drags the selection to the end of a copy of the text. */
function assertDrags({ state, marked }: Typist, seed: string): void {
  const { empty, from, to } = state.selection.main;
  if (empty || state.sliceDoc(from, to).includes("\n")) return;
  const changes = state.changes([
    { from, to },
    { from: state.doc.length, insert: copiedText(state) },
  ]);
  const moved = new Typist("");
  moved.state = state.update({ changes, selection: { anchor: changes.newLength }, userEvent: "move.drop" }).state;
  assert.doesNotMatch(moved.shown, /[*_`~[\]]/, `${seed}: dragging ${JSON.stringify(marked)} gives ${JSON.stringify(moved.marked)}`);
}

function assertMoves(typist: Typist, forward: boolean, seed: string): void {
  const { marked, visible, state } = typist;
  const seen = (): number => visible.filter((offset) => offset < typist.state.selection.main.head).length;
  const before = seen();
  if (!state.selection.main.empty) return;
  typist.arrow(forward);
  // Each side of code's marker is a stop.
  for (let stop = 0; stop < 2 && seen() === before && marked.includes("`"); stop++) typist.arrow(forward);
  assert.equal(seen(), Math.max(0, Math.min(visible.length, before + (forward ? 1 : -1))), `${seed}: ${JSON.stringify(marked)}`);
}
