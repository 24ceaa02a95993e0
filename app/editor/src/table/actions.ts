/** Inserting, deleting and aligning rows and columns. Each action writes only what it must, and never realigns other cells. */
import { ChangeSet, type ChangeSpec, type EditorState, type StateCommand } from "@codemirror/state";

import { caretCell, enterCell, extendRow } from "./caret.ts";
import type { Align, Change, Row } from "./cells.ts";
import { type CellPosition, Grid, RULE, selectedGrid } from "./grid.ts";
import { EMPTY_CELL, emptyRow, RULE_CELL } from "./new-table.ts";

export interface TableChange {
  changes: ChangeSpec;
  /** The caret's new cell, or null if the table is gone. */
  position: CellPosition | null;
}

/** Returns null where the action does not apply. */
export type TableAction = (grid: Grid, position: CellPosition, state: EditorState) => TableChange | null;

/** Makes a command that applies an action to the table at the caret. The caret goes to the end of its new cell, or selects all of it. */
export function tableCommand(action: TableAction, where: "to" | "all" = "to"): StateCommand {
  return ({ state, dispatch }) => {
    const grid = state.readOnly ? null : selectedGrid(state);
    if (!grid) return false;
    const change = action(grid, caretCell(state, grid), state);
    if (!change) return true;
    const changes = state.changes(change.changes);
    const caret = change.position ? enterCell(state, gridAfter(grid, changes), change.position, where) : {};
    dispatch(state.update({ changes, scrollIntoView: true, userEvent: "input.table" }, { ...caret, sequential: true }));
    return true;
  };
}

export function gridAfter(grid: Grid, changes: ChangeSet): Grid {
  return new Grid(changes.apply(grid.doc), grid.from, changes.mapPos(grid.to, 1));
}

/** The numbers of all lines of a table, in order. */
export function rowNumbers(grid: Grid): number[] {
  return [0, RULE, ...Array.from({ length: grid.height - 1 }, (_, at) => at + 1)];
}

/** The rows that an edit of columns changes, and what they need first. */
interface Reach {
  /** Rows with fewer cells stay as they are. */
  has: number;
  /** Shorter rows are filled up to this many cells. */
  needs?: number;
  /** Whether rows need a pipe at their start. */
  opens: boolean;
  /** Rows with at most this many cells need a pipe at their end. */
  closes: number;
}

/** Edits columns row by row. `before` is a row as it was, and `row` is the same row in `framed`, where it has the pipes that it needs. */
export function editRows(grid: Grid, reach: Reach, edit: (row: Row, number: number, framed: Grid, before: Row) => ChangeSpec): ChangeSet {
  const rows = rowNumbers(grid)
    .map((number) => ({ number, row: grid.row(number) }))
    .filter(({ row }) => row.cells.length >= reach.has);
  const frame = ({ row }: { row: Row }): ChangeSpec => [
    reach.opens && !row.isOpened ? { from: row.from, insert: "| " } : [],
    row.cells.length <= reach.closes ? extendRow(row, Math.max(reach.needs ?? 0, row.cells.length) - 1).change : [],
  ];
  const frames = ChangeSet.of(rows.map(frame), grid.doc.length);
  const framed = gridAfter(grid, frames);
  const edits = rows.map(({ number, row }) => edit(framed.row(number), number, framed, row));
  return frames.compose(ChangeSet.of(edits, frames.newLength));
}

/** Inserts a row above (0) or below (1), with the caret in `column`. Nothing goes above the header. */
export function insertRow(side: 0 | 1, column?: number): TableAction {
  return (grid, position) => {
    const row = position.row + side;
    if (row === 0) return null;
    const changes = { from: grid.line(row === 1 ? RULE : row - 1).to, insert: `\n${grid.margin}${emptyRow(grid.width)}` };
    return { changes, position: { row, column: column ?? Math.min(position.column, grid.width - 1) } };
  };
}

export const appendRow: TableAction = (grid, _, state) => insertRow(1)(grid, { row: grid.height - 1, column: 0 }, state);

