/** Says in the search panel how many matches there are, and how many were replaced. */
import { ensureSyntaxTree } from "@codemirror/language";
import { getSearchQuery, searchPanelOpen } from "@codemirror/search";
import type { EditorState, Extension } from "@codemirror/state";
import { EditorView, ViewPlugin } from "@codemirror/view";

import { createEl } from "../../base/dom/dom.ts";
import type { TextRange } from "../../markdown/elements/text-ranges.ts";
import { isLive } from "../basics/is-live.ts";
import { matchesIn } from "./matches.ts";

const MAX_COUNTED = 10_000;
/** Counting reads the whole text, so it waits for a pause in typing. */
const PAUSE_MS = 150;
const PARSE_TIMEOUT_MS = 1_000;

function allMatches(state: EditorState): TextRange[] {
  const [query, found] = [getSearchQuery(state), [] as TextRange[]];
  const cursor = state.facet(isLive) ? matchesIn(state, query, { from: 0, to: state.doc.length }) : query.getCursor(state);
  for (let next = cursor.next(); !next.done && found.length < MAX_COUNTED; next = cursor.next()) found.push(next.value);
  return found;
}

function sayNumber(count: number): string {
  return `${count.toLocaleString("en")}${count === MAX_COUNTED ? " or more" : ""} ${count === 1 ? "match" : "matches"}`;
}

/** Returns "3 of 12 matches", "12 matches" or "No matches", or nothing without a query. */
export function sayCount(state: EditorState): string {
  if (!getSearchQuery(state).valid) return "";
  const [found, { main }] = [allMatches(state), state.selection];
  const current = found.findIndex(({ from, to }) => from === main.from && to === main.to);
  if (found.length === 0) return "No matches";
  return current < 0 ? sayNumber(found.length) : `${current + 1} of ${sayNumber(found.length)}`;
}

export const sayReplaced = (before: EditorState): string => `Replaced ${sayNumber(allMatches(before).length)}`;

const plugin = ViewPlugin.define((view) => {
  const label = createEl("span", "cm-search-count");
  let timer: ReturnType<typeof setTimeout> | undefined;
  let replaced: { words: string; state: EditorState } | null = null;
  const show = (): void => {
    if (!searchPanelOpen(view.state)) return;
    if (!label.isConnected) view.dom.querySelector(".cm-search [name=search]")?.after(label);
    const isFresh = replaced?.state.doc === view.state.doc && getSearchQuery(replaced.state).eq(getSearchQuery(view.state));
    // A state takes over the parser's work only in a transaction.
    ensureSyntaxTree(view.state, view.state.doc.length, PARSE_TIMEOUT_MS);
    label.textContent = isFresh ? replaced!.words : sayCount(view.state.update({}).state);
  };
  return {
    update({ state, startState, transactions }): void {
      if (transactions.length === 0 || !searchPanelOpen(state)) return;
      if (transactions.some((tr) => tr.isUserEvent("input.replace.all"))) replaced = { words: sayReplaced(startState), state };
      clearTimeout(timer);
      timer = setTimeout(show, label.isConnected ? PAUSE_MS : 0);
    },
    destroy: () => clearTimeout(timer),
  };
});

/** The width is kept free, so that the buttons stay still. */
export const matchCount: Extension = [
  plugin,
  EditorView.theme({
    ".cm-search-count": { minInlineSize: "8.5rem", color: "var(--text-muted)", fontSize: "0.8125rem", whiteSpace: "nowrap" },
  }),
];
