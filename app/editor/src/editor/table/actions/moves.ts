/** Moving rows and columns. A shared text cannot move characters, so the moved cells are written anew, and `sync/moves` takes their edits along. */
import type { ChangeSpec } from "@codemirror/state";

import { gridAfter, type TableAction } from "./actions.ts";
import type { Row, TextRange } from "../../../markdown/table/cells.ts";
import { frameRows, rowsInReach } from "./columns.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";

/** Swaps two neighbouring ranges around what separates them, and writes only one of them anew. */
function swap(grid: Grid, first: TextRange, second: TextRange, isFirstKept: boolean): ChangeSpec {
  const between = grid.text({ from: first.to, to: second.from });
  return isFirstKept
    ? [
        { from: first.from, insert: grid.text(second) + between },
        { from: first.to, to: second.to },
      ]
    : [
        { from: first.from, to: second.from },
        { from: second.to, insert: between + grid.text(first) },
      ];
}

/** Returns where the two blocks begin that change places when an index moves, and where the second block ends. */
function blocks(index: number, by: number): [start: number, middle: number, end: number] {
  return by > 0 ? [index, index + 1, index + by + 1] : [index + by, index, index + 1];
}

/** Moves the row down, or up if `by` is negative. The header never moves. */
export function moveRow(by: number): TableAction {
  return (grid, { row, column }) => {
    const [start, middle, end] = blocks(row, by);
    if (by === 0 || start < 1 || end > grid.height) return null;
    // Rows take their line break with them where they can, so that two simultaneous moves add up to whole rows.
    const lines = (from: number, to: number): TextRange => ({
      from: grid.line(from).from,
      to: grid.line(to - 1).to + Number(end < grid.height),
    });
    // Nothing is written behind the last row, which a colleague may be deleting with the line break before it.
    return {
      changes: swap(grid, lines(start, middle), lines(middle, end), by < 0 || end === grid.height),
      position: { row: row + by, column },
      intent: "move",
    };
  };
}

/** Moves the column towards the row's end, or towards its start if `by` is negative. Cells take the pipe after them along. */
export function moveColumn(by: number): TableAction {
  return (grid, { row, column }) => {
    const [start, middle, end] = blocks(column, by);
    if (by === 0 || start < 0 || end > grid.width) return null;
    const span = ({ cells, to }: Row, first: number, next: number): TextRange => ({
      from: cells[first]?.outer.from ?? to + 1,
      to: (cells[Math.min(next, cells.length) - 1]?.outer.to ?? to) + 1,
    });
    // The delimiter row survives two new first pipes only if its first cell stays. A row's last pipe stays, so that no words end up beyond it.
    const isFirstKept = (start === 0 && !grid.row(RULE).isOpened) || (by < 0 && end < grid.width);
    const reach = { has: start + 1, needs: end, opens: start === 0, closes: end };
    const frames = frameRows(grid, reach);
    const framed = gridAfter(grid, frames);
    const rows = rowsInReach(grid, reach).map(({ number }) => framed.row(number));
    const changes = rows.map((each) => swap(framed, span(each, start, middle), span(each, middle, end), isFirstKept));
    return { frames, changes, position: { row, column: column + by }, intent: "cells" };
  };
}
