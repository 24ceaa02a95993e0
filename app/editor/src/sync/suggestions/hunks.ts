/** Converts between change sets and lists of hunks. */
import { ChangeSet, Text, type ChangeDesc } from "@codemirror/state";

/** One change, with offsets in the text before it. */
export interface Hunk {
  from: number;
  to: number;
  insert: Text;
}

/** Returns a change set's hunks in order, merging adjacent ones. */
export function hunksOf(changes: ChangeSet): Hunk[] {
  const hunks: Hunk[] = [];
  changes.iterChanges((from, to, _fromB, _toB, insert) => hunks.push({ from, to, insert }));
  return hunks;
}

/** Builds a change set for a text of the given length. */
export function changesOf(hunks: readonly Hunk[], length: number): ChangeSet {
  return ChangeSet.of([...hunks].sort((a, b) => a.from - b.from || a.to - b.to), length, "\n");
}

/** Whether two ranges overlap or are adjacent. */
export function touches(a: { from: number; to: number }, b: { from: number; to: number }): boolean {
  return a.from <= b.to && b.from <= a.to;
}

export function contains(outer: { from: number; to: number }, inner: { from: number; to: number }): boolean {
  return outer.from <= inner.from && inner.to <= outer.to;
}

/** Maps a range through changes, excluding text inserted at its edges. */
export function mapRange<R extends { from: number; to: number }>(range: R, changes: ChangeDesc): R {
  const from = changes.mapPos(range.from, 1);
  return { ...range, from, to: Math.max(from, changes.mapPos(range.to, -1)) };
}

/** Converts a string to a `Text`, splitting only on LF. */
export function toText(text: string): Text {
  return Text.of(text.split("\n"));
}
