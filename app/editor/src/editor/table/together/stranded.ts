/** Keeps the user's latest letters in a cell when a colleague adds or deletes rows and columns at that moment. Only their writer does this. */
import type { ChangeSpec, Transaction } from "@codemirror/state";

import type { TextRange } from "../../../markdown/table/cells.ts";
import { gridAt, RULE } from "../../../markdown/table/grid.ts";
import type { Doubt } from "../../../sync/moves/doubts.ts";
import { EMPTY_CELL } from "../actions/new-table.ts";
import { type EditedCells, type Place, placeAt } from "./edited-cells.ts";

/** What to do after a colleague's transaction. */
export interface Rescue {
  changes: ChangeSpec;
  /** Where the caret goes if it was in the cell: an offset before these changes, and how far behind that. */
  caret?: (head: number) => [at: number, further: number];
  /** Whether the changes only add signs around the letters. */
  isFiller?: true;
  doubt?: Doubt;
}

/** A part of a cell that the colleague's change has left, and where the part was before. */
interface Remnant extends TextRange {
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

/** `edited` must still have the positions before the transaction. */
export function rescueStranded(tr: Transaction, edited: EditedCells): Rescue[] {
  const { head } = tr.startState.selection.main;
  const rescues = new Map<number, Rescue>();
  for (const at of edited.cells.toReversed()) {
    const line = tr.startState.doc.lineAt(at);
    const place = tr.changes.touchesRange(line.from, line.to) && placeAt(tr.startState, at);
    if (!place || rescues.has(-line.number)) continue;
    const ownRow = keepRow(tr, place, edited);
    const rescue = ownRow ?? rejoin(tr, place, edited) ?? leftOfCell(tr, place, edited);
    const { from, to } = place.cell.outer;
    if (rescue) rescues.set(ownRow ? -line.number : from, from <= head && head <= to ? rescue : { ...rescue, caret: undefined });
  }
  return [...rescues.values()];
}

/** A new column or row has landed between a cell and the letters that were typed at its very edge, where it has no padding. */
function rejoin(tr: Transaction, { grid, line, cell }: Place, edited: EditedCells): Rescue | null {
  const { outer } = cell;
  const remnants = remnantsOf(tr, { from: Math.max(line.from, outer.from - 1), to: Math.min(line.to, outer.to + 1) });
  const gaps = remnants.slice(1).map(({ from }, at) => tr.newDoc.sliceString(remnants[at]!.to, from));
  const split = gaps.findIndex((text) => text.includes("|"));
  const [first, second, between = ""] = [remnants[split], remnants[split + 1], gaps[split]];
  if (!first || !second || first.before.to !== second.before.from) return null;
  const rule = grid.line(RULE);
  // A pipe that is typed in Source divides a cell on purpose.
  if (!between.includes("\n") && !tr.changes.touchesRange(rule.from, rule.to)) return null;
  const isAtEnd = cell === line.cells.at(-1) && /^( \||(\|\s*)?\n)/.test(between);
  const stray = isAtEnd ? { from: second.before.from, to: outer.to } : { from: outer.from, to: first.before.to };
  const { before } = isAtEnd ? second : first;
  if (stray.from >= stray.to || stray.from < before.from || stray.to > before.to || !edited.owns(stray)) return null;
  const letters = grid.text(stray);
  const [from, at] = isAtEnd ? [second.from, first.to] : [first.to - letters.length, second.from];
  const start = isAtEnd ? at - (stray.from - outer.from) : at;
  return {
    changes: [
      { from, to: from + letters.length },
      { from: at, insert: letters },
    ],
    caret: (head) => [start, head - outer.from],
  };
}

/** The row is deleted except for the user's letters. They keep a row of their own, each under its heading. */
function keepRow(tr: Transaction, { grid, row, line }: Place, edited: EditedCells): Rescue | null {
  const remnants = remnantsOf(tr, line);
  const [first, last] = [remnants[0], remnants.at(-1)];
  const columnOf = ({ before }: Remnant): number => line.cells.findIndex(({ outer }) => outer.from <= before.from && before.to <= outer.to);
  const isLetters = (remnant: Remnant): boolean => edited.owns(remnant.before) && columnOf(remnant) >= 0;
  if (row === 0 || !first || !last || !remnants.every(isLetters) || tr.newDoc.sliceString(first.from, last.to).includes("\n")) return null;
  const around = tr.newDoc.lineAt(first.from);
  const [isAtStart, isAtEnd] = [first.from === around.from, last.to === around.to];
  if (!isAtStart && !isAtEnd) return null;
  const pipes = (count: number): string => (count > 0 ? ` |${EMPTY_CELL.repeat(count - 1)} ` : "");
  const changes = [
    { from: first.from, insert: `${isAtStart ? "" : "\n"}${grid.margin}|${EMPTY_CELL.repeat(columnOf(first))} ` },
    remnants.slice(1).map((remnant, at) => ({ from: remnant.from, insert: pipes(columnOf(remnant) - columnOf(remnants[at]!)) })),
    { from: last.to, insert: ` |${EMPTY_CELL.repeat(Math.max(0, grid.width - 1 - columnOf(last)))}${isAtEnd ? "" : "\n"}` },
  ];
  return { changes, isFiller: true };
}

/** The cell is deleted except for the user's letters, which now stand in another cell. They must not stay outside the header's outer pipes. */
function leftOfCell(tr: Transaction, { grid, row, line, cell }: Place, edited: EditedCells): Rescue | null {
  const { newDoc, state } = tr;
  const remnants = remnantsOf(tr, cell.outer);
  const [first, last] = [remnants[0], remnants.at(-1)];
  const isGone = (at: number): boolean => remnantsOf(tr, { from: at, to: at + 1 }).length === 0;
  if (!first || !last || !(isGone(cell.outer.from - 1) || isGone(cell.outer.to)) || !remnants.every(({ before }) => edited.owns(before)))
    return null;
  const insert = remnants.map(({ before }) => grid.text(before)).join("");
  const doubt: Doubt = { did: "wrote", own: insert, theirs: newDoc.lineAt(first.from).text };
  const isBefore =
    newDoc.sliceString(last.to, last.to + 1) === "|" && (cell.outer.from === line.from || first.from === newDoc.lineAt(first.from).from);
  const isAfter = last.to === newDoc.lineAt(last.to).to && newDoc.sliceString(first.from - 1, first.from) === "|";
  if (row !== 0 || gridAt(state, first.from) || (!isBefore && !isAfter)) return { changes: [], doubt };
  const at = isBefore ? last.to + 1 : first.from - 1;
  return { changes: [remnants.map(({ from, to }) => ({ from, to })), { from: at, insert }], caret: () => [at, insert.length], doubt };
}
