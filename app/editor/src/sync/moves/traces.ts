/** The user's latest edits, each with the words around it. Words are kept as hashes, because the traces outlive a reload. */
import { type Char, type Chars, charsFrom, isNewer, runsOf, type Spot, textOf } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import type { OwnText } from "./own-text.ts";
import type { Move } from "./report.ts";

type Run = [first: Char, length: number];

export interface Trace {
  isDeletion: boolean;
  /** Whether a deletion belongs to a cut, a drag or an Undo. */
  isMove?: boolean;
  /** Whether Undo has written deleted text again. */
  isUndone?: boolean;
  /** Typing has several runs if a repair came between two keys. */
  runs: Run[];
  /** The nearest letter of each of the nearest words on its line, nearest first. */
  left: Char[];
  right: Char[];
  around: number[];
  /** The deleted words. */
  words: number[];
  /** When the server had it, in ms. */
  savedAt?: number;
  /** When a move last crossed it, in ms. */
  crossedAt?: number;
  /** Whether the last audit found a fault. */
  isSuspect?: boolean;
  /** The length of the words that a notice has shown of it. */
  told?: number;
}

const MAX_TRACES = 300;
const MAX_NEIGHBOURS = 4;
/** In UTF-16 units. */
const MAX_DELETED = 5_000;
const CONTEXT = 60;
export const MAX_LINE = 5_000;

/** Scripts without spaces count each sign as a word. */
const WORD = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{N}]+/gu;

export const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

/** FNV-1a. */
export const hash = (word: string): number =>
  [...word].reduce((sum, letter) => Math.imul(sum ^ letter.codePointAt(0)!, 0x01000193), 0x811c9dc5);

export const editedBy = ({ runs }: Trace): Char[] => runs.flatMap((run) => charsFrom(...run));

type Surroundings = Pick<Trace, "left" | "right" | "around">;

