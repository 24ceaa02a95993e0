/** Finds a grid's cells on the page. */
import type { EditorView } from "@codemirror/view";

import { drawnGridAt } from "../caret.ts";
import type { CellPosition, Grid } from "../../../markdown/table/grid.ts";

export const cellsIn = (row: Element | null): HTMLElement[] => [...(row?.querySelectorAll<HTMLElement>(":scope > .cm-cell") ?? [])];

/** Returns null for a row that is far from the window. */
export function cellElement(view: EditorView, grid: Grid, { row, column }: CellPosition): HTMLElement | null {
  const { from, to } = grid.line(row);
  if (to < view.viewport.from || from > view.viewport.to) return null;
  const { node } = view.domAtPos(from + 1);
  return cellsIn((node instanceof Element ? node : node.parentElement!).closest(".cm-row"))[column] ?? null;
}

/** Returns the cell that an event happened in. */
export function cellOfEvent(view: EditorView, { target }: Event): { grid: Grid; position: CellPosition } | null {
  const cell = target instanceof Element ? target.closest<HTMLElement>(".cm-cell") : null;
  if (!cell) return null;
  const at = view.posAtDOM(cell.parentElement!);
  const grid = drawnGridAt(view.state, at);
  return grid && { grid, position: { row: grid.rowAt(at), column: cellsIn(cell.parentElement).indexOf(cell) } };
}
