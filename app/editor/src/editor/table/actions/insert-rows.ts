/** Pasted or dropped table rows become rows of their own, wherever in a row they land. */
import type { ChangeSpec, EditorState, Line } from "@codemirror/state";

import type { TextRange } from "../../../markdown/table/cells.ts";
import { contentOf, headOf, isDelimiterRow, marginOf, prefixOf, rowLine, splitRow } from "../../../markdown/table/row-lines.ts";

export interface RowInsertion {
  changes: ChangeSpec[];
  /** The replaced range. The rows end `after` characters before the end of its replacement. */
  at: TextRange & { after: number };
}

type Head = ReturnType<typeof headOf>;

/** Returns the edits that put `text` at `range`, or null unless it is rows and the range is in a table. */
export function insertRows(state: EditorState, range: TextRange, text: string): RowInsertion | null {
  const line = state.doc.lineAt(range.from);
  if (contentOf(line.text) === "") return range.to <= line.to ? fillGap(state, line, text) : null;
  const last = state.doc.lineAt(range.to > line.to ? range.to - 1 : range.to);
  for (let number = line.number; number <= last.number; number++) if (!rowLine(state, number)) return null;
  const head = headOf(state, line);
  const pasted = parseRows(text, head?.header ?? line);
  if (!pasted) return null;

  const [start, margin] = [line.from + prefixOf(line.text).length, marginOf(last.text)];
  const isInHead = head !== null && line.number <= head.delimiter.number;
  const replaces = selectsRows(state, range) || (!isInHead && line.number === last.number && /^\|[ |]*$/.test(contentOf(line.text)));
  if (replaces && isInHead) return replace(start, Math.max(last.to, head.delimiter.to), withDelimiter(pasted, head, line).join(`\n${margin}`));
  const rows = bodyRows(pasted, head);
  const joined = rows.join(`\n${margin}`);
  // Up to the first cell's text, the caret is before the row. The preview hides the pipe, so it may not get any further left.
  const isBefore = range.from === range.to && /^\|? *$/.test(state.sliceDoc(start, Math.max(start, range.from)));
  const below = isInHead ? head.delimiter : last;
  let insertion: RowInsertion;
  if (replaces) insertion = replace(start, last.to, joined);
  else if (isBefore && !isInHead) insertion = replace(start, start, joined, `\n${margin}`);
  else insertion = replace(below.to, below.to, `\n${margin}${joined}`);
  return { ...insertion, changes: [...widen(head, rows), ...insertion.changes] };
}

/** Whether a range covers its lines from their first to their last character, or several cells from the first to the last. */
export function selectsRows({ doc }: EditorState, { from, to }: TextRange): boolean {
  const [first, last] = [doc.lineAt(from), doc.lineAt(to)];
  const [before, after] = [first.text.slice(prefixOf(first.text).length, from - first.from), last.text.slice(to - last.from)];
  if (/^\| *$/.test(before) && /^ *\|\s*$/.test(after) && splitRow(doc.sliceString(from, to)).length > 1) return true;
  return from < to && from <= first.from + prefixOf(first.text).length && (to === last.from || to >= last.from + last.text.trimEnd().length);
}

function replace(from: number, to: number, rows: string, rest = ""): RowInsertion {
  return { changes: [{ from, to, insert: rows + rest }], at: { from, to, after: rest.length } };
}

/** Returns the lines of a text without their prefixes, or null unless they are rows. `like` is a row of the table that they go to. */
function parseRows(text: string, like: Line): string[] | null {
  const rows = text.split("\n").map(contentOf).filter((row) => row !== "");
  const model = contentOf(like.text);
  const fits = (row: string): boolean => splitRow(row).length === splitRow(model).length;
  const isRow = (row: string): boolean => {
    // Alone and without words, `||` is the sign for "or".
    if (row === "|" || (rows.length === 1 && /^[| ]+$/.test(row) && row.includes("||"))) return false;
    // Without outer pipes, `a | b` is a cell's text unless the table is written that way.
    if (!row.startsWith("|")) return splitRow(row).length > 1 && (isDelimiterRow(rows[1] ?? "") || (!model.startsWith("|") && fits(row)));
    // So is `|x|`.
    return (fits(row) && (row.endsWith("|") || !model.endsWith("|"))) || (row.endsWith("|") && (text.includes("\n") || (splitRow(row).length > 1 && /^\| .* \|$/.test(row))));
  };
  return rows.length > 0 && rows.every(isRow) ? rows : null;
}

