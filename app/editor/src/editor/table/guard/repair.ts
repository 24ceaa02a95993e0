/** What an edit needs in addition, so that its cell stays one cell and the text beside a table stays out of the table. */
import type { ChangeSet, EditorState, Line, Text } from "@codemirror/state";

import { drawnGridAt } from "../caret.ts";
import { type Change, columnAt, type TextRange } from "../../../markdown/table/cells.ts";
import type { Grid } from "../../../markdown/table/grid.ts";

/** An edit, with the text that it gives. Repairs are positions in that text. */
export interface Edit {
  changes: ChangeSet;
  doc: Text;
  /** Whether the inserted text, and a backslash before the edit, are to be read as they stand. */
  isLiteral: boolean;
}

export const BLANK_LINE = /^[\s>]*$/;

const insertion = (at: number, insert: string): Change => ({ from: at, to: at, insert });

/** Escapes the pipes and line breaks in the cell around a changed range. In literal text, a backslash does not escape a pipe. */
export function repairCell(grid: Grid, range: TextRange, { changes, doc, isLiteral }: Edit): Change[] {
  const row = grid.row(Math.max(0, grid.rowAt(range.from)));
  const column = columnAt(row, range.from);
  const { outer } = row.cells[column]!;
  if (range.from < outer.from || range.to > outer.to) return [];
  const [from, to] = [changes.mapPos(outer.from, -1), changes.mapPos(outer.to, 1)];
  const text = doc.sliceString(from, to);
  const repairs: Change[] = [];
  // Without its outer pipe an empty cell vanishes, and a first cell such as `- 1` begins a list.
  if (column === 0 && !row.isOpened && !/^\p{L}/u.test(text)) repairs.push(insertion(from, "| "));
  // A space keeps a typed backslash from escaping the `\|` or `<br>` after it. A literal backslash gets its own escape later, and needs none in code.
  const [start, end] = [changes.mapPos(range.from, -1) - from, changes.mapPos(range.to, 1) - from];
  const isEscaping = /^(\\\||<br)/i.test(text.slice(end)) && /(?<!\\)(\\\\)*\\$/.test(text.slice(0, end));
  if (isEscaping && !isLiteral) repairs.push(insertion(from + end, " "));
  for (const { 0: sign, index } of text.matchAll(/\\*\||\n/g)) {
    const [at, backslashes] = [index + sign.length - 1, sign.length - 1];
    const isNew = start <= at && at < end;
    if (sign === "\n") repairs.push({ from: from + at, to: from + at + 1, insert: "<br>" });
    else if (isNew ? isLiteral || backslashes % 2 === 0 : backslashes === 0) repairs.push(insertion(from + at, "\\"));
  }
  const hasPipeAfter = row.isClosed || column < row.cells.length - 1;
  if (hasPipeAfter && text.endsWith("\\")) repairs.push(insertion(to, " "));
  if (!hasPipeAfter && text.trim() === "") repairs.push(insertion(to, " |"));
  return repairs;
}

/** Returns the tables that an empty line touches. Text in that line would join them. */
export function tablesAround(state: EditorState, line: Line): { above: Grid | null; below: Grid | null } {
  const gridFrom = (at: number): Grid | null =>
    BLANK_LINE.test(line.text) && at >= 0 && at <= state.doc.length ? drawnGridAt(state, at) : null;
  return { above: gridFrom(line.from - 1), below: gridFrom(line.to + 1) };
}

/** Returns the empty lines that text needs around it, if it is written into an empty line that touches a table. */
export function roomAround(state: EditorState, line: Line): { before: string; after: string } {
  const { above, below } = tablesAround(state, line);
  const isFollowed = line.number < state.doc.lines && !BLANK_LINE.test(state.doc.line(line.number + 1).text);
  const blank = line.text.trimEnd();
  return { before: above ? `${blank}\n` : "", after: below || (above && isFollowed) ? `\n${blank}` : "" };
}

/** Keeps an empty line between a table and the text that a change puts beside it. */
export function repairGaps(state: EditorState, range: TextRange, { changes, doc }: Edit): Change[] {
  const [first, last] = [state.doc.lineAt(range.from), state.doc.lineAt(range.to)];
  const [start, end] = [doc.lineAt(changes.mapPos(first.from, -1)), doc.lineAt(changes.mapPos(last.to, 1))];
  // A pipe begins another row.
  if (/^[\s>]*\|/.test(start.text)) return [];
  const before = BLANK_LINE.test(start.text) ? "" : roomAround(state, first).before;
  const after = BLANK_LINE.test(end.text) ? "" : roomAround(state, last).after;
  return [insertion(start.from, before), insertion(end.to, after)].filter(({ insert }) => insert !== "");
}
