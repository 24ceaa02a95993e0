/** Outside Source, highlights the matches of what is seen in place of CodeMirror's matches of the source. */
import { syntaxTree } from "@codemirror/language";
import { getSearchQuery, searchPanelOpen } from "@codemirror/search";
import { type Extension, Prec } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { isLive } from "../basics/is-live.ts";
import { matchesIn } from "./matches.ts";

const found = Decoration.mark({ class: "cm-found" });
const current = Decoration.mark({ class: "cm-found cm-found-current" });
/** Visible ranges that are nearer than this are searched as one, because each wrapped line is a range. In UTF-16 units. */
const MAX_GAP = 500;

function highlight({ state, visibleRanges }: EditorView): DecorationSet {
  const query = searchPanelOpen(state) && state.facet(isLive) ? getSearchQuery(state) : null;
  if (!query?.valid) return Decoration.none;
  const ranges: { from: number; to: number }[] = [];
  for (const { from, to } of visibleRanges) {
    const last = ranges.at(-1);
    if (last && from - last.to < MAX_GAP) last.to = to;
    else ranges.push({ from, to });
  }
  const { main } = state.selection;
  const matches = ranges.flatMap((range) => [...matchesIn(state, query, range)]).filter(({ from, to }) => from < to);
  return Decoration.set(matches.map(({ from, to }) => (from === main.from && to === main.to ? current : found).range(from, to)));
}

const plugin = ViewPlugin.define(
  (view) => ({
    decorations: highlight(view),
    update({ view, state, startState, transactions, viewportChanged }: ViewUpdate): void {
      if (transactions.length > 0 || viewportChanged || syntaxTree(state) !== syntaxTree(startState)) this.decorations = highlight(view);
    },
  }),
  { decorations: ({ decorations }) => decorations },
);

export const matchHighlights: Extension = [
  Prec.low(plugin),
  EditorView.theme({ "&.cm-live .cm-content .cm-searchMatch": { backgroundColor: "transparent" } }),
];
