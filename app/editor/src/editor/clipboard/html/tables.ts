/** Turndown rules for data and layout tables. */
import type TurndownService from "turndown";

import { flattenBlocks, toMarkdownTable } from "../cells.ts";

/** Caches which tables are for layout, because each of their cells may ask. */
const layouts = new WeakMap<Element, boolean>();

export const tableRules: TurndownService.Plugin = (service) => {
  const cellText = new WeakMap<Element, string>();
  service.addRule("cell", {
    filter: ["td", "th"],
    replacement: (text, cell) => {
      cellText.set(cell, text.trim());
      return "";
    },
  });
  service.addRule("table", {
    filter: "table",
    replacement: (caption, node) => {
      const rows = rowsOf(node).map((row) => Array.from(row, (cell) => (cell && cellText.get(cell)) ?? ""));
      return `\n\n${caption.trim()}\n\n${formatTable(rows, node)}\n\n`;
    },
  });
};

/** Markdown tables cannot nest, so an inner table becomes plain lines. */
function formatTable(rows: string[][], node: Element): string {
  if (isLayoutTable(node)) return rows.flat().join("");
  return isInDataTable(node) ? rows.map((row) => row.join(" ")).join("\n") : toMarkdownTable(rows.map((row) => row.map(flattenBlocks)));
}

/** Whether an element is in a table of several cells, where Markdown has no blocks. */
export function isInDataTable(node: Element): boolean {
  let outer = node.parentElement?.closest("table");
  while (outer && isLayoutTable(outer)) outer = outer.parentElement?.closest("table");
  return Boolean(outer);
}

/** Whether the table only wraps a single cell. */
function isLayoutTable(node: Element): boolean {
  if (!layouts.has(node)) layouts.set(node, rowsOf(node).flat().filter(Boolean).length < 2);
  return layouts.get(node)!;
}

/** Returns the cells by row and column, with null where another cell spans the position. */
function rowsOf(node: Element): (Element | null)[][] {
  const lines = Array.from(node.querySelectorAll("tr")).filter((row) => row.closest("table") === node);
  const rows: (Element | null)[][] = lines.map(() => []);
  lines.forEach((line, top) => {
    for (const cell of Array.from(line.children) as HTMLTableCellElement[]) {
      const left = [...rows[top]!, undefined].indexOf(undefined);
      for (const reached of rows.slice(top, top + cell.rowSpan)) {
        for (let column = left; column < left + cell.colSpan; column += 1) reached[column] = null;
      }
      rows[top]![left] = cell;
    }
  });
  return rows;
}
