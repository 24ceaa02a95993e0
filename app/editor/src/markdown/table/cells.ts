/** Splits a line of a table into its cells, as the Markdown parser does. */

export interface TextRange {
  from: number;
  to: number;
}

export interface Change extends TextRange {
  insert: string;
}

/** A cell's content, without surrounding spaces. */
export interface Cell extends TextRange {
  /** The full range between its pipes. */
  outer: TextRange;
}

/** A line of a table, without the margin of its quote or list. */
export interface Row extends TextRange {
  /** At least one. A row may have fewer or more cells than the header. */
  cells: Cell[];
  /** Whether a pipe stands before the first cell. */
  isOpened: boolean;
  /** Whether a pipe stands after the last cell. */
  isClosed: boolean;
}

export type Align = "" | "left" | "centre" | "right";

/** Reads the row that begins at `from`. */
export function parseRow(text: string, from: number): Row {
  const isOpened = text.startsWith("|");
  const cells: Cell[] = [];
  let start = isOpened ? 1 : 0;
  for (const { index } of text.matchAll(/(?<!\\)\|/g)) {
    if (index < start) continue;
    cells.push(parseCell(text.slice(start, index), from + start));
    start = index + 1;
  }
  const isClosed = cells.length > 0 && !/[^ \t]/.test(text.slice(start));
  if (!isClosed) cells.push(parseCell(text.slice(start), from + start));
  return { from, to: from + text.length, cells, isOpened, isClosed };
}

export function parseCell(text: string, from: number): Cell {
  const outer = { from, to: from + text.length };
  const start = text.search(/[^ \t]/);
  // An empty cell is typed in after its first space.
  if (start < 0) return { from: Math.min(from + 1, outer.to), to: Math.min(from + 1, outer.to), outer };
  return { from: from + start, to: from + text.search(/[^ \t][ \t]*$/) + 1, outer };
}

/** Returns the cell at a position. Positions beyond the outer pipes belong to the nearest cell. */
export function columnAt({ cells }: Row, at: number): number {
  const column = cells.findIndex(({ outer }) => at <= outer.to);
  return column < 0 ? cells.length - 1 : column;
}

/** The alignment that a cell of the delimiter row, such as `--:`, gives. */
export function alignOf(rule: string): Align {
  if (rule.endsWith(":")) return rule.startsWith(":") ? "centre" : "right";
  return rule.startsWith(":") ? "left" : "";
}

/** Returns the signs in a cell that are written with several characters: `\|` and `<br>`. */
export function signsIn(text: string, from: number): TextRange[] {
  const signs = [...text.matchAll(/\\(?!\\\|).|<br\s*\/?>/gi)].filter(([sign]) => sign === "\\|" || sign.startsWith("<"));
  return signs.map(({ 0: sign, index }) => ({ from: from + index, to: from + index + sign.length }));
}

export function clamp(at: number, { from, to }: TextRange): number {
  return Math.max(from, Math.min(to, at));
}
