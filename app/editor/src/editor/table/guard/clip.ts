/** Cuts an edit down to the cells that it covers, so that no pipe, line break or half of an escape goes with it. */
import type { EditorState } from "@codemirror/state";

import { drawnGridAt, shownRange } from "../caret.ts";
import { type Cell, type Change, clamp, columnAt, signsIn, type TextRange } from "../../../markdown/table/cells.ts";
import type { Grid } from "../../../markdown/table/grid.ts";

/** How far from a table its empty line is looked for, in UTF-16 units. */
const GAP_LENGTH = 200;

/** Returns the ranges that an edit may replace, in order. The inserted text belongs in the first. */
export function clip(state: EditorState, change: Change): TextRange[] {
  const [first, last] = [drawnGridAt(state, change.from), drawnGridAt(state, change.to)];
  if (first && last?.from === first.from) return clipInside(state, first, change);
  const outside = { from: change.from, to: change.to };
  const [before, after]: [TextRange[], TextRange[]] = [[], []];
  if (first && change.from <= first.from) {
    outside.from = Math.min(change.from, first.from);
  } else if (first) {
    before.push(...cellRanges(state, first, change));
    const gap = /^\n([ \t>]*\n)?/.exec(state.sliceDoc(first.to, first.to + GAP_LENGTH))![0];
    outside.from = first.to + gap.length;
  }
  if (last && change.to < last.to) {
    after.push(...cellRanges(state, last, change));
    const start = last.line(0).from;
    const gap = /(\n[ \t>]*)?\n$/.exec(state.sliceDoc(Math.max(0, start - GAP_LENGTH), start))![0];
    outside.to = change.from === 0 && change.insert === "" ? start : start - gap.length;
  }
  return [...before, ...(outside.from <= outside.to ? [outside] : []), ...after];
}

function clipInside(state: EditorState, grid: Grid, change: Change): TextRange[] {
  const isWhole = change.from <= grid.from && change.to === grid.to;
  const isBlockAfter = change.from === grid.to && change.insert.startsWith("\n\n");
  const isBlockBefore = change.to === grid.line(0).from && change.insert.endsWith("\n\n");
  return isWhole || isBlockAfter || isBlockBefore ? [change] : cellRanges(state, grid, change);
}

function cellRanges(state: EditorState, grid: Grid, range: TextRange): TextRange[] {
  const ranges: TextRange[] = [];
  const [top, bottom] = [Math.max(0, grid.rowAt(range.from)), Math.max(0, grid.rowAt(range.to))];
  for (let number = top; number <= bottom; number++) {
    const row = grid.row(number);
    const cells = row.cells.slice(columnAt(row, range.from), columnAt(row, range.to) + 1);
    ranges.push(...cells.map((cell) => rangeInCell(state, grid, cell, range)));
  }
  return ranges;
}

function rangeInCell(state: EditorState, grid: Grid, cell: Cell, range: TextRange): TextRange {
  const isInside = cell.outer.from <= range.from && range.to <= cell.outer.to;
  const bounds = isInside ? cell.outer : shownRange(state, cell);
  const [from, to] = [clamp(range.from, bounds), clamp(range.to, bounds)];
  const signs = signsIn(grid.text(cell), cell.from);
  const around = (at: number): TextRange | undefined => signs.find((sign) => sign.from < at && at < sign.to);
  const end = around(to)?.to ?? to;
  return { from: from === to ? end : (around(from)?.from ?? from), to: end };
}
