/** Wraps the selection in a typed mark instead of replacing it. */
import { EditorSelection } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { tableAt } from "../../markdown/table/grid.ts";
import { parseToSelection, textRangesIn } from "../../markdown/elements/text-ranges.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

const CLOSING: Readonly<Record<string, string>> = { "*": "*", "_": "_", "`": "`", "[": "]" };

/** Disabled in tables, where each step selects a cell so that typing replaces it. */
export const wrapSelected = EditorView.inputHandler.of((view, from, to, typed) => {
  const { state } = view;
  const { main } = state.selection;
  const closing = CLOSING[typed];
  if (!closing || main.empty || from !== main.from || to !== main.to || view.composing || isVerbatim(state, to) || tableAt(state, from)) return false;
  const text = textRangesIn(state, parseToSelection(state), main);
  const [first, last] = [text[0], text.at(-1)];
  if (!first || !last) return false;
  const changes = state.changes(text.flatMap(({ from, to }) => [{ from, insert: typed }, { from: to, insert: closing }]));
  const selection = EditorSelection.range(changes.mapPos(first.from, 1), changes.mapPos(last.to, -1));
  view.dispatch({ changes, selection, scrollIntoView: true, userEvent: "input.format" });
  return true;
});
