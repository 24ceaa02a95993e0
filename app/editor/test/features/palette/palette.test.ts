import assert from "node:assert/strict";
import { test } from "node:test";

import { fold } from "../../../src/base/matching/fold.ts";
import { findHeadings } from "../../../src/markdown/anchors/headings.ts";
import type { PaletteItem } from "../../../src/features/palette/item.ts";
import { match } from "../../../src/base/matching/match.ts";
import { isSettled, parseQuery, rank, type Ranked } from "../../../src/features/palette/rank.ts";
import folded from "../../folded.json";

/** Returns the text with matches in brackets. */
function marked(typed: string, text: string): string | null {
  const found = match(typed, text);
  return found && found.marks.reduceRight((marked, [from, to]) => `${marked.slice(0, from)}[${marked.slice(from, to)}]${marked.slice(to)}`, text);
}

/** Returns the matching texts, best first. */
function best(typed: string, ...texts: string[]): string[] {
  const scored = texts.flatMap((text) => (match(typed, text) ? [{ text, score: match(typed, text)!.score }] : []));
  return scored.sort((a, b) => b.score - a.score).map(({ text }) => text);
}

test("letters are found together, later in a word, and where words begin", () => {
  assert.equal(marked("ledg", "The ledger"), "The [ledg]er");
  assert.equal(marked("sfr", "Send for review"), "[S]end [f]or [r]eview");
  assert.equal(marked("senrev", "Send for review"), "[Sen]d for [rev]iew");
  assert.equal(marked("ldgr", "Ledger"), "[L]e[dg]e[r]");
  assert.equal(marked("dger", "Ledger"), "Le[dger]");
  assert.equal(marked("", "Ledger"), "Ledger");
});

test("letters scattered across words do not match", () => {
  assert.equal(marked("set", "Ask them to"), null);
  assert.equal(marked("merge", "Members of the group"), null);
  assert.equal(marked("ledger x", "Ledger"), null);
});

test("every word is found, in any order, whatever its accents and capitals", () => {
  assert.equal(marked("payments ledger", "Ledger of Payments"), "[Ledger] of [Payments]");
  assert.equal(marked("emile", "Émile Zola"), "[Émile] Zola");
  assert.equal(marked("ÉMI", "emile"), "[emi]le");
});

test("a design is found by its number, with and without the letter", () => {
  for (const typed of ["D-12", "d12", "12"]) assert.ok(marked(typed, "D-12 Ledger")?.includes("12"), typed);
  assert.deepEqual(best("12", "D-112 Other", "D-12 Ledger"), ["D-12 Ledger", "D-112 Other"]);
});

test("matches rank as whole text, then prefix, then word start, then mid-word", () => {
  assert.deepEqual(best("read", "Spreading", "The reader", "Reader", "Read"), ["Read", "Reader", "The reader", "Spreading"]);
  assert.deepEqual(best("re", "Ledger", "Review"), ["Review"]);
  assert.deepEqual(best("in", "Settings in the inbox", "Inbox")[0], "Inbox");
});

test("only the start of a long text is searched", () => {
  assert.notEqual(match("a".repeat(50), "a ".repeat(5_000)), null);
  assert.equal(match("ledger", `${"a ".repeat(5_000)}ledger`), null);
});

test("headings are those of the renderer: not in code, HTML comments or front matter", () => {
  const text = [
    "---", "title: x", "# no heading", "---", "# One", "", "```md", "# in code", "```", "~~~", "```", "# still", "~~~", "## Two ##", "<!--", "# hidden", "-->", "    # indented",
    "#no space", "- ```", "  # in a list", "  ```", "- item", "> ~~~", "> # in a quotation", "### Three #4", "", "Under", "lined", "---", "Other", "===", "- a", "---", "",
  ].join("\n");
  assert.deepEqual(findHeadings(text).map(({ level, text }) => [level, text]), [[1, "One"], [2, "Two"], [3, "Three #4"], [2, "Under lined"], [1, "Other"]]);
});

test("a heading has its plain text and the offset of its line", () => {
  const text = "Hi.\n\n## The **big** `ledger_db` and [its log](https://x.y)[^1]\n";
  assert.deepEqual(findHeadings(text), [{ level: 2, text: "The big ledger_db and its log", at: 5 }]);
});

test("HTML headings count, unless they are quoted or stand in a sentence", () => {
  const text = [
    '<h1 align="center">', "  <b>One</b>", "</h1>", "", "<details><summary><H2>Two</H2></summary>", "", "Write <h2>no</h2>.", "", "```", "<h2>no</h2>", "```",
    "<!-- <h2>no</h2> -->", "<h3>Three", "", "## Four",
  ].join("\n");
  assert.deepEqual(findHeadings(text).map(({ level, text }) => [level, text]), [[1, "One"], [2, "Two"], [3, "Three"], [2, "Four"]]);
});

