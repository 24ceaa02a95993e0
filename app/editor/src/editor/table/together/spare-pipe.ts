/** Typing can give a header the outer pipe that it lacked. If a colleague has done so too, or has typed beyond it, the header has a cell too many and is no header. */
import type { EditorState, Transaction } from "@codemirror/state";

import { parseRow } from "../../../markdown/table/cells.ts";
import { contentOf, prefixOf, splitRow } from "../../../markdown/table/row-lines.ts";
import { type EditedCells, placeAt } from "./edited-cells.ts";

/** Returns where the outer pipes are that the user's typing gave to headers, before a colleague's transaction. */
export function typedOuterPipes({ startState, changes }: Transaction, edited: EditedCells): number[] {
  const pipes = edited.cells.flatMap((at) => {
    const { text, from: start, to: end } = startState.doc.lineAt(at);
    const place = text.includes("|") && changes.touchesRange(start, end) ? placeAt(startState, at) : null;
    if (place?.row !== 0) return [];
    const { from, cells, isOpened, isClosed } = place.line;
    return [isOpened ? [from] : [], isClosed ? [cells.at(-1)!.outer.to] : []].flat();
  });
  return [...new Set(pipes)].filter((from) => edited.owns({ from, to: from + 1 }));
}

/** Returns where the outer pipes are that a key of the user's has just given to rows. */
export function addedOuterPipes({ changes, newDoc, startState }: Transaction): number[] {
  const pipes: number[] = [];
  changes.iterChanges((before, _to, from, _end, inserted) => {
    if (inserted.lines > 1 || !inserted.toString().includes("|") || !placeAt(startState, before)) return;
    const line = newDoc.lineAt(from);
    const ends = [line.from + prefixOf(line.text).length, line.from + line.text.trimEnd().length - 1];
    pipes.push(...ends.filter((at) => from <= at && at < from + inserted.length && newDoc.sliceString(at, at + 1) === "|"));
  });
  return pipes;
}

/** Whether taking back the pipe at a position mends its header. */
export function isSparePipe({ doc }: EditorState, at: number): boolean {
  const header = doc.lineAt(at);
  if (header.number === doc.lines || doc.sliceString(at, at + 1) !== "|") return false;
  const columns = splitRow(contentOf(doc.line(header.number + 1).text)).length;
  const [start, offset] = [prefixOf(header.text).length, at - header.from];
  const without = (header.text.slice(start, offset) + header.text.slice(offset + 1)).trim();
  const fits = (row: string): boolean => parseRow(row, 0).cells.length === columns;
  return !fits(contentOf(header.text)) && fits(without);
}

/**
 * Returns where the pipes are that the user's edits gave to the open starts of body rows, before a colleague's transaction that gives those rows a
 * new first column, with a pipe of its own. Two pipes would shift the row's cells.
 */
export function doubledPipes({ startState, changes }: Transaction, edited: EditedCells): number[] {
  const pipes = new Set<number>();
  changes.iterChanges((at, _to, _fromB, _toB, inserted) => {
    const place = inserted.lines === 1 && /^\|.*\|/.test(inserted.toString()) ? placeAt(startState, at) : null;
    if (!place || place.row === 0 || place.column > 0 || !place.line.isOpened) return;
    const { from } = place.line;
    if (edited.owns({ from, to: from + 1 })) pipes.add(from);
  });
  return [...pipes];
}
