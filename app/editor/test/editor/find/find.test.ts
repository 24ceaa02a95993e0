// Outside Source, Find matches what is seen, and Replace acts as typing would.
import { history, undo } from "@codemirror/commands";
import { syntaxTree } from "@codemirror/language";
import { SearchQuery, search, setSearchQuery } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { findMatch, replaceAllMatches, replaceMatch } from "../../../src/editor/find/commands.ts";
import { sayCount, sayReplaced } from "../../../src/editor/find/count.ts";
import { matchesIn } from "../../../src/editor/find/matches.ts";
import { visibleSlice } from "../../../src/editor/preview/visible/visible-text.ts";
import { hiddenSpans } from "../../../src/editor/preview/visible/spans.ts";
import { overlayField } from "../../../src/editor/suggestions/mode/field.ts";
import { random } from "../../support/random.ts";
import { Writer } from "../../support/writer.ts";

type Options = Omit<ConstructorParameters<typeof SearchQuery>[0], "search">;

/** Returns the source of each match. */
function found(text: string, search: string, options: Options = {}): string[] {
  const { state } = new Writer("").dispatch({ changes: { from: 0, insert: text } });
  return [...matchesIn(state, new SearchQuery({ search, ...options }), { from: 0, to: text.length })].map(({ from, to }) =>
    text.slice(from, to),
  );
}

function replaced(text: string, search: string, replace: string, options: Options = {}): string {
  const writer = new Writer("").dispatch({ changes: { from: 0, insert: text } });
  writer.run(replaceAllMatches(new SearchQuery({ search, replace, ...options })));
  return writer.source;
}

const table = (...rows: string[]): string => ["| a | b |", "| --- | --- |", ...rows].join("\n");

test("a match crosses hidden markers, escapes and wrapped lines", () => {
  assert.deepEqual(found("**hot** path, hot [path](u), `hot` *path*", "hot path"), ["hot** path", "hot [path", "hot` *path"]);
  assert.deepEqual(found("> hot\n> path\n\n- hot \n  path\n\nhot  \npath\n\nhot\n\npath", "hot path"), ["hot\n> path", "hot \n  path"]);
  assert.deepEqual(found("60\\*60\\*24", "*60*"), ["\\*60\\*"]);
  assert.deepEqual(found("C:\\tmp\\\\.cache", "C:\\tmp\\.cache"), ["C:\\tmp\\\\.cache"]);
  assert.deepEqual(found(table("| x \\| y | `x \\| y` |"), "x | y"), ["x \\| y", "x \\| y"]);
  assert.deepEqual(found("Press <kbd>Ctrl</kbd> &amp; go", "press ctrl & go"), ["Press <kbd>Ctrl</kbd> &amp; go"]);
});

test("nothing matches in addresses, marks, pipes and fences", () => {
  const text = [
    "---\nk: v\n---",
    "# A {#id} ",
    "## B ##",
    "C\n---",
    "- [x] d\n- e\n\n1. f",
    "> [!NOTE]\n> g",
    "---",
    table("| h<br>i | ![alt](u) |"),
    '[j](http://u "title") [k][label] l[^1] ~~m~~ $n$',
    "> ```js\n> o\n> p\n> ```",
    "<table><tr><td><b>q</b></td></tr></table>",
    "<!-- Prompt: r -->",
    "[label]: http://u",
    "[^1]: s",
  ].join("\n\n");
  assert.equal(found(text, "\\S", { regexp: true }).join(""), "k:vABCdefgabhijklmnopqrs");
});

test("code, bare addresses and brackets that are no link are seen whole", () => {
  assert.deepEqual(found("```\n- **a**\n```\n\n`**a**`\n\n    **a**", "**a**").length, 3);
  for (const text of ["https://example.org/a_b", "grid[0][1]", "Vec<String>"]) assert.deepEqual(found(`See ${text}.`, text), [text]);
});

test("case, whole words and regular expressions go by what is seen", () => {
  assert.deepEqual(found("Cache cache", "cache", { caseSensitive: true }), ["cache"]);
  assert.deepEqual(found("**re**cache _Cache_ cache*s*", "cache", { wholeWord: true }), ["Cache"]);
  assert.deepEqual(found("# **a**1\n\n- b2 c3", "^\\w\\d", { regexp: true }), ["a**1", "b2"]);
  assert.equal(replaced("- **a**=1\n- b=2", "(\\w)=(\\d)(x)?", "$2$3:$1 $$ $&", { regexp: true }), "- **1:a $ a=1**\n- 2:b $ b=2");
  assert.equal(replaced("a  b\n\nc", "\\s+", "-", { regexp: true }), "a-b\n\nc");
  assert.equal(replaced("> a, b", ", ", "\\n", { regexp: true }), "> a  \n> b");
});

test("a replacement keeps formats, pairs, addresses, bullets and cells", () => {
  assert.equal(replaced("[cache](https://example.org/cache)", "cache", "store"), "[store](https://example.org/cache)");
  assert.equal(replaced("**hot** path, a *hot path*", "hot path", "core"), "**core**, a *core*");
  assert.equal(replaced("a **b** c **b d**", "b", ""), "a  c  **d**");
  assert.equal(replaced("- a-b\n- c\n\n---", "-", "+"), "- a+b\n- c\n\n---");
  assert.equal(replaced(table("| x | **x** |"), "x", "1|2"), table("| 1\\|2 | **1\\|2** |"));
  assert.equal(replaced("Press <kbd>Ctrl</kbd> now", "press c", "X"), "X<kbd>trl</kbd> now");
  assert.equal(replaced("> ```\n> a, b\n> ```", ", ", "\\n", { regexp: true }), "> ```\n> a\n> b\n> ```");
  assert.equal(replaced("> hot\n> path\n> on", "hot path", "core"), "> core\n> on");
});

