/** Finds where a colleague's change has written a cell anew, as a move of its row or column does. */
import type { Transaction } from "@codemirror/state";

import { difference } from "../../../sync/positions/difference.ts";
import { type Cell, type Change, clamp, parseCell, type TextRange } from "../../../markdown/table/cells.ts";
import { Grid, RULE } from "../../../markdown/table/grid.ts";
import type { Place } from "./edited-cells.ts";

export interface Copy {
  cell: Cell;
  text: string;
  /** How well its heading and its neighbours match. */
  fit: number;
  /** Whether it has another row or column than the cell had. */
  isMoved: boolean;
  /** Whether it could as well be the copy of another cell. */
  isAmbiguous(): boolean;
}

const textsOf = (grid: Grid, row: number): string[] => grid.row(row).cells.map((cell) => grid.text(cell));

/** Returns the inserted cells, the likeliest first: by their heading, their neighbours, and having a `known` text. */
export function copiesOf({ changes, newDoc }: Transaction, place: Place, known: string[]): Copy[] {
  const { grid, line, column } = place;
  const [from, to] = [changes.mapPos(grid.from, -1), changes.mapPos(grid.to, 1)];
  if (newDoc.lineAt(from).to >= to) return [];
  const after = new Grid(newDoc, from, to);
  const [oldHeadings, headings] = [textsOf(grid, 0), textsOf(after, 0)];
  const neighbours = textsOf(grid, place.row).filter((_, index) => index !== column);
  const copies: (Copy & { score: number })[] = [];
  changes.iterChanges((at, end, start, stop, inserted) => {
    const isRows = inserted.lines > 1;
    const isNear = isRows ? grid.from <= at && at <= grid.to : at <= line.to && line.from <= end;
    for (let row = after.rowAt(start); isNear && row !== RULE && row <= after.rowAt(stop); row++) {
      const texts = textsOf(after, row);
      const shared = neighbours.filter((text) => texts.includes(text)).length;
      after.row(row).cells.forEach((whole, index) => {
        const cell = insertedPart(after, whole, { from: start, to: stop });
        if (!cell) return;
        const [text, heading] = [after.text(cell), headings[index]];
        const isUnderHeading = place.row === 0 ? known.includes(text) : heading !== undefined && heading === oldHeadings[column];
        const fit = Number(isUnderHeading) * line.cells.length + shared;
        const score = 2 * fit + Number(known.includes(text));
        const isAmbiguous = (): boolean =>
          (heading !== "" && !isUnderHeading && oldHeadings.includes(heading!)) ||
          copies.some((other) => other.cell !== cell && other.score >= score) ||
          (isRows && isOtherRow(place, texts));
        copies.push({ cell, text, fit, score, isMoved: row !== place.row || index !== column, isAmbiguous });
      });
    }
  });
  return copies.sort((one, other) => other.score - one.score);
}

/** Letters that were left behind by a moved cell can stand right before or after a copy. */
function insertedPart(grid: Grid, cell: Cell, inserted: TextRange): Cell | null {
  const [from, to] = [clamp(cell.outer.from, inserted), clamp(cell.outer.to, inserted)];
  if (from === cell.outer.from && to === cell.outer.to) return cell;
  const text = grid.text({ from, to });
  return text.trim() !== "" && to - from < inserted.to - inserted.from ? parseCell(text, from) : null;
}

export function hasCell(grid: Grid, text: string): boolean {
  for (let row = 0; row < grid.height; row++) if (textsOf(grid, row).includes(text)) return true;
  return false;
}

function isOtherRow({ grid, row }: Place, texts: string[]): boolean {
  for (let other = 1; other < grid.height; other++) if (other !== row && textsOf(grid, other).join("|") === texts.join("|")) return true;
  return false;
}

/** Returns the offset in `text` of each letter of `part`, and of its end, or null if `text` does not have all these letters in order. */
function offsetsIn(text: string, part: string): number[] | null {
  const { from, to, insert } = difference(text, part);
  const offsets = Array.from({ length: from }, (_, at) => at);
  let at = from;
  for (const letter of insert) {
    at = text.indexOf(letter, at);
    if (at < 0 || at >= to) return null;
    for (const end = at + letter.length; at < end; at++) offsets.push(at);
  }
  for (at = to; at <= text.length; at++) offsets.push(at);
  return offsets;
}

/**
 * Turns a copy that begins at `start` into `text`, by writing the `unseen` parts of `text` and otherwise only deleting. So it undoes nobody's
 * deletion, and two editors may both do it. Returns null if that is not enough.
 */
export function fixCopy(copied: string, start: number, text: string, unseen: TextRange[] = []): Change[] | null {
  const seen = unseen.reduceRight((rest, { from, to }) => rest.slice(0, from) + rest.slice(to), text);
  const offsets = offsetsIn(copied, seen);
  if (!offsets) return null;
  const after = (index: number): number => start + (offsets[index - 1] ?? -1) + 1;
  const changes = offsets.map((offset, index) => ({ from: after(index), to: start + offset, insert: "" }));
  let written = 0;
  for (const { from, to } of unseen) {
    changes[from - written]!.insert += text.slice(from, to);
    written += to - from;
  }
  return changes.filter(({ from, to, insert }) => from < to || insert !== "");
}
