/** Reads the lines around the caret for the keys that start, break and join paragraphs. */
import type { EditorState, Line } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo, textBlockAt } from "../../../markdown/elements/text-ranges.ts";
import { inlineMarkers, skip } from "../../preview/visible/spans.ts";

/** How far back an unfinished formula is looked for, in UTF-16 units. */
const MAX_UNFINISHED = 5_000;

/** The end of a line that Shift Enter has broken. A backslash would show in Read until more words follow it. */
export const HARD_BREAK = "  ";

/** Whether a text has nothing but indentation and quote marks. */
export function isBlank(text: string): boolean {
  return !/[^\s>]/.test(text);
}

/** Returns the line above (-1) or below (1), if there is one. */
export function neighbour({ doc }: EditorState, { number }: Line, side: 1 | -1): Line | null {
  return number + side >= 1 && number + side <= doc.lines ? doc.line(number + side) : null;
}

/** Returns where a line's indentation and quote marks end. */
export function afterMargin({ from, text }: Line): number {
  return from + /^[\s>]*/.exec(text)![0].length;
}

/** Returns what a later line needs in order to stay in this line's quotations and list items. */
export function marginOf({ text }: Pick<Line, "text">): string {
  return /^(?:[\s>]|(?:[-+*]|\d{1,9}[.)]) )*/.exec(text)![0].replace(/[^\s>]/g, " ");
}

/** Returns the paragraph or heading that a line's words are in. */
export function blockOf(state: EditorState, line: Line | null): SyntaxNode | null {
  if (!line || isBlank(line.text)) return null;
  const block = textBlockAt(parseUpTo(state, line.to), line.from + line.text.trimEnd().length - 1);
  return block?.name === "TableCell" ? null : block;
}

/** A task's words are a paragraph too. */
export function isParagraph(block: SyntaxNode | null): block is SyntaxNode {
  return block?.name === "Paragraph" || block?.name === "Task";
}

/** Whether no words can be seen between a position and its line's start (-1) or end (1). */
export function isAtEdge(state: EditorState, at: number, side: 1 | -1): boolean {
  const line = state.doc.lineAt(at);
  const outside = skip(inlineMarkers(state, at), at, side > 0);
  return side > 0 ? state.sliceDoc(outside, line.to).trim() === "" : outside <= afterMargin(line);
}

/** Whether a paragraph, up to a position, is a formula without its end, which a blank line would cut in two. */
export function isUnfinished(state: EditorState, block: SyntaxNode, at: number): boolean {
  const text = state.sliceDoc(Math.max(block.from, at - MAX_UNFINISHED), at).replace(/\\.|`[^`\n]*`/g, "x");
  return text.startsWith("$$\n") && text.split("$$").length % 2 === 0;
}
