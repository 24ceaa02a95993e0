/** Keeps the selection out of a grid's hidden pipes and padding. A selection holds text in a cell, whole cells in a row, or whole rows. */
import { EditorSelection, EditorState, type SelectionRange } from "@codemirror/state";

import { cursorIn, drawnGridAt, missingColumn, shownRange } from "./caret.ts";
import { clamp, columnAt, type TextRange } from "../../markdown/table/cells.ts";
import { type Grid, RULE } from "../../markdown/table/grid.ts";

export const selectionInCells = EditorState.transactionFilter.of((tr) => {
  // Find may select any source, and a missing cell is entered by an effect.
  if (!tr.selection || tr.docChanged || tr.isUserEvent("select.search")) return tr;
  if (tr.effects.length > 0 && tr.state.field(missingColumn) !== null) return tr;
  const { main } = tr.selection;
  const fitted = fitSelection(tr.startState, main);
  return fitted.eq(main, true) ? tr : [tr, { selection: EditorSelection.create([fitted]) }];
});

/** Returns the nearest selection that the grid can show. */
export function fitSelection(state: EditorState, range: SelectionRange): SelectionRange {
  const grid = drawnGridAt(state, range.head);
  if (!grid || range.from < grid.line(0).from || range.to > grid.to) return range;
  const [anchor, head] = [fitPosition(state, grid, range.anchor, 1), fitPosition(state, grid, range.head, range.assoc || 1)];
  if (anchor.head === head.head) return EditorSelection.cursor(head.head, head.assoc, undefined, range.goalColumn);
  const { from, to } = widen(grid, Math.min(anchor.head, head.head), Math.max(anchor.head, head.head));
  return anchor.head < head.head ? EditorSelection.range(from, to, range.goalColumn) : EditorSelection.range(to, from, range.goalColumn);
}

function widen(grid: Grid, from: number, to: number): TextRange {
  const [top, bottom] = [grid.row(grid.rowAt(from)), grid.row(grid.rowAt(to))];
  if (top.from !== bottom.from) return { from: top.from, to: bottom.to };
  const [first, last] = [top.cells[columnAt(top, from)]!, top.cells[columnAt(top, to)]!];
  return first === last ? { from, to } : { from: first.from, to: last.to };
}

function fitPosition(state: EditorState, grid: Grid, at: number, assoc: number): SelectionRange {
  let number = grid.rowAt(at);
  if (number === RULE) number = at > state.selection.main.head && grid.height > 1 ? 1 : 0;
  const row = grid.row(number);
  const cell = row.cells[columnAt(row, at)]!;
  return cursorIn(cell, clamp(at, shownRange(state, cell)), assoc);
}
