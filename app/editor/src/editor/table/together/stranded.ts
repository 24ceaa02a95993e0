/**
 * Returns the user's caret, latest letters and deletions to their cell, when a colleague's change has taken the cell away from them. Only the letters' writer
 * does this, so no letter is written twice.
 */
import type { ChangeSpec, Transaction, TransactionSpec } from "@codemirror/state";

import { difference } from "../../../sync/positions/difference.ts";
import { clamp, type TextRange } from "../../../markdown/table/cells.ts";
import { gridAt, RULE } from "../../../markdown/table/grid.ts";
import { type Copy, copiesOf, fixCopy } from "./copies.ts";
import { type EditedCell, type EditedCells, type Place, placeAt } from "./edited-cells.ts";
import { isRemoved, isTaken, type Remnant, remnantsOf } from "./remnants.ts";
import { doubtsAbout, type Fate, mayDeleteAgain, type Versions } from "./revived.ts";

interface Rescue {
  changes: ChangeSpec;
  /** Where the cell begins, before these changes. */
  start: number;
  length: number;
  /** The colleague's copy of the cell, if these changes give it the user's text. */
  fixed?: Copy;
}

/** Returns what to do after a colleague's transaction. `edited` must still have the positions before the transaction. */
export function rescueStranded(tr: Transaction, edited: EditedCells, onDoubt: (versions: Versions) => void): TransactionSpec | null {
  const { anchor, head } = tr.startState.selection.main;
  const rescues = new Map<number, Rescue & { outer: TextRange }>();
  const fates: Fate[] = [];
  for (const edit of [...edited.cells.toReversed(), undefined]) {
    const at = edit?.at ?? head;
    const line = tr.startState.doc.lineAt(at);
    const place = tr.changes.touchesRange(line.from, line.to) && placeAt(tr.startState, at);
    if (!place) continue;
    const rescue = rescues.get(place.cell.outer.from) ?? rejoin(tr, place, edited) ?? followCopy(tr, place, edited, edit);
    if (edit) fates.push({ place, edit, isTaken: isTaken(tr, place, edited), fixed: rescue?.fixed });
    if (rescue) rescues.set(place.cell.outer.from, { ...rescue, outer: place.cell.outer });
  }
  for (const versions of doubtsAbout(tr, fates)) onDoubt(versions);
  if (rescues.size === 0) return null;
  const changes = tr.state.changes([...rescues.values()].map((rescue) => rescue.changes));
  const own = [...rescues.values()].find(({ outer }) => head === clamp(head, outer));
  if (!own) return { changes };
  const moved = (at: number): number => changes.mapPos(own.start, -1) + clamp(at - own.outer.from, { from: 0, to: own.length });
  return { changes, selection: { anchor: moved(anchor), head: moved(head) } };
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

/** The cell was written anew elsewhere, with a text that it has had. */
function followCopy(tr: Transaction, place: Place, edited: EditedCells, edit: EditedCell | undefined): Rescue | null {
  const { grid, cell } = place;
  const { outer } = cell;
  const [text, own, remnants] = [grid.text(outer), grid.text(cell), remnantsOf(tr, outer)];
  if (!isRemoved(tr, place, edited, remnants) || !remnants.every(({ before }) => edited.owns(before))) return null;
  const known = [...(edit?.versions ?? []), own];
  const [copy] = copiesOf(tr, place, known);
  const copied = copy ? tr.newDoc.sliceString(copy.cell.outer.from, copy.cell.outer.to) : "";
  const left = remnants.map(({ before }) => grid.text(before)).join("");
  const letters = (some: string): number => some.replace(/\s/g, "").length;
  // A shorter text is a new cell beside a deleted one, whose words must not come back.
  if (!copy || !known.includes(copy.text) || letters(copied) < letters(text) - letters(left)) return insideRow(tr, place, remnants);
  if (text === "" && copy.isAmbiguous()) return null;
  const start = copy.cell.outer.from;
  if (left === "") {
    const isSure = edit && (copy.text === own || mayDeleteAgain(copy, edit));
    // A cell at the open end of a row gains a space with its pipe.
    const changes = isSure && (copy.text === own ? [] : (fixCopy(copied, start, text) ?? fixCopy(copy.text, copy.cell.from, own)));
    const caret = Math.max(start, copy.cell.from - (cell.from - outer.from));
    return changes ? { changes, start: caret, length: text.length, fixed: copy } : { changes: [], start: caret, length: copied.length };
  }
  const unseen = remnants.map(({ before }) => ({ from: before.from - outer.from, to: before.to - outer.from }));
  const { from, to, insert } = difference(copied, text);
  const written = fixCopy(copied, start, text, unseen) ?? { from: start + from, to: start + to, insert };
  const changes = [remnants.map(({ from, to }) => ({ from, to })), carryPipe(tr, place, edited, start), written];
  return { changes, start, length: text.length, fixed: copy };
}

/** The pipe that an edit gave to the open start of a row belongs to the first cell, and would otherwise shift the others. */
function carryPipe(tr: Transaction, { line, column }: Place, edited: EditedCells, start: number): ChangeSpec {
  const pipe = { from: line.from, to: line.from + 1 };
  const [left] = column === 0 && line.isOpened && edited.owns(pipe) ? remnantsOf(tr, pipe) : [];
  if (!left) return [];
  return [{ from: left.from, to: left.to }, tr.newDoc.sliceString(start - 1, start) === "|" ? [] : { from: start, insert: "|" }];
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
