/** Where the caret is in a table, and how it is put into a cell. */
import {
  EditorSelection,
  type EditorState,
  Facet,
  type SelectionRange,
  StateEffect,
  StateField,
  type TransactionSpec,
} from "@codemirror/state";

import { type Cell, type Change, columnAt, type Row, type TextRange } from "../../markdown/table/cells.ts";
import { type CellPosition, type Grid, gridAt, RULE, tableAt } from "../../markdown/table/grid.ts";
import { EMPTY_CELL } from "./actions/new-table.ts";

/** Whether tables are shown as grids. In Source they are not. */
export const showsGrids = Facet.define<true, boolean>({ combine: (given) => given.length > 0 });

/** The user event that begins a row which is typed with its pipes. */
export const TYPE_ROW = "input.type.row";

const enterMissing = StateEffect.define<number>();

/** The caret's column, if its row ends before that column. The caret waits at the row's end, and the cell is written with its first letter. */
export const missingColumn = StateField.define<number | null>({
  create: () => null,
  update: (column, tr) => tr.effects.find((effect) => effect.is(enterMissing))?.value ?? (tr.selection ? null : column),
});

/** Whether the caret's line is being typed as Markdown. A line that becomes a row that way keeps its pipes until the caret leaves. */
export const typesMarkdown = StateField.define<boolean>({
  create: () => false,
  update(was, tr) {
    if (!tr.selection) return was;
    if (tr.isUserEvent(TYPE_ROW)) return true;
    if (tr.isUserEvent("input.table")) return false;
    const before = tr.startState.selection.main.head;
    if (tr.newDoc.lineAt(tr.changes.mapPos(before)).from !== tr.newDoc.lineAt(tr.selection.main.head).from) return false;
    return was || (tr.isUserEvent("input.type") && !tableAt(tr.startState, before));
  },
});

/** Whether a row shows its Markdown, because the caret is in a row that is being typed that way or in the delimiter row. */
export function isSourceRow(state: EditorState, grid: Grid, row: number): boolean {
  if (row !== RULE && !state.field(typesMarkdown, false)) return false;
  return state.doc.lineAt(state.selection.main.head).from === grid.line(row).from;
}

/** Returns the table that is drawn as a grid at a position. */
export function drawnGridAt(state: EditorState, at: number): Grid | null {
  const grid = state.facet(showsGrids) ? gridAt(state, at) : null;
  return grid && !isSourceRow(state, grid, grid.rowAt(at)) ? grid : null;
}

/** Returns the caret's cell. The delimiter row counts as the header. */
export function caretCell(state: EditorState, grid: Grid): CellPosition {
  const { head } = state.selection.main;
  const number = grid.rowAt(head);
  const row = grid.row(number);
  const missing = state.field(missingColumn, false) ?? -1;
  const isMissing = head === row.to && missing >= row.cells.length && missing < grid.width;
  return { row: Math.max(0, number), column: isMissing ? missing : columnAt(row, head) };
}

/** Returns what the grid shows of a cell: its content, and the spaces that were just typed beside it. */
export function shownRange(state: EditorState, { from, to, outer }: Cell): TextRange {
  const { anchor, head } = state.selection.main;
  const ends = [anchor, head].filter((at) => outer.from <= at && at <= outer.to);
  return { from: Math.min(from, ...ends), to: Math.max(to, ...ends) };
}

/** Returns a caret that the browser draws in this cell, and not in the one before. */
export function cursorIn(cell: Cell, at: number, assoc = 1): SelectionRange {
  return EditorSelection.cursor(at, at <= cell.from ? 1 : at >= cell.to ? -1 : assoc);
}

/** Returns the edit that extends a row as far as a column, and where that column's text goes. */
export function extendRow(row: Row, column: number): { change: Change; at: number } {
  const insert = (row.isClosed ? "" : " |") + EMPTY_CELL.repeat(column + 1 - row.cells.length);
  const from = row.isClosed ? row.cells.at(-1)!.outer.to + 1 : row.to;
  return { change: { from, to: from, insert }, at: from + insert.length - 2 };
}

/** Puts the caret at the start or the end of a cell, or selects its content. */
export function enterCell(state: EditorState, grid: Grid, { row, column }: CellPosition, where: "from" | "to" | "all"): TransactionSpec {
  const line = grid.row(row);
  const cell = line.cells[column];
  if (cell) {
    const range = where === "all" && cell.from < cell.to ? EditorSelection.range(cell.from, cell.to) : null;
    return { selection: EditorSelection.create([range ?? cursorIn(cell, where === "to" ? cell.to : cell.from)]) };
  }
  if (state.facet(showsGrids))
    return { selection: EditorSelection.create([EditorSelection.cursor(line.to, -1)]), effects: enterMissing.of(column) };
  const { change, at } = extendRow(line, column);
  return { changes: change, selection: { anchor: at } };
}
