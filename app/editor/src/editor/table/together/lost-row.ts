/** A colleague has deleted the row that the user's caret was in. The user's next letters get a row of their own, instead of entering the next. */
import type { EditorState, Transaction, TransactionSpec } from "@codemirror/state";

import { gridAt } from "../../../markdown/table/grid.ts";
import { EMPTY_CELL } from "../actions/new-table.ts";
import { placeAt } from "./edited-cells.ts";
import { remnantsOf } from "./stranded.ts";

export interface LostRow {
  /** Where the caret is now. */
  head: number;
  column: number;
}

export function lostRow(tr: Transaction): LostRow | null {
  const { head, empty } = tr.startState.selection.main;
  const place = empty ? placeAt(tr.startState, head) : null;
  if (!place || place.row === 0 || remnantsOf(tr, place.line).length > 0) return null;
  return { head: tr.newSelection.main.head, column: place.line.cells.indexOf(place.cell) };
}

/** Returns the edit that opens an empty row at the caret, or null if the caret has moved or the table is gone. */
export function reopenRow(state: EditorState, { head, column }: LostRow): TransactionSpec | null {
  const { main } = state.selection;
  const [line, grid] = [state.doc.lineAt(main.head), gridAt(state, main.head)];
  if (!grid || !main.empty || main.head !== head || (head !== line.from && head !== line.to)) return null;
  const start = `${head === line.from ? "" : "\n"}${grid.margin}|${EMPTY_CELL.repeat(Math.min(column, grid.width - 1))} `;
  const end = ` |${EMPTY_CELL.repeat(Math.max(0, grid.width - 1 - column))}${head === line.from ? "\n" : ""}`;
  return { changes: { from: head, insert: start + end }, selection: { anchor: head + start.length } };
}
