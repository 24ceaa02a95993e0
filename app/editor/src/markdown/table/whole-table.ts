/** Finds a whole table in suggested text. */
import { contentOf, isDelimiterRow, splitRow } from "./row-lines.ts";

export interface TableInText {
  before: string;
  /** The header first. */
  rows: string[][];
  after: string;
}

export function firstTableIn(text: string): TableInText | null {
  const lines = text.split("\n");
  const rows = lines.map(contentOf);
  const start = rows.findIndex(
    (row, at) => row !== "" && isDelimiterRow(rows[at + 1] ?? "") && splitRow(row).length === splitRow(rows[at + 1]!).length,
  );
  if (start < 0) return null;
  const end = [...rows, ""].indexOf("", start);
  return {
    before: lines.slice(0, start).join("\n").trimEnd(),
    rows: [rows[start]!, ...rows.slice(start + 2, end)].map(splitRow),
    after: lines.slice(end).join("\n").trimStart(),
  };
}
