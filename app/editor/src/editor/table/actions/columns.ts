/** Inserting, deleting and aligning columns. A cell comes and goes with the pipe after it, so that two people's simultaneous changes add up to a table. */
import { ChangeSet, type ChangeSpec } from "@codemirror/state";

import { deleteTable, gridAfter, type TableAction } from "./actions.ts";
import { extendRow } from "../caret.ts";
import type { Align, Change, Row } from "../../../markdown/table/cells.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";
import { EMPTY_CELL, RULE_CELL } from "./new-table.ts";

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

export function rowsInReach(grid: Grid, { has }: Reach): { row: Row; number: number }[] {
  return rowNumbers(grid)
    .map((number) => ({ number, row: grid.row(number) }))
    .filter(({ row }) => row.cells.length >= has);
}

/** Returns the edit that gives the rows the pipes and cells that they need. */
export function frameRows(grid: Grid, reach: Reach): ChangeSet {
  const frame = ({ row, number }: { row: Row; number: number }): ChangeSpec => {
    const [opens, closes] = [reach.opens && !row.isOpened, row.cells.length <= reach.closes];
    if (number === RULE) return frameRule(grid, opens, closes && !row.isClosed);
    return [
      opens ? { from: row.from, insert: "| " } : [],
      closes ? extendRow(row, Math.max(reach.needs ?? 0, row.cells.length) - 1).change : [],
    ];
  };
  return ChangeSet.of(rowsInReach(grid, reach).map(frame), grid.doc.length);
}

/** Edits columns row by row. `row` is a row of `framed`, where it has the pipes that it needs. */
export function editRows(grid: Grid, reach: Reach, edit: (row: Row, number: number, framed: Grid) => ChangeSpec): ChangeSet {
  const frames = frameRows(grid, reach);
  const framed = gridAfter(grid, frames);
  const edits = rowsInReach(grid, reach).map(({ number }) => edit(framed.row(number), number, framed));
  return frames.compose(ChangeSet.of(edits, frames.newLength));
}

/** Writes the outer dashes anew with their pipe, because two people's pipes side by side would make the delimiter row invalid. */
function frameRule(grid: Grid, opens: boolean, closes: boolean): ChangeSpec {
  const { cells } = grid.row(RULE);
  return cells.flatMap((cell, column) => {
    const [before, after] = [opens && column === 0 ? "| " : "", closes && column === cells.length - 1 ? " |" : ""];
    return before + after === "" ? [] : { from: cell.from, to: cell.to, insert: before + grid.text(cell) + after };
  });
}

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

export const deleteColumn: TableAction = (grid, position, state) => {
  const { row, column } = position;
  if (grid.width === 1 && column === 0) return deleteTable(grid, position, state);
  // A cell that only this row has is in no column.
  if (column >= grid.width) {
    const { from, to } = grid.row(row).cells[column]!.outer;
    return { changes: { from: from - 1, to }, position: { row, column: column - 1 } };
  }
  const reach = { has: column + 1, needs: 2, opens: column <= 1, closes: column + 2 };
  const changes = editRows(grid, reach, (_, number, framed) => removeCell(framed, number, column));
  return { changes, position: { row, column: Math.min(column, grid.width - 2) } };
};

function removeCell(grid: Grid, number: number, column: number): Change {
  const { cells } = grid.row(number);
  const { from, to } = cells[column]!.outer;
  if (column < cells.length - 1) return { from, to: to + 1, insert: "" };
  // The row's last pipe is written anew, so that a colleague's simultaneous words end up before the pipe.
  const start = number === RULE ? cells[column - 1]!.outer.from : from - 1;
  return { from: start, to: to + 1, insert: grid.text({ from: start, to: from }) };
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
