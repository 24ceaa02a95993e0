import { CompletionContext, completionStatus } from "@codemirror/autocomplete";
import { EditorState, Transaction, type TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import assert from "node:assert/strict";
import { test } from "node:test";

import { insertMenu } from "../../../src/editor/menus/insert-menu.ts";
import { lineStartEntries, expandEntry } from "../../../src/editor/menus/inserts.ts";
import { menus } from "../../../src/editor/menus/menus.ts";
import { wrapSelected } from "../../../src/editor/typing/wrap.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import "../../support/stopped-clock.ts";

/** Returns the entries offered at the end of a text, or null if there is no menu. */
function offered(text: string): string[] | null {
  const state = EditorState.create({ doc: text, extensions: markdownLanguage() });
  return insertMenu(new CompletionContext(state, text.length, false))?.options.map(({ label }) => label) ?? null;
}

/** Returns the text after choosing the first entry. `|` marks the caret. */
function chosen(text: string, after = ""): string {
  let state = EditorState.create({ doc: text + after, selection: { anchor: text.length }, extensions: markdownLanguage() });
  const view = { get state() { return state }, dispatch: (spec: TransactionSpec) => (state = (spec instanceof Transaction ? spec : state.update(spec)).state) } as unknown as EditorView;
  const { from, options } = insertMenu(new CompletionContext(state, text.length, false))!;
  (options[0]!.apply as (...args: unknown[]) => void)(view, options[0], from, text.length);
  const { doc, selection: { main } } = state;
  return `${doc.sliceString(0, main.from)}|${doc.sliceString(main.to)}`;
}

test("entries are found by any of their words, in any case, and exact names come first", () => {
  assert.deepEqual(offered("/mer"), ["Diagram"]);
  assert.deepEqual(offered("- /DIAG"), ["Diagram"]);
  assert.deepEqual(offered("> /callout"), ["Note", "Tip", "Important", "Warning", "Caution"]);
  assert.deepEqual(offered("/non-goals"), ["Non-goals"]);
  assert.deepEqual(offered("at /screenshot"), ["Picture…"]);
  assert.equal(offered("/")?.join(), "Heading,Subheading,List,Numbered list,Task list,Table,Picture…,Diagram,Architecture,Code,Quotation");
  for (const { name } of lineStartEntries) assert.equal(offered(`/${name.replace(/…|,.*/, "").slice(0, 20)}`)?.[0], name);
});

test("only menu triggers cause an extra editor update", () => {
  const typed = (text: string): string | null => {
    const state = EditorState.create({ doc: text.slice(0, -1), extensions: [markdownLanguage(), menus] });
    const at = state.doc.length;
    return completionStatus(state.update({ changes: { from: at, insert: text.slice(-1) }, selection: { anchor: at + 1 }, userEvent: "input.type" }).state);
  };
  const asked = ["/", "/mer", "- /DIAG", "> /callout", "at /screenshot", "see /", "(/", "@", "to @Mira Lin", "*@m", "D-", "see D-1", "[D-led"];
  for (const text of asked) assert.equal(typed(text), "pending", text);
  for (const text of ["a", "The ledger", "and/or", "a@b", "BD-1", "/one\n\nanother"]) assert.equal(typed(text), null, text);
});

test("only inline entries are offered within a line", () => {
  assert.deepEqual(offered("see /"), ["Link", "Person or group", "Design", "Formula", "Footnote", "Picture…"]);
  for (const text of ["and/or", "at /usr/", "http://", "`/", "```\n/", "1/2", "either / or", "/nothing like it"]) assert.equal(offered(text), null, text);
});

test("a block gets a blank line if it would continue the text above or turn it into a heading", () => {
  const rows = [
    ["text\n/div", "text\n\n---\n\n|"],
    ["> text\n> /div", "> text\n> \n> ---\n> \n> |"],
    ["text\n/bullet", "text\n\n- |"],
    ["text\n\n/bullet", "text\n\n- |"],
    ["- one\n/bullet", "- one\n- |"],
    ["- one\n- /maths", "- one\n- $$\n  {}|\n  $$\n"],
    ["text\n/quot", "text\n\n> |"],
    ["- one\n- /heading", "- one\n\n## |"],
    ["/table", "| | |  |  |\n| --- | --- | --- |\n|  |  |  |\n|  |  |  |\n"],
    ["text\n/person", "text\n@|"],
  ] as const;
  for (const [before, after] of rows) assert.equal(chosen(before), after, before);
});

test("a footnote adds a reference at the word and a definition at the end", () => {
  assert.equal(chosen("/foot"), "[^1]\n\n[^1]: |");
  assert.equal(chosen("Costs /foot", " are low.\n"), "Costs[^1] are low.\n\n[^1]: |");
  assert.equal(chosen("b[^7] c /foot", "\n\n[^7]: b"), "b[^7] c[^8]\n\n[^7]: b\n[^8]: |");
});

test("typing a mark wraps the selection", () => {
  const typed = (sign: string, doc: string, from: number, to: number): string | null => {
    const state = EditorState.create({ doc, selection: { anchor: from, head: to }, extensions: [wrapSelected, markdownLanguage()] });
    let after = null;
    const view = { state, composing: false, dispatch: (spec: TransactionSpec) => (after = state.update(spec).state.doc.toString()) };
    state.facet(EditorView.inputHandler)[0]!(view as unknown as EditorView, from, to, sign, () => assert.fail());
    return after;
  };
  assert.equal(typed("*", "one two three", 3, 8), "one *two* three");
  assert.equal(typed("*", "one *two* three", 5, 8), "one **two** three");
  assert.equal(typed("[", "one two", 4, 7), "one [two]");
  assert.equal(typed("_", "- one\n- two", 0, 11), "- _one_\n- _two_");
  assert.equal(typed("*", "one", 3, 3), null, "nothing is selected");
  assert.equal(typed("a", "one", 0, 3), null, "no mark");
  assert.equal(typed("*", "```\none\n```", 4, 7), null, "code");
});

test("every entry places the caret, and every template section has an entry", () => {
  for (const insert of lineStartEntries) {
    const { text, from, to } = expandEntry(insert);
    assert.ok(0 <= from && from <= to && to <= text.length && !/[«»]/.test(text), insert.name);
  }
  const sections = lineStartEntries.filter(({ keywords }) => keywords === "section template").map(({ name }) => name);
  assert.ok(sections.includes("Goals") && sections.includes("What fails, and what then"), sections.join());
  for (const name of ["Diagram", "Architecture"]) {
    const { text, from, to } = expandEntry(lineStartEntries.find((insert) => insert.name === name)!);
    assert.ok(to - from > 30, text);
  }
});
