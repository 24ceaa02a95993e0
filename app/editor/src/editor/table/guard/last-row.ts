/** A kludge: CodeMirror misses the line break after a wrapper's last line when it reads the DOM, and takes a key in the last cell for a change of the row's end. */
import { Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { drawnGridAt } from "../caret.ts";

/** Narrows such a change to what was typed. */
export const lastRowInput = EditorView.inputHandler.of((view, misreadFrom, misreadTo, misread, asRead) => {
  const { state } = view;
  const { main } = state.selection;
  const grid = drawnGridAt(state, main.head);
  if (!grid || misreadTo !== grid.to + 1 || main.to > grid.to) return false;
  // From the caret on, because a typed space looks the same as the cell's padding.
  const from = Math.min(misreadFrom, main.from);
  let [to, insert] = [grid.to, state.sliceDoc(from, misreadFrom) + misread];
  while (to > main.to && insert.endsWith(state.sliceDoc(to - 1, to))) [to, insert] = [to - 1, insert.slice(0, -1)];
  const userEvent = asRead().annotation(Transaction.userEvent) ?? "input.type";
  view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, scrollIntoView: true, userEvent });
  return true;
});
