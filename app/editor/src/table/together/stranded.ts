/**
 * Returns the user's caret and latest letters to their cell, when a colleague's change has taken the cell away from them. Only the letters' writer
 * does this, so no letter is written twice.
 */
import type { ChangeSpec, Transaction, TransactionSpec } from "@codemirror/state";

import { difference } from "../../document/difference.ts";
import { type Cell, clamp, columnAt, parseRow, type TextRange } from "../cells.ts";
import { Grid, gridAt, RULE } from "../grid.ts";
import { prefixOf } from "../row-lines.ts";
import { type EditedCells, type Place, placeAt } from "./edited-cells.ts";

/** A part of a cell that the colleague's change has left, and where the part was before. */
interface Remnant extends TextRange {
  before: TextRange;
}

interface Rescue {
  changes: ChangeSpec;
  /** Where the cell begins, before these changes. */
  start: number;
  length: number;
}

/** Returns what to do after a colleague's transaction. `edited` must still have the positions before the transaction. */
export function rescueStranded(tr: Transaction, edited: EditedCells): TransactionSpec | null {
  const { anchor, head } = tr.startState.selection.main;
  const rescues = new Map<number, Rescue & { outer: TextRange }>();
  for (const { at, versions } of [...edited.cells, { at: head, versions: [] }]) {
    const line = tr.startState.doc.lineAt(at);
    const place = tr.changes.touchesRange(line.from, line.to) && placeAt(tr.startState, at);
    if (!place || rescues.has(place.cell.outer.from)) continue;
    const known = [...versions, place.grid.text(place.cell)];
    const rescue = rejoin(tr, place, edited) ?? followCopy(tr, place, edited, known);
    if (rescue) rescues.set(place.cell.outer.from, { ...rescue, outer: place.cell.outer });
  }
  if (rescues.size === 0) return null;
  const changes = tr.state.changes([...rescues.values()].map((rescue) => rescue.changes));
  const own = [...rescues.values()].find(({ outer }) => head === clamp(head, outer));
  if (!own) return { changes };
  const moved = (at: number): number => changes.mapPos(own.start, -1) + clamp(at - own.outer.from, { from: 0, to: own.length });
  return { changes, selection: { anchor: moved(anchor), head: moved(head) } };
}

function remnantsOf({ changes }: Transaction, outer: TextRange): Remnant[] {
  const remnants: Remnant[] = [];
  changes.iterGaps((start, now, length) => {
    const before = { from: Math.max(start, outer.from), to: Math.min(start + length, outer.to) };
    if (before.from < before.to) remnants.push({ from: before.from + now - start, to: before.to + now - start, before });
  });
  return remnants;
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
  const changes = [
    { from, to: from + letters.length },
    { from: at, insert: letters },
  ];
  return { changes, start: isAtEnd ? at - (stray.from - outer.from) : at, length: outer.to - outer.from };
}

/** The cell was written anew elsewhere, with one of its `known` texts. */
function followCopy(tr: Transaction, place: Place, edited: EditedCells, known: string[]): Rescue | null {
  const { grid, line, cell } = place;
  const { outer } = cell;
  const [text, remnants] = [grid.text(outer), remnantsOf(tr, outer)];
  const left = remnants.map(({ before }) => grid.text(before)).join("");
  const isDeleted = (at: number): boolean => remnantsOf(tr, { from: at, to: at + 1 }).length === 0;
  const lostEdge = outer.from === line.from || outer.to === line.to || isDeleted(outer.from - 1) || isDeleted(outer.to);
  const isWhole =
    left === text && (text === "" || (!isDeleted(outer.to) && outer.to < line.to) || cellTextAt(tr, remnants[0]!.from) === grid.text(cell));
  if (isWhole || !lostEdge || !remnants.every(({ before }) => edited.owns(before))) return null;
  const copy = copyOf(tr, place, known);
  const copied = copy ? tr.newDoc.sliceString(copy.outer.from, copy.outer.to) : "";
  const letters = (some: string): number => some.replace(/\s/g, "").length;
  // A shorter text is a new cell beside a deleted one, whose words must not come back.
  if (!copy || letters(copied) < letters(text) - letters(left)) return insideRow(tr, place, remnants);
  const start = copy.outer.from;
  if (left === "") return { changes: [], start: Math.max(start, copy.from - (cell.from - outer.from)), length: copied.length };
  const { from, to, insert } = difference(copied, text);
  return {
    changes: [remnants.map(({ from, to }) => ({ from, to })), { from: start + from, to: start + to, insert }],
    start,
    length: text.length,
  };
}

function cellTextAt({ newDoc }: Transaction, at: number): string {
  const { text, from } = newDoc.lineAt(at);
  const start = prefixOf(text).length;
  const row = parseRow(text.slice(start), from + start);
  const cell = row.cells[columnAt(row, at)]!;
  return newDoc.sliceString(cell.from, cell.to);
}

/** Letters whose cell is gone must not stay outside the header's outer pipes, where they would break the table. */
function insideRow({ newDoc, state }: Transaction, { grid, row, line, cell }: Place, remnants: Remnant[]): Rescue | null {
  const [first, last] = [remnants[0], remnants.at(-1)];
  if (row !== 0 || !first || !last || gridAt(state, first.from)) return null;
  const isBefore = cell.outer.from === line.from && newDoc.sliceString(last.to, last.to + 1) === "|";
  const isAfter = last.to === newDoc.lineAt(last.to).to && newDoc.sliceString(first.from - 1, first.from) === "|";
  if (!isBefore && !isAfter) return null;
  const [at, insert] = [isBefore ? last.to + 1 : first.from - 1, remnants.map(({ before }) => grid.text(before)).join("")];
  return { changes: [remnants.map(({ from, to }) => ({ from, to })), { from: at, insert }], start: at, length: insert.length };
}

/** Returns the inserted cell with the same heading and the same neighbours, if it has a known text. */
function copyOf({ changes, newDoc }: Transaction, { grid, line, cell, column }: Place, known: string[]): Cell | null {
  const [from, to] = [changes.mapPos(grid.from, -1), changes.mapPos(grid.to, 1)];
  if (newDoc.lineAt(from).to >= to) return null;
  const after = new Grid(newDoc, from, to);
  const [heading, headings] = [grid.row(0).cells[column], after.row(0).cells.map((each) => after.text(each))];
  const neighbours = line.cells.filter((each) => each !== cell).map((each) => grid.text(each));
  let best: { cell: Cell; score: number } | null = null;
  changes.iterChanges((at, end, start, stop, inserted) => {
    const isNear = inserted.lines > 1 ? grid.from <= at && at <= grid.to : at <= line.to && line.from <= end;
    for (let row = after.rowAt(start); isNear && row !== RULE && row <= after.rowAt(stop); row++) {
      const { cells } = after.row(row);
      const texts = cells.map((each) => after.text(each));
      const shared = neighbours.filter((text) => texts.includes(text)).length;
      cells.forEach((each, index) => {
        if (each.outer.from < start || each.outer.to > stop) return;
        const isUnderHeading = heading !== undefined && headings[index] === grid.text(heading);
        const score = 2 * (Number(isUnderHeading) * line.cells.length + shared) + Number(known.includes(texts[index]!));
        if (!best || score > best.score) best = { cell: each, score };
      });
    }
  });
  const found = (best as { cell: Cell } | null)?.cell;
  return found && known.includes(after.text(found)) ? found : null;
}