/** Inserts a column to the left (0) or right (1). */
export function insertColumn(side: 0 | 1): TableAction {
  return (grid, { row, column }) => {
    const at = Math.min(column + side, grid.width);
    const changes = editRows(grid, { has: at, opens: at === 0, closes: at }, ({ cells }, number) => {
      // A new last column shows the cells that a row had too many.
      if (at === grid.width && cells.length > at) return [];
      return { from: cells[at]?.outer.from ?? cells[at - 1]!.outer.to + 1, insert: number === RULE ? RULE_CELL : EMPTY_CELL };
    });
    return { changes, position: { row, column: at } };
  };
}

export const appendColumn: TableAction = (grid, _, state) => insertColumn(1)(grid, { row: 0, column: grid.width - 1 }, state);

export const deleteTable: TableAction = ({ from, to }) => ({ changes: { from, to }, position: null });

/** Deletes the caret's row, or all selected rows. The row below takes the place of a deleted header. */
export const deleteRow: TableAction = (grid, position, state) => {
  const { from, to } = state.selection.main;
  const [first, last] = [Math.max(0, grid.rowAt(from)), Math.max(0, grid.rowAt(to))];
  const left = grid.height - (last - first + 1);
  if (left === 0) return deleteTable(grid, position, state);
  const changes = first > 0 ? { from: grid.line(first).from - 1, to: grid.line(last).to } : promoteRow(grid, last + 1);
  return { changes, position: { row: Math.min(first, left - 1), column: Math.min(position.column, grid.width - 1) } };
};

function promoteRow(grid: Grid, number: number): ChangeSpec {
  const row = grid.row(number);
  const columns = Math.max(grid.width, row.cells.length);
  const rule = grid.row(RULE).cells.map(({ outer }) => `${grid.text(outer)}|`);
  return [
    { from: grid.from, to: row.from },
    extendRow(row, columns - 1).change,
    { from: row.to, insert: `\n${grid.margin}|${rule.join("")}${RULE_CELL.repeat(columns - grid.width)}` },
  ];
}

export const deleteColumn: TableAction = (grid, position, state) => {
  const { row, column } = position;
  if (grid.width === 1 && column === 0) return deleteTable(grid, position, state);
  // A cell that only this row has is in no column.
  if (column >= grid.width) return { changes: removal(grid.row(row), column), position: { row, column: column - 1 } };
  const reach = { has: column + 1, needs: 2, opens: column <= 1, closes: column + 2 };
  return { changes: editRows(grid, reach, (line) => removal(line, column)), position: { row, column: Math.min(column, grid.width - 2) } };
};

/** Takes the pipe that leaves a colleague's simultaneous words inside a neighbouring cell. */
function removal({ cells }: Row, column: number): Change {
  const { from, to } = cells[column]!.outer;
  return column === 0 ? { from, to: to + 1, insert: "" } : { from: from - 1, to, insert: "" };
}

/** Changes only the column's cell of the delimiter row. */
export function alignColumn(align: Align): TableAction {
  return (grid, position) => {
    const { column } = position;
    const [cell, head] = [grid.row(RULE).cells[column], grid.row(0).cells[column]];
    if (!cell || !head) return null;
    const [left, right] = [align === "left" || align === "centre" ? ":" : "-", align === "right" || align === "centre" ? ":" : "-"];
    const dashes = left + "-".repeat(Math.max(1, cell.to - cell.from - 2)) + right;
    const [{ from, to }, pipe] = [cell.outer, head.outer.to];
    if (to === grid.row(RULE).to || pipe === grid.row(0).to) return { changes: { from: cell.from, to: cell.to, insert: dashes }, position };
    // Both rows write their pipe anew. Two simultaneous changes then add an empty column, where they would otherwise break the table.
    const insert = `${grid.text({ from, to: cell.from })}${dashes}${grid.text({ from: cell.to, to })}|`;
    return {
      changes: [
        { from: pipe, to: pipe + 1, insert: "|" },
        { from, to: to + 1, insert },
      ],
      position,
    };
  };
}
