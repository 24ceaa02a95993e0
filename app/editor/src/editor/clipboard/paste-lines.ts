/** Writes the line ends of plain text so that Read shows them. */
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo } from "../../markdown/elements/text-ranges.ts";
import { HARD_BREAK } from "../typing/paragraphs/lines.ts";
import { contentOf, marginOf, prefixOf } from "../../markdown/table/row-lines.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";

/** Returns the text to insert at a position: its lines stay lines, its blank lines part paragraphs, and all stay in their list item or quote. */
export function withLineBreaks(state: EditorState, at: number, text: string): string {
  if (!/^[ \t]|\n/.test(text)) return text;
  const line = state.doc.lineAt(at);
  const blocks = blocksAt(state, at);
  // A cell writes its own breaks, and a selection from before the first cell replaces the table.
  if (blocks.includes("Table") && at > line.from) return text.replace(/^\n+|\n+$/g, "");
  const before = line.text.slice(0, at - line.from);
  // Code and formulas write their own margins.
  if (continuesVerbatim(state, at) && !blocks.includes("InlineCode") && !blocks.includes("URL")) return text;
  // The filters expect no more quote marks than the line has.
  const margin = prefixOf(before).includes(">") ? marginAt(state, at) : marginAt(state, at).replace(/>.*/, "");
  const lines = text.split("\n");
  // A heading has only one line.
  if (blocks.some((name) => name.includes("Heading")) && lines[1]?.trim()) lines.splice(1, 0, "");
  const hasWords = (index: number): boolean => lines[index]!.trim() !== "" || (index === 0 && contentOf(before) !== "");
  const written = lines.map((words, index) => {
    // Indentation would make code of a paragraph.
    const own = (index === 0 ? contentOf(before) !== "" : hasWords(index - 1)) ? words : words.trimStart();
    const start = index === 0 ? "" : margin;
    if (index === lines.length - 1) return start + own;
    const isBroken = hasWords(index) && (hasWords(index + 1) || index + 2 === lines.length);
    return (start + own).trimEnd() + (isBroken ? HARD_BREAK : "");
  });
  return written.join("\n");
}

function blocksAt(state: EditorState, at: number): string[] {
  const names: string[] = [];
  const side = at === state.doc.lineAt(at).from ? 1 : -1;
  for (let node: SyntaxNode | null = parseUpTo(state, at).resolveInner(at, side); node; node = node.parent) names.push(node.name);
  return names;
}

/** Returns what a new line needs in order to stay in the quotes and list items of a position. */
export function marginAt(state: EditorState, at: number): string {
  let node: SyntaxNode | null = parseUpTo(state, at).resolveInner(at, -1);
  // A block's later lines may lack the margin, or be indented further.
  while (node && !/^(Paragraph|Task|FencedCode)$/.test(node.name)) node = node.parent;
  const start = node?.from ?? at;
  const line = state.doc.lineAt(start);
  return marginOf(line.text.slice(0, start - line.from));
}
