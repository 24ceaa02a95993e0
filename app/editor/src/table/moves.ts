/**
 * Moving rows and columns. A shared text cannot move characters, so one of two neighbours is written anew and the other stays. The one that stays is
 * the one with a colleague's caret or with more comments. Words that are typed into the other at that moment end up in the cell beside it.
 */
import type { ChangeSpec, EditorState } from "@codemirror/state";

import { anchorsOf } from "../preview/marked.ts";
import { otherCarets, type TableAction } from "./actions.ts";
import { editRows } from "./columns.ts";
import type { TextRange } from "./cells.ts";
import { RULE } from "./grid.ts";

/** Returns a test of whether the first of two ranges is the better one to keep. */
function keeper(state: EditorState): (first: TextRange, second: TextRange) => boolean {
  const [carets, anchors] = [otherCarets(state), anchorsOf(state)];
  const weights = ({ from, to }: TextRange): number[] => [
    carets.filter((at) => from <= at && at <= to).length,
    anchors.filter((anchor) => anchor.from <= to && anchor.to >= from).length,
    to - from,
  ];
  return (first, second) => {
    const [a, b] = [weights(first), weights(second)];
    return (a.map((weight, at) => weight - b[at]!).find((lead) => lead !== 0) ?? 0) >= 0;
  };
}

/** Swaps two ranges around what separates them. */
function swap(text: (range: TextRange) => string, first: TextRange, second: TextRange, keepsFirst: boolean): ChangeSpec {
  const between = text({ from: first.to, to: second.from });
  return keepsFirst
    ? [
        { from: first.from, insert: text(second) + between },
        { from: first.to, to: second.to },
      ]
    : [
        { from: first.from, to: second.from },
        { from: second.to, insert: between + text(first) },
      ];
}

/** Swaps with the row above or below. The header never moves. */
export function moveRow(by: 1 | -1): TableAction {
  return (grid, { row, column }, state) => {
    const top = Math.min(row, row + by);
    if (top < 1 || top + 1 >= grid.height) return null;
    const rows = [grid.row(top), grid.row(top + 1)] as const;
    // The outer pipes stay, because a colleague's words would not show beyond them.
    const isFramed = rows.every(({ isOpened, isClosed }) => isOpened && isClosed);
    const [first, second] = rows.map(({ from, to, cells }) => (isFramed ? { from: from + 1, to: cells.at(-1)!.outer.to } : { from, to }));
    return { changes: swap((range) => grid.text(range), first!, second!, keeper(state)(...rows)), position: { row: row + by, column } };
  };
}

export function moveColumn(by: 1 | -1): TableAction {
  return (grid, { row, column }, state) => {
    const left = Math.min(column, column + by);
    if (left < 0 || left + 1 >= grid.width) return null;
    const keepsFirst = keeper(state);
    const reach = { has: left + 1, needs: left + 2, opens: left === 0, closes: left + 2 };
    const changes = editRows(grid, reach, ({ cells }, number, framed, before) => {
      const [a, b] = [cells[left]!.outer, cells[left + 1]!.outer];
      // Cells of the delimiter row move with their closing pipe, so that the row stays valid beside a simultaneous change of columns.
      if (number === RULE)
        return [
          { from: a.from, to: b.from },
          { from: b.to + 1, insert: `${framed.text(a)}|` },
        ];
      const [first, second] = before.cells.slice(left);
      return swap((range) => framed.text(range), a, b, !second || keepsFirst(first!.outer, second.outer));
    });
    return { changes, position: { row, column: column + by } };
  };
}
