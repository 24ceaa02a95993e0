/** Follows a thread's passage through an edit, also one that rewrites it or replaces the text around it. */
import type { ChangeSet, Text } from "@codemirror/state";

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
    const found = deleted && from < to ? this.#find(deleted) : null;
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
  #find({ quote, lines, at }: Deleted): number | null {
    const whole = findOnce(this.#inserted, lines);
    return whole === null ? findOnce(this.#inserted, quote) : whole + at;
  }

  get #inserted(): Insertion[] {
    if (this.#insertions) return this.#insertions;
    const insertions: Insertion[] = [];
    this.changes.iterChanges((_fromA, _toA, from, _toB, text) => insertions.push({ from, text: text.toString() }));
    this.#insertions = insertions;
    return insertions;
  }
}
