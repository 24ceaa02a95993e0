/** Typing can give a header the outer pipe that it lacked. If a colleague's change has done so too, the header has a cell too many and is no header. */
import type { EditorState, Transaction, TransactionSpec } from "@codemirror/state";

import { parseRow } from "../cells.ts";
import { contentOf, prefixOf, splitRow } from "../row-lines.ts";
import { type EditedCells, placeAt } from "./edited-cells.ts";

/** Returns where the outer pipes are that the user's typing gave to headers, before a colleague's transaction. */
export function typedOuterPipes({ startState }: Transaction, edited: EditedCells): number[] {
  const pipes = edited.cells.flatMap(({ at }) => {
    const place = startState.doc.lineAt(at).text.includes("|") ? placeAt(startState, at) : null;
    if (place?.row !== 0) return [];
    const { from, cells, isOpened, isClosed } = place.line;
    return [isOpened ? [from] : [], isClosed ? [cells.at(-1)!.outer.to] : []].flat();
  });
  return [...new Set(pipes)].filter((from) => edited.owns({ from, to: from + 1 }));
}

/** Takes back the pipe at a position if that mends its header. */
export function removeSparePipe({ doc }: EditorState, at: number): TransactionSpec | null {
  const header = doc.lineAt(at);
  if (header.number === doc.lines || doc.sliceString(at, at + 1) !== "|") return null;
  const columns = splitRow(contentOf(doc.line(header.number + 1).text)).length;
  const [start, offset] = [prefixOf(header.text).length, at - header.from];
  const without = (header.text.slice(start, offset) + header.text.slice(offset + 1)).trim();
  const fits = (row: string): boolean => parseRow(row, 0).cells.length === columns;
  return !fits(contentOf(header.text)) && fits(without) ? { changes: { from: at, to: at + 1 } } : null;
}
