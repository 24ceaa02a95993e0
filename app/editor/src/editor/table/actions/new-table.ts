/** The Markdown of new tables and rows. A new cell is two spaces, so that typing between them gives `| words |`. */

export const EMPTY_CELL = "  |";
export const RULE_CELL = " --- |";

export function emptyRow(columns: number): string {
  return `|${EMPTY_CELL.repeat(columns)}`;
}

/** An empty table of three by three, for the block menu. `«»` marks the caret. */
export const NEW_TABLE = [`| «» |${EMPTY_CELL.repeat(2)}`, `|${RULE_CELL.repeat(3)}`, emptyRow(3), emptyRow(3), ""].join("\n");
