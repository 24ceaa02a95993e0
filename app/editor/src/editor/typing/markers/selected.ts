/** What a selection means when it begins or ends among hidden markers. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";

import { type TextRange, textRangesIn } from "../../../markdown/elements/text-ranges.ts";
import { surroundings } from "./replacing/replace.ts";
import { escapesIn, lineMarks, markersOf, type Span, skip } from "../../preview/visible/spans.ts";

/** The range without the markers and spaces at its edges, and the spans that each edge is in. */
function edges(state: EditorState, range: TextRange): TextRange & { first: Span[]; last: Span[] } {
  const { spans } = surroundings(state, range);
  const markers = spans.flatMap(markersOf);
  let [from, to] = [skip(markers, range.from, true), skip(markers, range.to, false)];
  while (from < to && /\s/.test(state.sliceDoc(from, from + 1))) from = skip(markers, from + 1, true);
  while (from < to && /\s/.test(state.sliceDoc(to - 1, to))) to = skip(markers, to - 1, false);
  return {
    from,
    to,
    first: spans.filter(({ start, end }) => start <= from && from < end),
    last: spans.filter(({ start, end }) => start < to && to <= end),
  };
}

/** Returns the selection as Markdown in which every pair is whole. A part of one span, and code by itself, is copied as plain text. */
export function copiedText(state: EditorState): string {
  const { main } = state.selection;
  const heading =
    main.to > state.doc.lineAt(main.from).to
      ? lineMarks(state, main.from).find(({ kind, to }) => kind === "Heading" && to === main.from)
      : undefined;
  // A backslash goes with its sign.
  const outside = (at: number): number => escapesIn(state, at, at).find(({ to }) => to === at)?.from ?? at;
  const range = { from: heading?.from ?? outside(main.from), to: outside(main.to) };
  const { from, to, first, last } = edges(state, range);
  const markers = surroundings(state, range).spans.flatMap(markersOf);
  const spaces = (start: number, end: number): string =>
    state
      .sliceDoc(start, end)
      .replace(/./gs, (sign, index: number) =>
        markers.some((marker) => marker.from <= start + index && start + index < marker.to) ? "" : sign,
      );
  if (from >= to) return spaces(range.from, range.to);
  const isWhole = (span: Span): boolean =>
    span.kind !== "InlineCode" && skip(markers, span.start, true) === from && skip(markers, span.end, false) === to;
  const hasSpaceOutside = (span: Span): boolean =>
    (range.from < span.from && spaces(range.from, span.from) !== "") || (span.to < range.to && spaces(span.to, range.to) !== "");
  const isNeeded = (span: Span): boolean =>
    !first.includes(span) ||
    !last.includes(span) ||
    isWhole(span) ||
    hasSpaceOutside(span) ||
    (range.from <= span.from && span.to <= range.to);
  const open = first.filter(isNeeded).map((span) => state.sliceDoc(span.from, span.start));
  const close = last.filter(isNeeded).map((span) => state.sliceDoc(span.end, span.to));
  return [spaces(range.from, from), ...open, state.sliceDoc(from, to), ...close.reverse(), spaces(to, range.to)].join("");
}

/** Returns the words that a comment or suggestion on the selection is about: no list marker, no heading's mark, and no needless half of a pair. */
export function selectedWords(state: EditorState): TextRange {
  const { main } = state.selection;
  const inLine = (at: number): TextRange[] => {
    const line = state.doc.lineAt(at);
    return textRangesIn(state, syntaxTree(state), { from: Math.max(main.from, line.from), to: Math.min(main.to, line.to) });
  };
  // Lines without such words, as in code, are taken as selected.
  const end = main.to - Number(state.doc.lineAt(main.to).from === main.to);
  const range = { from: inLine(main.from)[0]?.from ?? main.from, to: inLine(end).at(-1)?.to ?? main.to };
  if (range.from >= range.to || inLine(main.from).length === 0) return main;
  const { from, to, first, last } = edges(state, range);
  const markers = [...first, ...last].flatMap(markersOf);
  const opened = first.find((span) => !last.includes(span) && skip(markers, span.from, true) === from);
  const closed = last.find((span) => !first.includes(span) && skip(markers, span.to, false) === to);
  return from < to ? { from: opened?.from ?? from, to: closed?.to ?? to } : main;
}
