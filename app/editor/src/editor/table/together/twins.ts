/**
 * Two people who move the same row or column at the same moment each write it anew. This removes the later of two exact copies. Every editor picks
 * the same one, so the other copy stays even if both editors remove it.
 */
import type { EditorState, TransactionSpec } from "@codemirror/state";

import { caretCell } from "../caret.ts";
import type { TextRange } from "../../../markdown/table/cells.ts";
import { rowNumbers } from "../actions/columns.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";

const numbers = (length: number): number[] => Array.from({ length }, (_, at) => at);

function cellsOf(grid: Grid): string[][] {
  return numbers(grid.height).map((row) => grid.row(row).cells.map((cell) => grid.text(cell)));
}

function placesOf(keys: string[]): Map<string, number[]> {
  const places = new Map<string, number[]>(keys.map((key) => [key, []]));
  for (const [at, key] of keys.entries()) places.get(key)!.push(at);
  return places;
}

/** Maps each later copy to the earlier one, for what was there once and is now there twice. */
function twinsIn(before: string[], after: string[], isMoved: (index: number) => boolean): Map<number, number> {
  const was = placesOf(before);
  const pairs = [...placesOf(after)].filter(([key, found]) => found.length === 2 && was.get(key)?.length === 1 && isMoved(found[0]!));
  return new Map(pairs.map(([, [first, second]]) => [second!, first!]));
}

/** `before` and `after` are the table around a colleague's change. `written` is what the user's own move has written, unseen by the colleague. */
export function removeTwins(state: EditorState, before: Grid, after: Grid, written: string): TransactionSpec | null {
  const [old, now] = [cellsOf(before), cellsOf(after)];
  const isWritten = (texts: string[]): boolean => texts.join("") !== "" && texts.every((text) => written.includes(text));
  const column = (at: number): string[] => now.map((cells) => cells[at] ?? "");
  const isWhole = ([second, first]: [number, number]): boolean => column(second).join("|") === column(first).join("|");
  const columns = new Map([...twinsIn(old[0]!, now[0]!, (at) => isWritten([now[0]![at]!]))].filter(isWhole));
  const keys = (rows: string[][]): string[] => rows.map((cells) => cells.join("|"));
  const rows = columns.size > 0 ? new Map<number, number>() : twinsIn(keys(old), keys(now), (at) => at > 0 && isWritten(now[at]!));
  if (columns.size + rows.size === 0) return null;
  const changes = state.changes([
    [...rows.keys()].map((row) => ({ from: after.line(row).from - 1, to: after.line(row).to })),
    [...columns.keys()].map((at) => columnRanges(after, at)),
  ]);
  const { head } = state.selection.main;
  const caret = after.from <= head && head <= after.to && after.rowAt(head) !== RULE ? caretCell(state, after) : null;
  const from = caret && after.row(caret.row).cells[caret.column];
  const to = caret && after.row(rows.get(caret.row) ?? caret.row).cells[columns.get(caret.column) ?? caret.column];
  return from && to
    ? { changes, selection: { anchor: changes.mapPos(Math.min(to.outer.to, to.from + head - from.from), -1) } }
    : { changes };
}

/** Nothing is written in their place, because two editors would write it twice. */
function columnRanges(grid: Grid, column: number): TextRange[] {
  return rowNumbers(grid).flatMap((number) => {
    const row = grid.row(number);
    const outer = row.cells[column]?.outer;
    return outer ? { from: outer.from, to: Math.min(outer.to + 1, row.to) } : [];
  });
}
