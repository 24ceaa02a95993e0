/** Conversions between pasted cells and Markdown tables. */
import { inlineCode } from "../../markdown/formatting/fence.ts";

/** Cell text by row and column. */
export type Rows = readonly (readonly string[])[];

const DELIMITER_ROW = /^\|( --- \|)+$/;

/** Returns a Markdown table whose header is the first row. */
export function toMarkdownTable(rows: Rows): string {
  const columns = Math.max(...rows.map((row) => row.length));
  const line = (row: readonly string[]) => `| ${Array.from({ length: columns }, (_, at) => escapeCell((row[at] ?? "").trim())).join(" | ")} |`;
  const [head = [], ...body] = rows;
  return [line(head), `|${" --- |".repeat(columns)}`, ...body.map(line)].join("\n");
}

/** Parses the output of `toMarkdownTable`. Returns null for any other text. */
export function parseMarkdownTable(markdown: string): Rows | null {
  const [head, rule, ...body] = markdown.split("\n");
  const lines = [head!, ...body];
  return DELIMITER_ROW.test(rule ?? "") && lines.every((line) => line.startsWith("| ")) ? lines.map((line) => line.slice(2, -2).split(" | ")) : null;
}

/** Parses tab-separated text copied from a spreadsheet. Returns null for any other text. */
export function parseTabSeparated(plain: string): Rows | null {
  const lines = plain.replace(/\n+$/, "").split("\n");
  const rows = lines.map((line) => line.split("\t"));
  const columns = rows[0]!.length;
  // Leading tabs alone mean indented text, not cells.
  return columns > 1 && rows.every((row) => row.length === columns) && !lines.every((line) => line.startsWith("\t")) ? rows : null;
}

/** Escapes text for a cell, where a line break would end the row and a pipe the cell. */
export function escapeCell(text: string): string {
  return text.replace(/^\s*\n|\n\s*$/g, "").replace(/\s*\n\s*/g, "<br>").replace(/\\[^]|\|/g, (sign) => (sign === "|" ? "\\|" : sign));
}

/** Reduces Markdown to inline content: drops heading, quote and lone list markers, and turns each code line into inline code. */
export function flattenBlocks(markdown: string): string {
  const text = markdown.replace(/^ *(`{3,}).*\n([^]*?)\n *\1$/gm, (_, __, code: string) => code.replace(/^\s*(\S.*)$/gm, (___, line: string) => inlineCode(line)));
  return text.replace(/^(#{1,6}|>) /gm, "").replace(/^(?:[-+*]|\d+[.)]) (.*)$/, "$1");
}