/** A table has one delimiter row and one header. Another header becomes a row, so that its words stay. */
function bodyRows(rows: string[], head: Head): string[] {
  if (!head || rows.length < 2) return rows;
  // A row whose cells each hold a lone dash is far more often data than a delimiter.
  const isRule = (row: string): boolean => isDelimiterRow(row) && /--|:/.test(row);
  if (!isRule(rows[1]!)) return isRule(rows[0]!) ? rows.slice(1) : rows;
  const isSameHeader = splitRow(rows[0]!).join("|") === splitRow(contentOf(head.header.text)).join("|");
  return isSameHeader && rows.length > 2 ? rows.slice(2) : [rows[0]!, ...rows.slice(2)];
}

/** Returns what replaces the header or the delimiter row, beginning at `first`, so that the table still has a delimiter row that fits. */
function withDelimiter(rows: string[], { header, delimiter }: NonNullable<Head>, first: Line): string[] {
  const at = first.number === header.number ? 1 : 0;
  if (isDelimiterRow(rows[at] ?? "")) return rows;
  const [old, columns] = [contentOf(delimiter.text), splitRow(at === 1 ? rows[0]! : contentOf(header.text)).length];
  return [...rows.slice(0, at), splitRow(old).length === columns ? old : `|${" --- |".repeat(columns)}`, ...rows.slice(at)];
}

/** Adds columns to the header, because cells beyond it are not shown. */
function widen(head: Head, rows: readonly string[]): ChangeSpec[] {
  if (!head) return [];
  const missing = Math.max(...rows.map((row) => splitRow(row).length)) - splitRow(contentOf(head.header.text)).length;
  const extend = ({ text, from }: Line, cell: string): ChangeSpec => {
    const end = text.trimEnd();
    return { from: from + end.length, insert: (end.endsWith("|") ? "" : " |") + cell.repeat(missing) };
  };
  return missing > 0 ? [extend(head.header, "     |"), extend(head.delimiter, " --- |")] : [];
}

/** On the empty line below a row of a table in a quote or a list, rows get the table's margin. Elsewhere they need no help. */
function fillGap(state: EditorState, line: Line, text: string): RowInsertion | null {
  const above = rowLine(state, line.number - 1);
  const rows = above && parseRows(text, above);
  if (!above || !rows) return null;
  const margin = marginOf(above.text);
  if (margin === "" && prefixOf(text).trim() === "") return null;
  return replace(line.from, line.to, margin + rows.join(`\n${margin}`), text.endsWith("\n") ? `\n${line.text}` : "");
}

/** Returns rows that are pasted outside a table as a table whose header is the first row, or null for other text. Directly below a table they continue it. */
export function rowsAsTable(state: EditorState, text: string): string | null {
  const rows = text.trim().split("\n").map((line) => line.replace(/^[\s>]*/, "").trimEnd());
  if (!rows.every((row) => /^\| .* \|$/.test(row) || (rows.length > 1 && /^\|.+\|$/.test(row))) || rows.some(isDelimiterRow)) return null;
  const line = state.doc.lineAt(state.selection.main.from);
  if (contentOf(line.text) === "" && rowLine(state, line.number - 1)) return rows.join("\n");
  const widths = rows.map((row) => splitRow(row).length);
  const width = widths.reduce((most, columns) => Math.max(most, columns));
  if (width === 1 && rows.length === 1) return null;
  return [rows[0] + "     |".repeat(width - widths[0]!), `|${" --- |".repeat(width)}`, ...rows.slice(1)].join("\n");
}

/** Returns the blank lines that keep a table which is pasted at a range apart from the lines above and below. */
export function gapsAroundRows(state: EditorState, { from, to }: TextRange, text: string): { before: string; after: string } {
  const [first, last] = [state.doc.lineAt(from), state.doc.lineAt(to)];
  const hasWords = (number: number): boolean => number >= 1 && number <= state.doc.lines && contentOf(state.doc.line(number).text) !== "";
  const lines = text.split("\n").map(contentOf);
  const margin = marginOf(first.text);
  const isHeaded = lines.some(isDelimiterRow);
  const joinsAbove = /^[\s>]*$/.test(first.text) && isDelimiterRow(lines[1] ?? "") && hasWords(first.number - 1);
  // Rows without a header may fill a gap in their table.
  const fillsGap = !isHeaded && rowLine(state, last.number + 1) !== null && !isDelimiterRow(contentOf(rowLine(state, last.number + 2)?.text ?? ""));
  const joinsBelow = lines.at(-1)!.startsWith("|") && to === last.to && hasWords(last.number + 1) && !fillsGap;
  return { before: joinsAbove ? `\n${margin}` : "", after: joinsBelow ? `\n${margin.trimEnd()}` : "" };
}
