/** Turns typed changes into suggested edits. Each includes the text that it replaces, so that it is readable and can be located and compared later. */
import type { ChangeSet, Text } from "@codemirror/state";

import { changesOf, hunksOf } from "./hunks.ts";

/** One edit, with offsets in the shared text. */
export interface Edit {
  readonly from: number;
  readonly to: number;
  /** Empty only in an empty document. */
  readonly original: string;
  readonly replacement: string;
}

/** Changes on one line that are closer than this, in UTF-16 units, merge into one edit. */
export const MERGE_DISTANCE = 16;

/** The words of a longer format stay out of its edits, so that a suggestion stays small. In UTF-16 units. */
const MAX_PAIR_DISTANCE = 2_000;

/** A change in the text before (A) and after (B). */
interface Span {
  fromA: number;
  toA: number;
  fromB: number;
  toB: number;
}

/** Returns the edits from `base` to `view`: sorted, disjoint and on character boundaries. */
export function editsOf(base: Text, changes: ChangeSet, view: Text = changes.apply(base)): Edit[] {
  return classifySpans(base, changes, view).effective.map(({ fromA, toA, fromB, toB }) => ({
    from: fromA,
    to: toA,
    original: base.sliceString(fromA, toA),
    replacement: view.sliceString(fromB, toB),
  }));
}

/** Drops no-op changes such as a deleted and retyped word, which would restore the word if someone else deleted it. */
export function withoutNoOps(base: Text, changes: ChangeSet, view: Text): ChangeSet {
  const { noOps } = classifySpans(base, changes, view);
  if (noOps.length === 0) return changes;
  const effective = hunksOf(changes).filter(({ from, to }) => !noOps.some(({ fromA, toA }) => fromA <= from && to <= toA));
  return changesOf(effective, base.length);
}

/** Groups changes into spans, separating real edits from no-ops. */
function classifySpans(base: Text, changes: ChangeSet, view: Text): { effective: Span[]; noOps: Span[] } {
  const noOps: Span[] = [];
  const isEffective = (span: Span) => {
    const same = isSame(base, view, span);
    if (same) noOps.push(span);
    return !same;
  };
  const joined: Span[] = [];
  for (const span of spansOf(base, changes, view).filter(isEffective)) {
    const wide = span.fromA === span.toA ? widenInsertion(base, span) : span;
    const last = joined.at(-1);
    if (last && last.toA >= wide.fromA) join(last, wide);
    else joined.push(wide);
  }
  // Filters again, because merged spans can cancel out.
  return { effective: joined.filter(isEffective), noOps };
}

function spansOf(base: Text, changes: ChangeSet, view: Text): Span[] {
  const spans: Span[] = [];
  changes.iterChanges((fromA, toA, fromB, toB) => {
    const span = wholeCharacters(base, { fromA, toA, fromB, toB });
    const last = spans.at(-1);
    if (last && (isNear(base, last.toA, span.fromA) || isPair(base, view, last, span))) join(last, span);
    else spans.push(span);
  });
  return spans;
}

/** Whether two changes on one line add or remove the two markers of a format or link. As one edit they include the words between them. */
function isPair(base: Text, view: Text, open: Span, close: Span): boolean {
  const textOf = ({ fromA, toA, fromB, toB }: Span) => base.sliceString(fromA, toA) + view.sliceString(fromB, toB);
  if (open.toA - open.fromA + open.toB - open.fromB > "**".length || close.fromA - open.toA > MAX_PAIR_DISTANCE) return false;
  const marker = textOf(open);
  const isClosed = marker === "[" ? textOf(close).startsWith("](") : /^[*_~`]+$/.test(marker) && textOf(close) === marker;
  return isClosed && base.lineAt(open.toA).to >= close.fromA;
}

/** Whether two changes are close enough to be one edit. */
export function isNear(base: Text, end: number, begin: number): boolean {
  return begin - end < MERGE_DISTANCE && (begin <= end || !base.sliceString(end, begin).includes("\n"));
}

function isSame(base: Text, view: Text, { fromA, toA, fromB, toB }: Span): boolean {
  return toA - fromA === toB - fromB && base.sliceString(fromA, toA) === view.sliceString(fromB, toB);
}

function join(into: Span, span: Span): void {
  into.toA = Math.max(into.toA, span.toA);
  into.toB = Math.max(into.toB, span.toB);
}

/** Widens a span to whole surrogate pairs. Both texts are equal outside it, so they widen alike. */
function wholeCharacters(base: Text, span: Span): Span {
  const before = Number(splitsSurrogatePair(base, span.fromA));
  const after = Number(splitsSurrogatePair(base, span.toA));
  return { fromA: span.fromA - before, toA: span.toA + after, fromB: span.fromB - before, toB: span.toB + after };
}

/** Extends a pure insertion by a neighbouring character, on the same line if possible, so that it has text to anchor to. */
function widenInsertion(base: Text, span: Span): Span {
  const at = span.fromA;
  const next = at < base.length ? 1 + Number(splitsSurrogatePair(base, at + 1)) : 0;
  const previous = at > 0 ? 1 + Number(splitsSurrogatePair(base, at - 1)) : 0;
  const onLine = (from: number, length: number) => length > 0 && base.sliceString(from, from + 1) !== "\n";
  const forward = onLine(at, next) || (next > 0 && !onLine(at - previous, previous));
  return forward
    ? { ...span, toA: span.toA + next, toB: span.toB + next }
    : { ...span, fromA: span.fromA - previous, fromB: span.fromB - previous };
}

function splitsSurrogatePair(text: Text, at: number): boolean {
  return at > 0 && at < text.length && /^[\ud800-\udbff][\udc00-\udfff]$/.test(text.sliceString(at - 1, at + 1));
}
