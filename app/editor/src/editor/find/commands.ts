/** Goes from match to match and replaces them, outside Source. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import type { SearchQuery } from "@codemirror/search";
import { type ChangeSet, EditorSelection, type EditorState, type StateCommand } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { cleanText } from "../basics/clean-text.ts";
import { MARGINS } from "../basics/text-editing.ts";
import { offsetOf } from "../preview/visible/visible-text.ts";
import { withLineBreaks } from "../clipboard/paste-lines.ts";
import type { Change } from "../../markdown/table/cells.ts";
import { isHarmless } from "./harmless.ts";
import { type Match, matchesIn, replacementOf } from "./matches.ts";

/** Far longer than the largest text takes. Without the whole tree, matches would be missed. */
const PARSE_TIMEOUT_MS = 30_000;
/** Backwards, this much is searched at a time, in UTF-16 units. */
const STEP = 20_000;
/** How many characters a screen reader says on each side of a match. */
const SPOKEN = 30;

type Target = Parameters<StateCommand>[0];

/** Returns a state whose tree is complete. Filters read that tree too, and a state takes it over only in a transaction. */
function parseAll({ state, dispatch }: Target): EditorState {
  if (syntaxTree(state).length === state.doc.length) return state;
  ensureSyntaxTree(state, state.doc.length, PARSE_TIMEOUT_MS);
  const tr = state.update({});
  dispatch(tr);
  return tr.state;
}

function matchAfter(state: EditorState, query: SearchQuery, at: number, end = state.doc.length): Match | undefined {
  const { from, to } = state.selection.main;
  for (const match of matchesIn(state, query, { from: at, to: end })) if (match.to > from || match.from < to) return match;
  return undefined;
}

function matchBefore(state: EditorState, query: SearchQuery, at: number): Match | undefined {
  for (let to = at - 1; to >= 0; to -= STEP) {
    const match = [...matchesIn(state, query, { from: Math.max(0, to - STEP), to })].at(-1);
    if (match) return match;
  }
  return undefined;
}

function select({ state, dispatch }: Target, match: Match | undefined): boolean {
  if (!match) return false;
  const { from, to, within } = match;
  const selection = EditorSelection.single(from, to);
  const words = within.text.slice(Math.max(0, offsetOf(within, from) - SPOKEN), offsetOf(within, to) + SPOKEN);
  const effects = [
    EditorView.scrollIntoView(selection.main, { yMargin: MARGINS.top }),
    EditorView.announce.of(`Current match: ${words}, on line ${state.doc.lineAt(from).number}.`),
  ];
  dispatch(state.update({ selection, effects, userEvent: "select.search" }));
  return true;
}

/** Selects the first match of the text, or the one after or before the selection. The search wraps around. */
export function findMatch(query: SearchQuery, which: "first" | "next" | "previous"): StateCommand {
  return (target) => {
    const state = parseAll(target);
    const { from, to } = state.selection.main;
    const match =
      which === "previous"
        ? (matchBefore(state, query, from) ?? matchBefore(state, query, state.doc.length + 1))
        : (matchAfter(state, query, which === "next" ? to : 0) ?? matchAfter(state, query, 0, to));
    return select({ state, dispatch: target.dispatch }, match);
  };
}

/** The tags in a match stay, because their partners may be outside it. */
function changesFor(state: EditorState, query: SearchQuery, match: Match): Change[] {
  const tags = match.within.tags.filter(({ from, to }) => match.from <= from && to <= match.to);
  const insert = withLineBreaks(state, match.from, cleanText(replacementOf(query, match)));
  return [match.from, ...tags.map(({ to }) => to)].map((from, index) => ({
    from,
    to: tags[index]?.from ?? match.to,
    insert: index === 0 ? insert : "",
  }));
}

/** Replaces the selection if it is a match, and selects the next one. */
export function replaceMatch(query: SearchQuery): StateCommand {
  return (target) => {
    if (target.state.readOnly) return false;
    const { dispatch } = target;
    const state = parseAll(target);
    const { from, to } = state.selection.main;
    const [match] = matchesIn(state, query, { from, to });
    if (!match?.isPrecise) return findMatch(query, "next")({ state, dispatch });
    if (match.from !== from || match.to !== to) return select({ state, dispatch }, match);
    const changes = changesFor(state, query, match);
    const selection = { anchor: from + changes[0]!.insert.length };
    const effects = EditorView.announce.of(`Replaced the match on line ${state.doc.lineAt(from).number}.`);
    const tr = state.update({ changes, selection, effects, userEvent: "input.replace" });
    dispatch(tr);
    findMatch(query, "next")({ state: tr.state, dispatch });
    return true;
  };
}

/** Replaces every match, as one step for Undo. */
export function replaceAllMatches(query: SearchQuery): StateCommand {
  return (target) => {
    if (target.state.readOnly) return false;
    const state = parseAll(target);
    const matches = [...matchesIn(state, query, { from: 0, to: state.doc.length })].filter(({ isPrecise }) => isPrecise);
    if (matches.length === 0) return false;
    const edits = matches.map((match) => ({ match, changes: changesFor(state, query, match) }));
    // One edit may remove the word that made its neighbour harmless, so a block is filtered as a whole.
    const delicate = new Set(
      edits.filter(({ match, changes }) => !isHarmless(state, match, changes[0]!.insert)).map(({ match }) => match.within),
    );
    const changesOf = (isDelicate: boolean): ChangeSet =>
      state.changes(edits.flatMap(({ match, changes }) => (delicate.has(match.within) === isDelicate ? changes : [])));
    const filtered = state.update({ changes: changesOf(true), userEvent: "input.replace.all" }).changes;
    const changes = filtered.compose(changesOf(false).map(filtered));
    const effects = EditorView.announce.of(`Replaced ${matches.length} ${matches.length === 1 ? "match" : "matches"}.`);
    target.dispatch(state.update({ changes, effects, userEvent: "input.replace.all", filter: false }));
    return true;
  };
}
