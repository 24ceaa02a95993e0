/** Works out what a colleague's change has left of a cell. */
import type { Transaction } from "@codemirror/state";

import { columnAt, parseRow, type TextRange } from "../../../markdown/table/cells.ts";
import { prefixOf } from "../../../markdown/table/row-lines.ts";
import type { EditedCells, Place } from "./edited-cells.ts";

/** A part of a cell that the colleague's change has left, and where the part was before. */
export interface Remnant extends TextRange {
  before: TextRange;
}

export function remnantsOf({ changes }: Transaction, outer: TextRange): Remnant[] {
  const remnants: Remnant[] = [];
  changes.iterGaps((start, now, length) => {
    const before = { from: Math.max(start, outer.from), to: Math.min(start + length, outer.to) };
    if (before.from < before.to) remnants.push({ from: before.from + now - start, to: before.to + now - start, before });
  });
  return remnants;
}

const isDeleted = (tr: Transaction, at: number): boolean => remnantsOf(tr, { from: at, to: at + 1 }).length === 0;

/** Whether the colleague's change has removed the cell, except for the `remnants`. */
export function isRemoved(tr: Transaction, { grid, line, cell }: Place, edited: EditedCells, remnants: Remnant[]): boolean {
  const { outer } = cell;
  const [lostStart, lostEnd] = [isDeleted(tr, outer.from - 1), isDeleted(tr, outer.to)];
  if (outer.from === outer.to) return lostEnd || (lostStart && cell === line.cells.at(-1));
  const isWhole =
    remnants.map(({ before }) => grid.text(before)).join("") === grid.text(outer) &&
    ((!lostEnd && outer.to < line.to) || cellTextAt(tr, remnants[0]!.from) === grid.text(cell));
  // The colleague has not seen the closing pipe that an edit gave to the row.
  const isOpen = outer.from === line.from || outer.to === line.to || edited.owns({ from: outer.to, to: line.to });
  return !isWhole && (isOpen || lostStart || lostEnd);
}

/** Whether the colleague may have taken the cell away: they deleted some of it, or all of it is too new for them to delete. */
export function isTaken(tr: Transaction, place: Place, edited: EditedCells): boolean {
  const { line, cell } = place;
  const remnants = remnantsOf(tr, cell.outer);
  const length = (ranges: TextRange[]): number => ranges.reduce((sum, { from, to }) => sum + to - from, 0);
  if (length(remnants) < length([cell.outer])) return isRemoved(tr, place, edited, remnants);
  return remnants.every(({ before }) => edited.owns(before)) && length(remnantsOf(tr, line)) < length([line]);
}

function cellTextAt({ newDoc }: Transaction, at: number): string {
  const { text, from } = newDoc.lineAt(at);
  const start = prefixOf(text).length;
  const row = parseRow(text.slice(start), from + start);
  const cell = row.cells[columnAt(row, at)]!;
  return newDoc.sliceString(cell.from, cell.to);
}
