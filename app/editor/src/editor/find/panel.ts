/** Outside Source, gives the keys and buttons of CodeMirror's search panel the commands that work on what is seen. */
import { getSearchQuery, openSearchPanel, SearchQuery, setSearchQuery } from "@codemirror/search";
import { type Extension, Prec, type StateCommand } from "@codemirror/state";
import { type Command, type EditorView, type KeyBinding, keymap, ViewPlugin } from "@codemirror/view";

import { visibleSlice } from "../preview/visible/visible-text.ts";
import { isLive } from "../basics/is-live.ts";
import { findMatch, replaceAllMatches, replaceMatch } from "./commands.ts";
import { matchCount } from "./count.ts";
import { matchHighlights } from "./highlights.ts";

/** A longer selection is not offered as the query, as in CodeMirror. In UTF-16 units. */
const MAX_QUERY_LENGTH = 100;

const searchField = (view: EditorView): HTMLInputElement | null => view.dom.querySelector(".cm-search [name=search]");

/** Declines in Source and without a query, where CodeMirror's own command is right. */
function withQuery(command: (query: SearchQuery) => StateCommand): Command {
  return (view) => {
    const query = getSearchQuery(view.state);
    if (!view.state.facet(isLive) || !query.valid) return false;
    const field = searchField(view);
    if (command(query)(view) && field === view.root.activeElement) field?.select();
    return true;
  };
}

/** By the name of their button. */
const COMMANDS = {
  next: withQuery((query) => findMatch(query, "next")),
  prev: withQuery((query) => findMatch(query, "previous")),
  // The editor has only one selection.
  select: withQuery((query) => findMatch(query, "first")),
  replace: withQuery(replaceMatch),
  replaceAll: withQuery(replaceAllMatches),
};

/** Offers the selected words as the query, without their markers. */
const open: Command = (view) => {
  const { state } = view;
  const { main } = state.selection;
  if (!state.facet(isLive) || main.empty || searchField(view) === view.root.activeElement) return false;
  const [before, words] = [getSearchQuery(state), visibleSlice(state, main)];
  const isQuery = words !== "" && words.length <= MAX_QUERY_LENGTH && !words.includes("\n");
  const search = before.regexp ? words.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&") : words;
  openSearchPanel(view);
  view.dispatch({ effects: setSearchQuery.of(isQuery ? new SearchQuery({ ...before, search }) : before) });
  searchField(view)?.select();
  return true;
};

function inField(search: Command): Command {
  return (view) => {
    const field = view.root.activeElement;
    return field === searchField(view) ? search(view) : field?.matches("input[name=replace]") === true && COMMANDS.replace(view);
  };
}

const keys: KeyBinding[] = [
  { key: "Mod-f", run: open, scope: "editor search-panel" },
  ...["F3", "Mod-g"].map((key) => ({ key, run: COMMANDS.next, shift: COMMANDS.prev, scope: "editor search-panel" })),
  { key: "Enter", run: inField(COMMANDS.next), shift: inField(COMMANDS.prev), scope: "search-panel" },
];

/** The panel has no option for its buttons, so their clicks are taken on the way down. */
const buttons = ViewPlugin.define((view) => {
  const onClick = (event: Event): void => {
    const name = (event.target as Element).closest<HTMLButtonElement>(".cm-search button")?.name ?? "";
    if (name in COMMANDS && COMMANDS[name as keyof typeof COMMANDS](view)) event.stopPropagation();
  };
  view.dom.addEventListener("click", onClick, true);
  return { destroy: () => view.dom.removeEventListener("click", onClick, true) };
});

/** Find and Replace on what is seen. */
export const visibleSearch: Extension = [Prec.high(keymap.of(keys)), buttons, matchHighlights, matchCount];
