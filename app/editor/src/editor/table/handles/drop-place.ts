/** Where a dragged row or column would land, measured from the rows on the page. */
import type { EditorView } from "@codemirror/view";

import { readingBand } from "../../../base/viewport/screen.ts";
import { clamp } from "../../../markdown/table/cells.ts";
import { cellsIn } from "../drawing/elements.ts";
import type { CellPosition, Grid } from "../../../markdown/table/grid.ts";

/** In px from the window's corner. */
export type Box = Pick<DOMRect, "left" | "right" | "top" | "bottom">;

export interface DropPlace {
  /** How many rows or columns the dragged one would pass. Negative towards the table's start. */
  by: number;
  /** The edge at which it would land. */
  line: Box;
  /** Where it is now, or null if that is far from the window. */
  source: Box | null;
}

/** A table as it is on the page. */
export interface ShownTable {
  element: Element;
  rows: { number: number; cells: DOMRect[] }[];
}

export function shownTable(view: EditorView, grid: Grid): ShownTable | null {
  const inViewport = { from: Math.max(grid.line(0).from, view.viewport.from), to: Math.min(grid.to, view.viewport.to) };
  const lines = [...view.contentDOM.querySelectorAll(".cm-grid > .cm-row")]
    .map((line) => ({ line, at: view.posAtDOM(line) }))
    .filter(({ at }) => inViewport.from <= at && at <= inViewport.to);
  const rows = lines.map(({ line, at }) => ({
    number: grid.rowAt(at),
    cells: cellsIn(line)
      .slice(0, grid.width)
      .map((cell) => cell.getBoundingClientRect()),
  }));
  return lines[0] ? { element: lines[0].line.parentElement!, rows } : null;
}

/** Returns the part of the table that can be seen. */
function visiblePart({ element, rows }: ShownTable): Box {
  const [frame, band, { cells }] = [element.getBoundingClientRect(), readingBand(), rows[0]!];
  return {
    left: Math.max(frame.left, Math.min(...cells.map(({ left }) => left))),
    right: Math.min(frame.right, Math.max(...cells.map(({ right }) => right))),
    top: Math.max(band.top, cells[0]!.top),
    // The line would not show on the window's very edge.
    bottom: Math.min(band.bottom - 2, rows.at(-1)!.cells[0]!.bottom),
  };
}

/** A row takes the place of the row under the pointer, but never that of the header. */
export function rowPlace(table: ShownTable, { row }: CellPosition, pointer: { y: number }): DropPlace {
  const seen = visiblePart(table);
  const span = { from: seen.top, to: seen.bottom };
  const band = (top: number, bottom: number): Box => ({ ...seen, top: clamp(top, span), bottom: clamp(bottom, span) });
  const y = clamp(pointer.y, span);
  const target = table.rows.find(({ number, cells }) => number > 0 && y <= cells[0]!.bottom) ?? table.rows.at(-1)!;
  const edge = target.cells[0]![target.number < row ? "top" : "bottom"];
  const own = table.rows.find(({ number }) => number === row)?.cells[0];
  return { by: target.number - row, line: band(edge, edge), source: own ? band(own.top, own.bottom) : null };
}

/** A column takes the place of the column under the pointer. */
export function columnPlace(table: ShownTable, { column }: CellPosition, pointer: { x: number }): DropPlace {
  const seen = visiblePart(table);
  const span = { from: seen.left, to: seen.right };
  const band = (left: number, right: number): Box => ({ ...seen, left: clamp(left, span), right: clamp(right, span) });
  const { cells } = table.rows[0]!;
  const x = clamp(pointer.x, span);
  const gaps = cells.map(({ left, right }) => Math.max(0, left - x, x - right));
  const target = gaps.indexOf(Math.min(...gaps));
  const [own, box] = [cells[column]!, cells[target]!];
  const edge = box.left < own.left ? box.left : box.right;
  return { by: target - column, line: band(edge, edge), source: band(own.left, own.right) };
}
