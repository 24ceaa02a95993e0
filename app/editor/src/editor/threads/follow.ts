/** Follows a thread's passage through an edit, also one that rewrites or moves it. */
import type { ChangeSet, Text } from "@codemirror/state";

/** A shorter quote that turns up in a later edit is more likely a coincidence than a paste. In UTF-16 units. */
const MIN_PASTED_LENGTH = 12;

export interface FollowedRange {
  from: number;
  /** Equal to `from` once the passage is deleted. */
  to: number;
  /** Set while the passage is being rewritten, when text typed at its edges becomes part of it. */
  rewritten?: Deleted;
}

/** A deleted passage, and the whole lines that it stood in. */
interface Deleted {
  quote: string;
  lines: string;
  /** The quote's offset in the lines. */
  at: number;
}

interface Insertion {
  from: number;
  text: string;
  /** Its position in the text before the edit. */
  before: number;
}

/** Returns where a text is inserted, if that happens exactly once. */
function findOnce(insertions: readonly Insertion[], wanted: string): number | null {
  const holders = insertions.filter(({ text }) => text.includes(wanted));
  const index = holders[0]?.text.indexOf(wanted) ?? -1;
  return holders.length === 1 && index === holders[0]!.text.lastIndexOf(wanted) ? holders[0]!.from + index : null;
}

/** An edit, with the text before it. */
export class Edit {
  #insertions: Insertion[] | null = null;

  constructor(
    readonly changes: ChangeSet,
    readonly before: Text,
  ) {}

  /** Returns a passage's range after the edit. */
  follow({ from, to, rewritten }: FollowedRange): FollowedRange {
    const { changes } = this;
    const [start, end] = [changes.mapPos(from, 1), changes.mapPos(to, -1)];
    const replacement = from < to ? this.#replacementOf(from, to) : null;
    if (from < to && !replacement && start < end) return rewritten ? this.#grow(from, to, rewritten) : { from: start, to: end };
    // An input method replaces all that it has written with each key.
    if (rewritten && replacement?.lines === 1 && replacement.length > 0) return this.#grow(from, to, rewritten);
    const deleted = from < to ? this.#describe(from, to) : rewritten;
    const found = deleted ? (this.#find(deleted, from < to) ?? this.#findCells(from, to)) : null;
    if (deleted && found !== null) return { from: found, to: found + deleted.quote.length };
    return this.#grow(from, to, deleted ?? { quote: "", lines: "", at: 0 });
  }

  /** Returns what the edit inserts for a range, if one change covers all of it. */
  #replacementOf(from: number, to: number): Text | null {
    let replacement: Text | null = null;
    if (!this.changes.touchesRange(from, to)) return null;
    this.changes.iterChanges((start, end, _fromB, _toB, inserted) => {
      if (start <= from && to <= end) replacement = inserted;
    });
    return replacement;
  }

  /** Takes in what is typed at the edges, but no new lines, which are other text. */
  #grow(from: number, to: number, rewritten: Deleted): FollowedRange {
    let [start, end] = [this.changes.mapPos(from, -1), this.changes.mapPos(to, 1)];
    this.changes.iterChanges((fromA, toA, fromB, toB, inserted) => {
      if (toA < from || fromA > to) return;
      const isLines = inserted.lines > 1;
      if (fromA <= from) start = isLines && toA < to ? toB : fromB;
      if (toA >= to) end = isLines ? fromB : toB;
    });
    return { from: Math.min(start, end), to: end, rewritten };
  }

  #describe(from: number, to: number): Deleted {
    const start = this.before.lineAt(from).from;
    return { quote: this.before.sliceString(from, to), lines: this.before.sliceString(start, this.before.lineAt(to).to), at: from - start };
  }

  /** Returns where the edit inserts a deleted passage, if it does so exactly once. */
  #find({ quote, lines, at }: Deleted, isSameEdit: boolean): number | null {
    const only = (wanted: string): number | null =>
      wanted.length < (isSameEdit ? 1 : MIN_PASTED_LENGTH) ? null : findOnce(this.#inserted, wanted);
    const whole = only(lines);
    return whole === null ? only(quote) : whole + at;
  }

  /** Returns where a passage goes with its table's row or column, whose other cells often hold the same words. */
  #findCells(from: number, to: number): number | null {
    const line = this.before.lineAt(from);
    if (from === to || to > line.to || !line.text.includes("|")) return null;
    let [start, end] = [from, to];
    this.changes.iterChangedRanges((fromA, toA) => {
      if (fromA <= from && to <= toA) [start, end] = [Math.max(fromA, line.from), Math.min(toA, line.to)];
    });
    const [, pipe = "", cells = ""] = /^([\s>]*\|)?(.*?)\|?\s*$/.exec(this.before.sliceString(start, end)) ?? [];
    const offset = from - start - pipe.length;
    if (offset < 0 || offset + to - from > cells.length) return null;
    const inRow = this.#inserted.filter(({ before, text }) => text !== "" && line.from <= before && before <= line.to);
    const found = findOnce(inRow, cells) ?? findOnce(this.#inserted, cells);
    return found === null ? null : found + offset;
  }

  get #inserted(): Insertion[] {
    if (this.#insertions) return this.#insertions;
    const insertions: Insertion[] = [];
    this.changes.iterChanges((before, _toA, from, _toB, text) => insertions.push({ from, text: text.toString(), before }));
    this.#insertions = insertions;
    return insertions;
  }
}
