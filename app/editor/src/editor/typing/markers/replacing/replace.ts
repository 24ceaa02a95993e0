/** Replaces a range of what the user sees, and keeps every pair of hidden markers whole. */
import type { ChangeSpec, EditorState } from "@codemirror/state";

import { markdown } from "../../../../markdown/syntax/language.ts";
import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { repair } from "./repair.ts";
import { escapesIn, type Format, hiddenSpans, MARKERS, markersOf, type Span, skip, spansIn } from "../../../preview/visible/spans.ts";
import { asNew, changesTo, closing, openIn, type Token, textOf, tokenise } from "./tokens.ts";

export interface Edit extends TextRange {
  insert: string;
}

export interface Replacement {
  changes: ChangeSpec;
  /** The end of the inserted text, afterwards. */
  caret: number;
  /** Where the characters of the inserted text are, afterwards. */
  inserted: TextRange[];
  /** The formats of the next typed text, if they are not those at the caret. */
  pending: readonly Format[] | null;
}

/** Returns the lines of a range's two ends, widened to whole spans, with those spans. */
export function surroundings(state: EditorState, { from, to }: TextRange, find = hiddenSpans): TextRange & { spans: Span[] } {
  const [first, last] = [state.doc.lineAt(from), state.doc.lineAt(to)];
  const spans = find(state, first.from, first.to);
  if (last.from > first.from) spans.push(...find(state, last.from, last.to).filter((span) => span.from > first.to));
  return { spans, from: Math.min(first.from, ...spans.map((span) => span.from)), to: Math.max(last.to, ...spans.map((span) => span.to)) };
}

export function tokensIn(state: EditorState, from: number, to: number, spans: readonly Span[]): Token[] {
  return tokenise(state.sliceDoc(from, to), from, spans, (start, end) => state.sliceDoc(start, end), escapesIn(state, from, to));
}

/** What the inserted text is. Typed text is literal too, and takes the formats of the first character that it replaces, or else the pending ones. */
export type Input = "typed" | "literal" | "markdown";

export function replace(state: EditorState, edit: Edit, input: Input, pending: readonly Format[] | null): Replacement {
  const isTyped = input === "typed";
  const region = surroundings(state, edit);
  const [left, right] = survivors(state, edit, region, isTyped);
  const open = openIn(left);
  const inserted = insertedTokens(edit.insert, input !== "markdown" || open.at(-1)?.kind === "InlineCode");
  const isBreak = edit.insert.includes("\n");
  const formats = pending ?? formatsOf(open);
  const middle = format(inserted, open, isBreak ? null : isTyped ? formats : formatsOf(open));
  const tokens = [...left, ...middle, ...right];
  const previous = [...left, ...inserted].findLast(({ kind }) => !kind);
  repair(tokens, () => tokensIn(state, region.from, region.to, region.spans));

  let index = previous ? tokens.indexOf(previous) + 1 : 0;
  const isBehindCaret = (token: Token): boolean =>
    isBreak ? token.closer !== undefined : inserted.includes(token) || (edit.insert === "" && (token.at ?? Infinity) < edit.from);
  while (tokens[index]?.kind && isBehindCaret(tokens[index]!)) index++;
  const before = tokens.slice(0, outsideRun(tokens, index));
  // A space at the end of bold words moves out of the markers, but the next word is still bold.
  const goesOn =
    !isBreak &&
    (isTyped || (edit.insert === "" && (pending !== null || open.every(({ at, text }) => at! + text.length <= (previous?.at ?? -1)))));
  const isPending = goesOn && [...formats].sort().join() !== formatsOf(openIn(before)).sort().join();
  const caret = region.from + textOf(before).length;
  return {
    changes: changesTo(tokens, region),
    caret,
    inserted: rangesOf(tokens, new Set(inserted), region.from),
    pending: isPending ? formats : null,
  };
}

function rangesOf(tokens: readonly Token[], some: ReadonlySet<Token>, offset: number): TextRange[] {
  const ranges: TextRange[] = [];
  let from = offset;
  for (const token of tokens) {
    const [last, to] = [ranges.at(-1), from + token.text.length];
    if (some.has(token) && last?.to === from) last.to = to;
    else if (some.has(token)) ranges.push({ from, to });
    from = to;
  }
  return ranges;
}