export class Traces {
  all: Trace[] = [];
  /** What the last trace has deleted, while further keys may add to that. */
  #deleted = "";
  #lostCaret: Surroundings | null = null;

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
  ) {}

  /** Typing at a caret whose text is gone belongs among the words that stood there. A key `continues` the last if the caret was left alone. */
  noteWritten(first: Char, length: number, { isAtLostCaret, continues }: Record<"isAtLostCaret" | "continues", boolean>): void {
    const { chars, own } = this;
    const last = this.all.at(-1);
    const run = last?.isDeletion === false ? last.runs.at(-1) : undefined;
    if (run && continues) {
      if (run[0] + run[1] === first) run[1] += length;
      else last!.runs.push([first, length]);
      return;
    }
    const isOtherWord = (char: Char): boolean => !own.has(char) || /\s/.test(chars.letter(char));
    // A key that adds to a word of the user's must stay with that word.
    const isKey = length === 1 && !isAtLostCaret && chars.letter(first) !== "\n";
    const start = isKey ? chars.shownBeyond({ char: first, side: -1 }, CONTEXT, isOtherWord).reverse() : [];
    const surroundings = (isAtLostCaret && this.#lostCaret) || this.#surroundings(start[0] ?? first, first + length - 1);
    this.#add({ isDeletion: false, runs: [...runsOf(start), [first, length]], words: [], ...surroundings });
  }

  noteDeleted(first: Char, text: string, isMove: boolean): void {
    const last = this.all.at(-1);
    const [start, length] = last?.isDeletion && last.isMove === isMove && this.#deleted.length < CONTEXT ? last.runs[0]! : [NaN, 0];
    const side = start + length === first ? 1 : first + text.length === start ? -1 : 0;
    this.#deleted = (side === 0 ? text : side > 0 ? this.#deleted + text : text + this.#deleted).slice(0, MAX_DELETED);
    if (side !== 0) this.all.pop();
    const run: Run = [side > 0 ? start : first, side === 0 ? text.length : length + text.length];
    this.#add({
      isDeletion: true,
      isMove,
      runs: [run],
      words: wordsOf(this.#deleted).map(hash),
      ...this.#surroundings(first, first + text.length - 1),
    });
  }

  /** The user has moved words out of their line, which parts them from their neighbours on purpose. */
  notePhrase({ pieces, seen }: Move): void {
    const roots = new Set(pieces.flatMap(({ source }) => source.map((char) => this.lineage.root(char))));
    const isTaken = (char: Char): boolean => roots.has(this.lineage.root(char));
    const ends = pieces.flatMap(({ source }) => [source[0]!, source.at(-1)!]);
    const lines = ends.flatMap((char) => [...this.line({ char, side: -1 }, MAX_LINE), ...this.line({ char, side: 1 }, MAX_LINE)]);
    const stayed = new Set(lines.filter((char) => !isNewer(char, seen)));
    if (stayed.size === 0) return;
    const hasStayed = (char: Char): boolean => stayed.has(this.lineage.home(char)) && !isTaken(char);
    for (const trace of this.all) {
      const rest = editedBy(trace).filter((char) => !isTaken(char));
      if (rest.length > 0 && !rest.some(hasStayed)) continue;
      const isParted = rest.length === 0 ? hasStayed : isTaken;
      trace.left = trace.left.filter((char) => !isParted(char));
      trace.right = trace.right.filter((char) => !isParted(char));
      if (rest.length > 0) trace.runs = runsOf(rest);
    }
  }

  /** Takes the deleted characters that the user wants back. */
  noteUndo(wanted: readonly Char[]): void {
    const all = new Set(wanted);
    for (const trace of this.all) if (trace.isDeletion && all.has(trace.runs[0]![0])) trace.isUndone = true;
  }

  shownHomes(some: readonly Char[]): Char[] {
    return some.map((char) => this.lineage.home(char)).filter((char) => this.chars.isShown(char));
  }

  /** Call while the text around the caret is being deleted, before Yjs forgets that text. */
  noteLostCaret({ char, side }: Spot): void {
    const line = (way: -1 | 1): Char[] => {
      const found = way === side ? [] : [char];
      for (const [next] of this.chars.beyond({ char, side: way }, (item) => textOf(item) !== "")) {
        if (this.chars.letter(next) === "\n" || found.push(next) >= CONTEXT) break;
      }
      return found;
    };
    this.#lostCaret = this.#describe(line(-1), line(1));
  }

  /** Returns the shown characters from a spot to the end of its line, or the first of those. */
  line(spot: Spot, limit = CONTEXT): Char[] {
    return this.chars.shownBeyond(spot, limit, (char) => this.chars.letter(char) === "\n");
  }

  /** Returns the lines that some characters stand in, or the nearest part of those lines. */
  linesAround(some: readonly Char[]): string {
    const [before, after] = [this.line({ char: some[0]!, side: -1 }), this.line({ char: some.at(-1)!, side: 1 })];
    const text = this.chars.read(some.filter((char) => this.chars.isShown(char)));
    return this.chars.read(before.reverse()) + text + (text.endsWith("\n") ? "" : this.chars.read(after));
  }

  #surroundings(first: Char, last: Char): Surroundings {
    const outside = (char: Char, side: -1 | 1): Char[] => (side > 0 && this.chars.letter(char) === "\n" ? [] : this.line({ char, side }));
    return this.#describe(outside(first, -1), outside(last, 1));
  }

  /** Both sides are nearest first. */
  #describe(before: readonly Char[], after: readonly Char[]): Surroundings {
    const leftWords = [...this.chars.read(before.toReversed()).matchAll(WORD)].reverse().slice(0, MAX_NEIGHBOURS);
    const rightWords = [...this.chars.read(after).matchAll(WORD)].slice(0, MAX_NEIGHBOURS);
    return {
      left: leftWords.map(({ index, 0: word }) => before[before.length - index - word.length]!),
      right: rightWords.map(({ index }) => after[index]!),
      around: [...leftWords, ...rightWords].map(([word]) => hash(word)),
    };
  }

  #add(trace: Trace): void {
    if (this.all.push(trace) > MAX_TRACES) this.all.shift();
  }
}
