/** Finds the markers that the preview keeps hidden: the pairs around formatted words, the backslashes of escapes, and the marks that begin a heading or a quoted line. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

import { isDefined } from "../../../markdown/elements/definitions.ts";
import { isStyled } from "../../../markdown/highlight/long-lines.ts";
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { revealedSelection } from "../../basics/focus.ts";
import { isInShownSource } from "./shown-source.ts";

/** The marker of each kind of formatting, by its syntax node. */
export const MARKERS = { StrongEmphasis: "**", Emphasis: "*", Strikethrough: "~~", InlineCode: "`" } as const;
export type Format = keyof typeof MARKERS;
export type Kind = Format | "Link";

/** Formatted words with their markers. The words are from `start` to `end`. */
export interface Span extends TextRange {
  kind: Kind;
  start: number;
  end: number;
}

export interface Marker extends TextRange {
  kind: Kind | "Heading" | "Quote" | "Escape";
}

/** Returns null for other nodes, and for brackets that are no link or have no words. */
export function spanOf(node: SyntaxNode): Span | null {
  const { name, from, to } = node;
  if (name in MARKERS) return { kind: name as Format, from, to, start: node.firstChild!.to, end: node.lastChild!.from };
  const [open, close] = name === "Link" ? node.getChildren("LinkMark") : [];
  const hasTarget = close && (node.getChild("LinkLabel") || node.getChildren("URL").some((url) => url.from > close.from));
  return open && close && hasTarget && open.to < close.from ? { kind: "Link", from, to, start: open.to, end: close.from } : null;
}

/** Returns the spans that touch a range, outer ones first. */
export function spansIn(tree: Tree, from: number, to: number, read = spanOf): Span[] {
  const found: Span[] = [];
  tree.iterate({
    from,
    to,
    enter: ({ node }) => {
      const span = read(node);
      if (span) found.push(span);
      return hasWords(node);
    },
  });
  return found;
}

/** A picture shows its source whole, but `vec![1]` is no picture. */
function hasWords(node: SyntaxNode): boolean {
  return node.name !== "FencedCode" && !(node.name === "Image" && node.getChildren("LinkMark").length > 2);
}

/** Returns the hidden backslashes of the escapes that touch a range. */
export function escapesIn(state: EditorState, from: number, to: number): Marker[] {
  const found: Marker[] = [];
  if (!state.sliceDoc(Math.max(0, from - 2), to + 1).includes("\\")) return found;
  syntaxTree(state).iterate({
    from,
    to,
    enter: ({ name, from, node }) => {
      if (name === "Escape" && !isInShownSource(state, from)) found.push({ kind: "Escape", from, to: from + 1 });
      return hasWords(node);
    },
  });
  return found;
}

/** Whether a span's markers show: when the caret is in one. */
export function showsMarkers(state: EditorState, span: Span): boolean {
  const { from, start, end, to } = span;
  if (!isStyled(state.doc, from) || isInShownSource(state, from) || (span.kind === "Link" && needsSource(state, span))) return true;
  const { anchor, head } = (revealedSelection(state) ?? state.selection).main;
  return [anchor, head].some((at) => (from < at && at < start) || (end < at && at < to));
}

/** An address over several lines cannot be hidden, the words of `[label][]` are its label, and `grid[0][1]` is no link at all. */
function needsSource({ doc }: EditorState, { end, to }: Span): boolean {
  if (doc.lineAt(end).to < to) return true;
  return doc.sliceString(end, end + 2) === "][" && !isDefined(doc, doc.sliceString(end + 2, to - 1));
}

export function hiddenSpans(state: EditorState, from: number, to: number): Span[] {
  return spansIn(syntaxTree(state), from, to).filter((span) => !showsMarkers(state, span));
}

/** Returns a heading's or quotation's mark with its space. Without the space the mark is still being typed, unless its quotation has more lines. */
export function lineMarkOf(state: EditorState, { name, from, to, parent }: SyntaxNode): Marker | null {
  const isHeading = name === "HeaderMark" && parent?.from === from && parent.name.startsWith("ATX");
  if (!isHeading && name !== "QuoteMark") return null;
  const spaces = (isHeading ? /^[ \t]*/ : /^ ?/).exec(state.sliceDoc(to, to + 80))![0].length;
  const line = state.doc.lineAt(from);
  const isFinished = spaces > 0 || (!isHeading && parent !== null && (parent.from < line.from || parent.to > line.to));
  return isFinished && isStyled(state.doc, from) ? { kind: isHeading ? "Heading" : "Quote", from, to: to + spaces } : null;
}

/** Returns the hidden marks that begin a position's line. */
export function lineMarks(state: EditorState, at: number): Marker[] {
  const line = state.doc.lineAt(at);
  const margin = /^[\s>#*+\d.)-]*/.exec(line.text)![0];
  const found: Marker[] = [];
  if (!/[>#]/.test(margin)) return found;
  syntaxTree(state).iterate({
    from: line.from,
    to: line.from + margin.length,
    enter: ({ node }) => {
      const mark = lineMarkOf(state, node);
      if (mark) found.push(mark);
    },
  });
  return found;
}

/** Returns where the words start if a list item begins at a line's start, or else that start. */
export function afterItemMark(state: EditorState, lineStart: number): number {
  const [all, margin] = /^([\s>]*)(?:[-+*]|\d+[.)]) +(?:\[[ x]\] )?/i.exec(state.doc.lineAt(lineStart).text) ?? [];
  return all && syntaxTree(state).resolveInner(lineStart + margin!.length, 1).name === "ListMark" ? lineStart + all.length : lineStart;
}

export function markersOf({ kind, from, start, end, to }: Span): Marker[] {
  return [
    { kind, from, to: start },
    { kind, from: end, to },
  ];
}

/** Returns the hidden markers of the spans and escapes in a position's line. */
export function inlineMarkers(state: EditorState, at: number): Marker[] {
  const { from, to } = state.doc.lineAt(at);
  return isStyled(state.doc, at) ? [...hiddenSpans(state, from, to).flatMap(markersOf), ...escapesIn(state, from, to)] : [];
}

/** Moves a position over all the markers that directly follow or precede it. */
export function skip(markers: readonly TextRange[], at: number, forward: boolean): number {
  const next = markers.find(({ from, to }) => (forward ? from <= at && at < to : from < at && at <= to));
  return next ? skip(markers, forward ? next.to : next.from, forward) : at;
}

/** Returns a piece of source as it is on the screen, if it has no markers but escapes. */
export function unescaped(source: string): string {
  return source.replace(/\\([!-/:-@[-`{-~])/g, "$1");
}
