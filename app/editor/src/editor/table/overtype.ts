/** Enter inserts an empty table row. If the user types the row with its pipes anyway, theirs replaces it. */
import { EditorState, Prec, type Transaction, type TransactionSpec } from "@codemirror/state";

import { showsGrids, TYPE_ROW } from "./caret.ts";
import { gridAt } from "../../markdown/table/grid.ts";
import { emptyRow } from "./actions/new-table.ts";

/** Filters with the lowest precedence run first, and the grid would escape the pipe. */
export const rowOvertype = Prec.lowest(EditorState.transactionFilter.of((tr) => overtype(tr) ?? tr));

function overtype(tr: Transaction): TransactionSpec | null {
  const state = tr.startState;
  const { head } = state.selection.main;
  const typesPipe =
    tr.isUserEvent("input.type") && tr.newDoc.length === state.doc.length + 1 && tr.newDoc.sliceString(head, head + 1) === "|";
  const grid = typesPipe || (tr.isUserEvent("delete.backward") && state.facet(showsGrids)) ? gridAt(state, head) : null;
  if (!grid || grid.rowAt(head) < 1) return null;
  const row = grid.row(grid.rowAt(head));
  const [text, before] = [grid.text(row), state.sliceDoc(row.from, head)];
  // Deleting the typed pipe brings the empty row back, because an empty line would cut the table in two.
  if (!typesPipe) {
    const changes = { from: row.to, insert: emptyRow(grid.width).slice(1) };
    return text === "|" && before === "|" ? { changes, selection: { anchor: head + 1 }, userEvent: "input.table" } : null;
  }
  // After the last pipe, a typed pipe just adds a cell.
  if (!/^\|[ |]*\|$/.test(text) || !/^\| *$/.test(before)) return null;
  return { changes: { from: row.from + 1, to: row.to }, selection: { anchor: row.from + 1 }, scrollIntoView: true, userEvent: TYPE_ROW };
}
