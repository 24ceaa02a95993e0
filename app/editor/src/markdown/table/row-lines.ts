/** Reads table rows line by line. The syntax tree would miss the rows below the blank line that cutting a row leaves. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Line } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

/** The indentation, quote signs and list markers before a line's content. */
const PREFIX = /^(?:[\s>]|(?:[-+*]|\d+[.)])\s)*/;
const VERBATIM_BLOCK = /^(FencedCode|CodeBlock|FrontMatter|DisplayMaths|HTMLBlock)$/;

export function prefixOf(line: string): string {
  return PREFIX.exec(line)![0];
}

export function contentOf(line: string): string {
  return line.slice(prefixOf(line).length).trimEnd();
}

/** Returns the prefix of a line that continues this one in its quote or list item. */
export function marginOf(line: string): string {
  return prefixOf(line).replace(/[^\s>]/g, " ");
}

/** Returns a row's cells, with or without its outer pipes. An escaped pipe is text. */
export function splitRow(row: string): string[] {
  const cells = row.split(/(?<!\\)\|/);
  if (cells.length > 1 && cells.at(-1) === "") cells.pop();
  return cells.slice(row.startsWith("|") ? 1 : 0).map((cell) => cell.trim());
}

export function isDelimiterRow(row: string): boolean {
  return row.includes("|") && row.includes("-") && splitRow(row).every((cell) => /^:?-+:?$/.test(cell));
}

/** Returns the line with this number if it is a table row, or else null. */
export function rowLine(state: EditorState, number: number): Line | null {
  if (number < 1 || number > state.doc.lines) return null;
  const line = state.doc.line(number);
  const content = contentOf(line.text);
  if (!content.includes("|")) return null;
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(line.to, -1); node; node = node.parent) {
    if (node.name === "Table") return line;
    if (VERBATIM_BLOCK.test(node.name)) return null;
  }
  return /^\|.*\|$/.test(content) ? line : null;
}

/** Returns the header and the delimiter row of the table that a row is in, or null if it has lost them. */
export function headOf(state: EditorState, row: Line): { header: Line; delimiter: Line } | null {
  let header = row;
  for (let above; (above = rowLine(state, header.number - 1)); ) header = above;
  const delimiter = rowLine(state, header.number + 1);
  return delimiter && isDelimiterRow(contentOf(delimiter.text)) ? { header, delimiter } : null;
}
