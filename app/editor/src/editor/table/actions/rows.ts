/** Inserting and deleting rows. A row comes and goes with the line break after it, out of the way of a column that a colleague adds at that moment. */
import type { ChangeSpec } from "@codemirror/state";

import { deleteTable, type TableAction } from "./actions.ts";
import { extendRow } from "../caret.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";
import { emptyRow, RULE_CELL } from "./new-table.ts";

/** Inserts a row above (0) or below (1), with the caret in `column`. Nothing goes above the header. */
export function insertRow(side: 0 | 1, column?: number): TableAction {
  return (grid, position) => {
    const row = position.row + side;
    if (row === 0) return null;
    const line = grid.margin + emptyRow(grid.width);
    const changes = row < grid.height ? { from: grid.line(row).from, insert: `${line}\n` } : { from: grid.to, insert: `\n${line}` };
    return { changes, position: { row, column: column ?? Math.min(position.column, grid.width - 1) } };
  };
}

export const appendRow: TableAction = (grid, _, state) => insertRow(1)(grid, { row: grid.height - 1, column: 0 }, state);

/** Deletes the caret's row, or all selected rows. The row below takes the place of a deleted header. */
export const deleteRow: TableAction = (grid, position, state) => {
  const { from, to } = state.selection.main;
  const [first, last] = [Math.max(0, grid.rowAt(from)), Math.max(0, grid.rowAt(to))];
  const left = grid.height - (last - first + 1);
  if (left === 0) return deleteTable(grid, position, state);
  const changes =
    last + 1 === grid.height
      ? { from: grid.line(first).from - 1, to: grid.to }
      : [{ from: grid.line(first).from, to: grid.line(last + 1).from }, first === 0 ? promoteRow(grid, last + 1) : []];
  return { changes, position: { row: Math.min(first, left - 1), column: Math.min(position.column, grid.width - 1) } };
};

/** Gives a row the cells and the delimiter row that a header needs. */
function promoteRow(grid: Grid, number: number): ChangeSpec {
  const row = grid.row(number);
  const columns = Math.max(grid.width, row.cells.length);
  const rule = grid.row(RULE).cells.map(({ outer }) => `${grid.text(outer)}|`);
  return [
    extendRow(row, columns - 1).change,
    { from: row.to, insert: `\n${grid.margin}|${rule.join("")}${RULE_CELL.repeat(columns - grid.width)}` },
  ];
}
