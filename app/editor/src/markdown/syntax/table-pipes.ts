/** In a table, the server takes every pipe after a backslash for text, so code in a cell can hold `\|` as `\\|`. Lezer counts the backslashes. */
import { type LeafBlockParser, type MarkdownConfig, Table } from "@lezer/markdown";

const original = Table.parseBlock![0]!;

/** Returns a view of a line or block for Lezer, with a comma in the place of each pipe that Lezer would misread. */
function masked<Key extends string, Source extends Record<Key, string>>(source: Source, key: Key): Source {
  return source[key].includes("\\\\|") ? Object.create(source, { [key]: { value: source[key].replaceAll("\\\\|", "\\\\,") } }) : source;
}

export const tables: MarkdownConfig = {
  ...Table,
  parseBlock: [
    {
      ...original,
      endLeaf: (cx, line, leaf) => original.endLeaf!(cx, masked(line, "text"), leaf),
      leaf(cx, leaf): LeafBlockParser | null {
        const head = masked(leaf, "content");
        const table = original.leaf!(cx, head);
        if (!table) return null;
        const nextLine = table.nextLine.bind(table);
        table.nextLine = (_cx, line): boolean => nextLine(cx, masked(line, "text"), head);
        return table;
      },
    },
  ],
};