test("a replacement is read as it stands", () => {
  for (const words of ["**b**", "60*60*24", "# a", "C:\\new\\.x", "$1 <b>", "[a](b)"]) {
    const writer = new Writer("x");
    writer.run(replaceAllMatches(new SearchQuery({ search: "x", replace: words })));
    assert.equal(writer.shown, words);
  }
  assert.equal(replaced("`x`\n\n```\nx\n```", "x", "*a*"), "`*a*`\n\n```\n*a*\n```");
});

test("code gets no backslash because a line above it looks like the start of a block", () => {
  for (const start of ["\\`\\`\\`", "\\~\\~\\~", "\\<div>", "\\<pre>", "\\<!--", "\\<?"]) {
    const code = (word: string): string => `\n\`\`\`\n~~~\n</pre> --> ?>\n\n${word}\n\`\`\``;
    assert.equal(replaced(`${start} x${code("x")}`, "x", "<b>"), `${start} \\<b>${code("<b>")}`);
  }
});

test("Find goes round in both directions, and shows no markers", () => {
  const writer = new Writer("[a](a) ^b **a**");
  const query = new SearchQuery({ search: "a" });
  const go = (which: "next" | "previous"): string => (writer.run(findMatch(query, which)) ? writer.marked : "");
  assert.deepEqual(
    [go("next"), go("next"), go("previous"), go("previous")].join(),
    ["[a](a) b **«a»**", "[«a»](a) b **a**", "[a](a) b **«a»**", "[«a»](a) b **a**"].join(),
  );
  assert.equal(hiddenSpans(writer.state, 0, writer.source.length).length, 2);
});

test("Replace first selects a match, then replaces it and selects the next", () => {
  const writer = new Writer("^**hot** path, [hot path](u)");
  const step = (): string => (writer.run(replaceMatch(new SearchQuery({ search: "hot path", replace: "hot path*" }))) ? writer.marked : "");
  assert.equal(step(), "**«hot** path», [hot path](u)");
  assert.match(step(), /, \[«hot path»\]\(u\)$/);
  step();
  assert.equal(writer.shown, "hot path*, hot path*");
});

test("Replace all reaches what is not parsed yet, and is one step for Undo, also for a suggester", () => {
  const text = (word: string): string => `A **${word}** of [${word}](/cache).\n\n`.repeat(400);
  const writer = new Writer(text("cache"), "formatted", [history(), overlayField]);
  assert.ok(syntaxTree(writer.state).length < writer.source.length);
  writer.run(replaceAllMatches(new SearchQuery({ search: "cache", replace: "store" })));
  assert.equal(writer.source, text("store"));
  assert.equal(writer.state.field(overlayField).base.toString(), text("cache"));
  writer.run(undo);
  assert.equal(writer.source, text("cache"));
});

test("replacing words by words gives the filters no work", () => {
  let filtered = 0;
  const counter = EditorState.transactionFilter.of((tr) => {
    tr.changes.iterChangedRanges(() => filtered++);
    return tr;
  });
  const text = (word: string): string =>
    `# A ${word}\n\n- **${word}** of [${word}](u)\n\n${table(`| ${word} | \`${word}\` |`)}\n\n\`\`\`\n<${word}>\n\`\`\``;
  const writer = new Writer(text("cache"), "formatted", counter);
  writer.run(replaceAllMatches(new SearchQuery({ search: "cache", replace: "read-only store_2" })));
  assert.deepEqual([writer.source, filtered], [text("read-only store_2"), 0]);
});

test("whatever is replaced in whatever line, exactly the seen characters change", () => {
  const words = [
    "a",
    "b",
    "ab",
    "1",
    "1.",
    "a.",
    "a)",
    "-",
    "x-a",
    "**a**",
    "*b a*",
    "_a_",
    "`a`",
    "[a](u)",
    "<1>",
    "&a;",
    "a_a",
    "(a)",
    "\\*",
  ];
  const [searches, replacements] = [
    ["a", "b", "1", "x", "-", "a b", "."],
    ["b", "2", "amp", "a b", "-", ".", "x_y", "–", "*"],
  ];
  for (let seed = 1; seed <= 400; seed++) {
    const next = random(seed * 7919);
    const pick = (some: readonly string[]): string => some[next(some.length)]!;
    const text = [pick(["a", "x1.", "1a)", "**a**"]), ...Array.from({ length: 1 + next(3) }, () => pick(words))].join(" ");
    const [writer, search, replace] = [new Writer(text), pick(searches), pick(replacements)];
    const expected = writer.shown.replaceAll(search, replace);
    writer.run(replaceAllMatches(new SearchQuery({ search, replace })));
    const seen = visibleSlice(writer.state, { from: 0, to: writer.source.length });
    assert.equal(seen, expected, `${seed}: ${search} → ${replace} in ${text} gives ${writer.source}`);
  }
});

test("the panel counts what is seen, and in Source what is stored", () => {
  const stateOf = (marked: string, words: string, view?: "source"): EditorState =>
    new Writer(marked, view, search()).dispatch({ effects: setSearchQuery.of(new SearchQuery({ search: words })) }).state;
  const text = "ab **«ab»** a**b**";
  assert.deepEqual(
    [stateOf(text, "ab"), stateOf(text, "ab", "source"), stateOf("a ab", "ab"), stateOf(text, "z"), stateOf(text, "")].map(sayCount),
    ["2 of 3 matches", "2 of 2 matches", "1 match", "No matches", ""],
  );
  assert.equal(sayReplaced(stateOf(text, "ab")), "Replaced 3 matches");
});