/** Markdown may split `***` in another way than the tokens do, so the caret goes to the words' side of it. */
function outsideRun(tokens: readonly Token[], index: number): number {
  const [left, right] = [tokens[index - 1], tokens[index]];
  const isOneRun = left?.kind && right?.kind && left.text[0] === right.text[0] && !left.closer === !right.closer;
  return isOneRun ? outsideRun(tokens, index + (left.closer ? 1 : -1)) : index;
}

/** Returns what stays before and after the new text. A marker in the range stays if some of its words do. */
function survivors(state: EditorState, edit: Edit, region: ReturnType<typeof surroundings>, isTyped: boolean): [Token[], Token[]] {
  const markers = region.spans.flatMap(markersOf);
  const seen = edit.from < edit.to ? { from: skip(markers, edit.from, true), to: skip(markers, edit.to, false) } : edit;
  const spans = region.spans.filter(
    ({ from, start, end, to }) => from < edit.from || to > edit.to || (isTyped && start <= seen.from && seen.to <= end),
  );
  const kept = spans
    .flatMap(markersOf)
    .filter(({ from }) => edit.from <= from && from < edit.to)
    .sort((a, b) => a.from - b.from);
  const inside = kept.flatMap(({ from, to }) => tokensIn(state, from, to, spans));
  const leading = isTyped ? inside.filter(({ at }) => at! < seen.from) : [];
  const end = markers.find(({ from, to }) => from < edit.to && edit.to < to)?.to ?? edit.to;
  return [
    [...tokensIn(state, region.from, edit.from, spans), ...leading],
    [...inside.slice(leading.length), ...tokensIn(state, end, region.to, spans)],
  ];
}

/** Only the first and the last line can meet a marker, so everything between them is one token. */
function insertedTokens(text: string, isLiteral: boolean): Token[] {
  const inLine = (line: string): Token[] => {
    const padded = `a ${line}`;
    const spans = isLiteral ? [] : spansIn(markdown.parse(padded), 0, padded.length);
    return asNew(tokenise(line, 2, spans, (from, to) => padded.slice(from, to)));
  };
  const [first, last] = [text.indexOf("\n"), text.lastIndexOf("\n") + 1];
  return first < 0 ? inLine(text) : [...inLine(text.slice(0, first)), { text: text.slice(first, last) }, ...inLine(text.slice(last))];
}

function formatsOf(open: readonly Token[]): Format[] {
  return open.flatMap(({ kind }) => (kind === "Link" ? [] : [kind!]));
}

/** Surrounds new text with the markers that give it these formats amid the `open` spans. With null it is outside them all. */
function format(inserted: Token[], open: readonly Token[], formats: readonly Format[] | null): Token[] {
  if (inserted.length === 0) return [];
  const isOwn = (kind: Token["kind"]): boolean => inserted.some((token) => token.kind === kind);
  const adds = formats?.some((kind) => !formatsOf(open).includes(kind));
  const ends = open.findIndex(
    ({ kind }) => !formats || isOwn(kind) || (kind !== "Link" && !formats.includes(kind!)) || (kind === "InlineCode" && adds),
  );
  const [stay, interrupted] = ends < 0 ? [open, []] : [open.slice(0, ends), open.slice(ends)];
  const missing = (formats ?? []).filter((kind) => !formatsOf(stay).includes(kind) && !isOwn(kind));
  // Code can hold no other marker, so it is innermost.
  missing.sort((a, b) => Number(a === "InlineCode") - Number(b === "InlineCode"));
  const link = formats && !isOwn("Link") ? asNew(interrupted.filter(({ kind }) => kind === "Link")) : [];
  const added = [...link, ...missing.map((kind) => ({ text: MARKERS[kind], kind, closer: MARKERS[kind] }))];
  return [...closing(interrupted), ...added, ...inserted, ...closing(added), ...asNew(interrupted)];
}