test("a fence ends with its list, and 1 MB lines scan quickly", () => {
  assert.deepEqual(findHeadings("- ```\n  code\n\n# After\n").map(({ text }) => text), ["After"]);
  // A quadratic scan of these lines would exceed the timeout in test.mjs.
  assert.equal(findHeadings(`# ${" #".repeat(250_000)}x\n${"> ".repeat(250_000)}\n${" ".repeat(500_000)}x`).length, 1);
});

const item = (group: PaletteItem["group"], label: string, more: Partial<PaletteItem> = {}): PaletteItem => ({ id: label, group, label, icon: "x", run: () => undefined, ...more });

const ITEMS = [
  item("Go to", "Inbox"),
  item("Actions", "Merge"),
  item("Actions", "Sign out", { keywords: "log out" }),
  item("Designs", "Ledger", { before: "D-12" }),
  item("Headings", "Merging"),
  item("People", "Mercy Merrill", { detail: "mercy@example.org" }),
];

/** Returns one line per group. */
function shown(typed: string, recent: string[] = [], ranked?: Ranked): string[] {
  return rank(ITEMS, typed, recent, ranked).map(({ group, hits }) => `${group}: ${hits.map(({ item }) => item.label).join(", ")}`);
}

test("an empty query lists recent choices first, without duplicates", () => {
  assert.deepEqual(shown("", ["Inbox", "gone"]), ["Recent: Inbox", "Designs: Ledger", "Actions: Merge, Sign out"]);
});

test("the group with the best match comes first", () => {
  assert.deepEqual(shown("merge"), ["Actions: Merge"]);
  assert.deepEqual(shown("mer"), ["Actions: Merge", "Headings: Merging", "People: Mercy Merrill"]);
  assert.deepEqual(shown("12"), ["Designs: Ledger"]);
});

test("a recent choice wins a tie", () => {
  assert.deepEqual(shown("mer", ["Mercy Merrill"])[0], "People: Mercy Merrill");
});

test("keywords match but highlight nothing hidden", () => {
  assert.deepEqual(shown("log out"), ["Actions: Sign out"]);
  assert.deepEqual(rank(ITEMS, "mercy@ex", [])[0]!.hits[0]!.marks.every(([, to]) => to <= "Mercy Merrill".length), true);
});

test("a prefix restricts results to one group and shows all of it", () => {
  assert.deepEqual(parseQuery("# mer"), { only: "Headings", query: "mer" });
  assert.deepEqual(shown("#"), ["Headings: Merging"]);
  assert.deepEqual(shown("@mer"), ["People: Mercy Merrill"]);
  assert.deepEqual(shown(">inbox"), []);
});

test("the server's results keep their order, after clear matches and before doubtful ones", () => {
  const results = [item("Designs", "Retries"), item("Designs", "Merge queue")];
  const designs = "Designs: Retries, Merge queue";
  const cases: [typed: string, isComplete: boolean, expected: string[]][] = [
    ["merge", true, ["Actions: Merge", designs]],
    ["log out", true, [designs, "Actions: Sign out"]],
    ["log out", false, ["Actions: Sign out", designs]],
    ["ldgr", false, [`${designs}, Ledger`]],
    [">merge", true, ["Actions: Merge"]],
  ];
  for (const [typed, isComplete, expected] of cases) assert.deepEqual(shown(typed, [], { results, isComplete }), expected, typed);
});

test("Enter waits for the server unless a clear match is first, and a design's number comes before even that", () => {
  const items = [...ITEMS, item("Headings", "D-12 revisited")];
  const settled = ["merge", "so", "log out", "ledger", "D-12", "zzzz"].filter((typed) => isSettled(rank(items, typed, []), typed));
  assert.deepEqual(settled, ["merge", "so"]);
  assert.deepEqual(rank(items, "D-12", []).map(({ group }) => group), ["Designs", "Headings"]);
});

test("words are found and marked without their accents, as the server finds them", () => {
  for (const [text = "", plain] of folded) assert.equal(fold(text).text, plain);
  assert.equal(marked("lodz", "In Łódź"), "In [Łódź]");
  assert.equal(marked("strasse", "Straße 1"), "[Straße] 1");
  assert.equal(marked("café", "Cafe\u0301s"), "[Cafe\u0301]s");
});
