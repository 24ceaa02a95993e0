/**
 * Moving rows and columns. A shared text cannot move characters, so either the moved cells or the cells that they pass are written anew, and the
 * others stay. Those with a colleague's caret or with more open threads stay. `together/` deals with what colleagues do at the same moment.
 */
import type { ChangeSpec, EditorState } from "@codemirror/state";

import { anchorsOf } from "../../preview/blocks/marked.ts";
import { otherCarets, type TableAction } from "./actions.ts";
import type { Row, TextRange } from "../../../markdown/table/cells.ts";
import { editRows, rowNumbers } from "./columns.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";

/** Two neighbouring ranges that change places. */
type Pair = readonly [first: TextRange, second: TextRange];

/** Returns a measure of how many more carets, open threads and resolved threads the first range of a pair has. */
function claimsIn(state: EditorState): (pair: Pair) => [carets: number, open: number, resolved: number] {
  const [carets, anchors] = [otherCarets(state).map((at) => ({ from: at, to: at })), anchorsOf(state)];
  const [open, resolved] = [anchors.filter(({ look }) => look !== "resolved"), anchors.filter(({ look }) => look === "resolved")];
  const lead = (ranges: readonly TextRange[], pair: Pair): number => {
    const [first, second] = pair.map(({ from, to }) => ranges.filter((each) => each.from <= to && each.to >= from).length);
    return first! - second!;
  };
  return (pair) => [lead(carets, pair), lead(open, pair), lead(resolved, pair)];
}

/** The first lead that is not zero decides. */
const keepsFirst = (...leads: number[]): boolean => (leads.find((lead) => lead !== 0) ?? 0) > 0;

/** Swaps two ranges around what separates them. */
function swap(grid: Grid, [first, second]: Pair, isFirstKept: boolean): ChangeSpec {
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
  return (grid, { row, column }, state) => {
    const [start, middle, end] = blocks(row, by);
    if (by === 0 || start < 1 || end > grid.height) return null;
    const whole = (from: number, to: number): TextRange => ({ from: grid.row(from).from, to: grid.row(to - 1).to });
    const pair = rowPair(grid, start, middle, end);
    const isFirstKept = keepsFirst(...claimsIn(state)([whole(start, middle), whole(middle, end)]), middle - start - (end - middle));
    return { changes: swap(grid, pair, isFirstKept), position: { row: row + by, column }, isMove: true };
  };
}

/** The outer pipes stay, because a colleague's words would not show beyond them. */
function rowPair(grid: Grid, start: number, middle: number, end: number): Pair {
  const rows = [start, middle - 1, middle, end - 1, Math.min(end, grid.height - 1)].map((number) => grid.row(number));
  const [top, above, below, bottom, next] = rows as [Row, Row, Row, Row, Row];
  const isFramed = rows.every(({ isOpened, isClosed }) => isOpened && isClosed);
  const from = (row: Row): number => row.from + Number(isFramed);
  const to = (row: Row): number => (isFramed ? row.cells.at(-1)!.outer.to : row.to);
  // Rows take their line break with them where they can, so that two simultaneous moves add up to whole rows.
  const hasNext = end < grid.height;
  return [
    { from: from(top), to: hasNext ? from(below) : to(above) },
    { from: from(below), to: hasNext ? from(next) : to(bottom) },
  ];
}

/** Moves the column towards the row's end, or towards its start if `by` is negative. Cells take the pipe after them along. */
export function moveColumn(by: number): TableAction {
  return (grid, { row, column }, state) => {
    const [start, middle, end] = blocks(column, by);
    if (by === 0 || start < 0 || end > grid.width) return null;
    const pairIn = ({ cells, to }: Row, pipe: 0 | 1): Pair => {
      const span = (first: number, next: number): TextRange => ({
        from: cells[first]?.outer.from ?? to + 1,
        to: (cells[Math.min(next, cells.length) - 1]?.outer.to ?? to) + pipe,
      });
      return [span(start, middle), span(middle, end)];
    };
    const claims = claimsIn(state);
    const all = rowNumbers(grid).map((number) => claims(pairIn(grid.row(number), 0)));
    const total = (kind: 0 | 1 | 2): number => all.reduce((sum, leads) => sum + leads[kind], 0);
    // Rows without a claim of their own decide alike, so that two simultaneous moves add up to whole columns.
    // The delimiter row survives two new first pipes only if its first cell stays.
    const usual = [
      Number(start === 0 && !grid.row(RULE).isOpened),
      total(0),
      total(1),
      total(2),
      end === grid.width ? -1 : middle - start - (end - middle),
    ];
    const reach = { has: start + 1, needs: end, opens: start === 0, closes: end };
    const changes = editRows(grid, reach, (row, number, framed, before) =>
      swap(framed, pairIn(row, 1), keepsFirst(...(number === RULE ? [] : claims(pairIn(before, 0))), ...usual)),
    );
    return { changes, position: { row, column: column + by }, isMove: true };
  };
}
