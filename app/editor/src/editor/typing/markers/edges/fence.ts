/** Reads the blocks whose content lies between two marks: code, diagrams and formulas. */
import type { EditorState, Line } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo, type TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { marginOf } from "../../paragraphs/lines.ts";

/** A closed block, from the start of its first line to the end of its last. */
export interface Fence extends TextRange {
  open: TextRange;
  close: TextRange;
  /** The content. Code without a line between its marks has none. */
  body: TextRange | null;
  /** What a new line needs in order to stay in the block's quotations and list items. */
  margin: string;
  isFormula: boolean;
}

/** Begins a line that would end its formula, because Markdown reads a formula as part of a paragraph. TeX shows nothing for it. */
export const FILLER = "{}";

/** A blank line, an underline, a table's second row or the start of another block. A filler that is content needs one of its own. */
const ENDS_PARAGRAPH = /^(\{\})*(\s*$| {0,3}(>|<[a-z/!?]|```|~~~|\[\^.*\]:|([-+*]|#{1,6}|\d+[.)])(\s|$)|=+\s*$|[-:|*_][-:|*_\s]*$))/i;

/** Whether a line of a formula must begin with the filler. */
export function needsFiller(content: string): boolean {
  return ENDS_PARAGRAPH.test(content);
}

/** Returns the block that a position's line belongs to. Code that is never closed has no edges to keep. */
export function fenceAt(state: EditorState, at: number): Fence | null {
  const line = state.doc.lineAt(at);
  for (let node: SyntaxNode | null = parseUpTo(state, line.to).resolve(line.to, -1); node; node = node.parent) {
    if (node.name === "FencedCode") return codeOf(state, node);
    if (node.name === "Paragraph") return formulaOf(state, node);
  }
  return null;
}

function codeOf(state: EditorState, node: SyntaxNode): Fence | null {
  const [open, close] = [node.firstChild, node.lastChild];
  if (!open || close?.name !== "CodeMark" || close.from === open.from) return null;
  const fence = fenceOf(state, node, open, close);
  const [first, last] = [state.doc.lineAt(open.from), state.doc.lineAt(close.from)];
  if (last.number === first.number + 1) return fence;
  return { ...fence, body: { from: contentStart(fence, state.doc.line(first.number + 1)), to: last.from - 1 } };
}

/** The parser's maths needs balanced braces, which a formula does not have while it is typed. */
function formulaOf(state: EditorState, node: SyntaxNode): Fence | null {
  if (state.sliceDoc(node.from, node.from + 2) !== "$$") return null;
  const text = state.sliceDoc(node.from, node.to).trimEnd();
  if (text.length <= 4 || !text.endsWith("$$") || text.slice(2, -2).replaceAll("\\$", "").includes("$$")) return null;
  const end = node.from + text.length;
  const fence = fenceOf(state, node, { from: node.from, to: node.from + 2 }, { from: end - 2, to: end });
  const { open, close } = fence;
  const [first, last] = [state.doc.lineAt(open.from), state.doc.lineAt(close.from)];
  const opensAlone = state.sliceDoc(open.to, first.to).trim() === "";
  const closesAlone = /^[\s>]*$/.test(state.sliceDoc(last.from, close.from));
  if (opensAlone && closesAlone && last.number === first.number + 1) return fence;
  const inline = open.to + (text.slice(2, -2) === FILLER ? FILLER.length : 0);
  const from = opensAlone ? contentStart(fence, state.doc.line(first.number + 1), close.from) : inline;
  return { ...fence, body: { from, to: closesAlone ? last.from - 1 : close.from } };
}

function fenceOf(state: EditorState, node: SyntaxNode, open: TextRange, close: TextRange): Fence {
  const first = state.doc.lineAt(open.from);
  return {
    from: first.from,
    to: state.doc.lineAt(close.to).to,
    open: { from: open.from, to: open.to },
    close: { from: close.from, to: close.to },
    body: null,
    margin: marginOf(first),
    isFormula: node.name === "Paragraph",
  };
}

/** Returns where a later line's share of the margin ends. An empty line may have less of it. */
export function marginEnd({ margin }: Fence, line: Line): number {
  if (margin === "") return line.from;
  const parts = margin.split(">");
  const pattern = `^(?:[ \\t]*>){0,${parts.length - 1}}[ \\t]{0,${parts.at(-1)!.length}}`;
  return line.from + new RegExp(pattern).exec(line.text)![0].length;
}

/** Returns where the content of one of the body's lines starts. */
export function contentStart(fence: Fence, line: Line, end = fence.body?.to ?? line.to): number {
  if (line.from === fence.from) return fence.body!.from;
  const start = marginEnd(fence, line);
  const text = fence.isFormula ? line.text.slice(start - line.from, end - line.from) : "";
  return text.startsWith(FILLER) && needsFiller(text) ? start + FILLER.length : start;
}

/** Returns the part of the block that a position is in. The head ends with the language, and the tail is the closing mark. */
export function partAt(state: EditorState, fence: Fence, at: number): "before" | "head" | "body" | "tail" {
  if (at <= fence.open.from) return "before";
  const first = state.doc.lineAt(fence.from);
  if (at <= first.to && at < (fence.body?.from ?? Infinity)) return "head";
  return fence.body && at <= fence.body.to ? "body" : "tail";
}

/** Returns the place in the body's content that is nearest to a position. */
export function inContent(state: EditorState, fence: Fence, body: TextRange, at: number): number {
  const inside = Math.max(body.from, Math.min(at, body.to));
  return Math.max(inside, contentStart(fence, state.doc.lineAt(inside)));
}
