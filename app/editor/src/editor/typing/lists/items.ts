/** List items in the source, and the edits that re-indent or renumber them. */
import { countColumn, type ChangeSpec, type EditorState, type Line } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

import { parseUpTo } from "../../../markdown/elements/text-ranges.ts";

/** How far past an edit a list is parsed, in UTF-16 units. */
const LOOKAHEAD = 50_000;

export interface ListItem {
  node: SyntaxNode;
  /** The bullet, or the number with its `.` or `)`. */
  marker: string;
  /** The marker's offset in the text. */
  at: number;
  /** The marker's column. */
  column: number;
  /** The column where its content starts. */
  content: number;
}

/** Returns the marker for an item's index. */
export type Markers = (index: number) => string;

/** Returns the syntax tree, parsed far enough to include the rest of the list. */
export function parseList(state: EditorState, at: number): Tree {
  return parseUpTo(state, at + LOOKAHEAD);
}

/** Returns a list's direct items. */
export function itemsOf(state: EditorState, list: SyntaxNode): ListItem[] {
  return list.getChildren("ListItem").map((node) => {
    const { from, to } = node.getChild("ListMark")!;
    const line = state.doc.lineAt(from);
    // Five or more spaces start code, and then only the first belongs to the marker.
    const gap = /^(?: {1,4}|\t)(?=\S)/.exec(line.text.slice(to - line.from))?.[0].length;
    const content = gap ? columnAt(line, to + gap) : columnAt(line, to) + 1;
    return { node, marker: state.sliceDoc(from, to), at: from, column: columnAt(line, from), content };
  });
}

/** Returns markers in this list's style, starting at `first`. A list that repeats one number keeps doing so. */
export function markersLike(items: readonly ListItem[], first = parseInt(items[0]!.marker)): Markers {
  const { marker } = items[0]!;
  if (!/^\d/.test(marker)) return () => marker;
  const step = items.length > 1 && items.every((item) => item.marker === marker) ? 0 : 1;
  return (index) => `${first + index * step}${marker.at(-1)}`;
}

export function withMarker(item: ListItem, marker: string, column = item.column): ListItem {
  return { ...item, marker, column, content: item.content + column - item.column + marker.length - item.marker.length };
}

/** Returns the edits that change an item's marker and column. Its other lines shift too, so that they stay in the item. */
export function rewriteItem(state: EditorState, item: ListItem, marker: string, column = item.column): ChangeSpec[] {
  const first = state.doc.lineAt(item.at);
  const edits = column === item.column ? [] : [shiftLine(first, quoteDepth(item.node), column - item.column)];
  if (marker !== item.marker) edits.push({ from: item.at, to: item.at + item.marker.length, insert: marker });
  const by = withMarker(item, marker, column).content - item.content;
  if (by === 0) return edits;
  for (let number = first.number + 1; number <= state.doc.lineAt(item.node.to).number; number++) {
    edits.push(shiftLine(state.doc.line(number), quoteDepth(item.node), by));
  }
  return edits;
}

/** Whether only whitespace and quote marks precede the item's marker. */
export function beginsLine(state: EditorState, { at }: ListItem): boolean {
  return /^[\s>]*$/.test(state.sliceDoc(state.doc.lineAt(at).from, at));
}

/** Changes a line's indentation after its quote marks by `by` columns. */
function shiftLine(line: Line, quotes: number, by: number): ChangeSpec {
  const [all, signs] = new RegExp(`^((?:[ \\t]*> ?){0,${quotes}})[ \\t]*`).exec(line.text)!;
  if (all.length === line.length) return [];
  const [from, to] = [line.from + signs!.length, line.from + all.length];
  const width = Math.max(0, columnAt(line, to) - columnAt(line, from) + by);
  const kept = all.includes("\t") ? 0 : Math.min(width, to - from);
  return { from: from + kept, to, insert: " ".repeat(width - kept) };
}

function quoteDepth(node: SyntaxNode | null): number {
  return node ? Number(node.name === "Blockquote") + quoteDepth(node.parent) : 0;
}

function columnAt(line: Line, at: number): number {
  return countColumn(line.text, 4, at - line.from);
}
