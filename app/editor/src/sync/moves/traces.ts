/** The user's latest edits, each with the words around it. Words are kept as hashes, because the traces outlive a reload. */
import { type Char, type Chars, type Spot, textOf } from "./chars.ts";
import type { OwnText } from "./own-text.ts";

type Run = [first: Char, length: number];

export interface Trace {
  isDeletion: boolean;
  run: Run;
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
  /** Its length when the user was last told that it has lost its neighbours. */
  told?: number;
}

const MAX_TRACES = 300;
const MAX_NEIGHBOURS = 4;
/** In UTF-16 units. */
const MAX_DELETED = 5_000;
const CONTEXT = 60;

/** Scripts without spaces count each sign as a word. */
const WORD = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{N}]+/gu;

export const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

/** FNV-1a. */
export const hash = (word: string): number =>
  [...word].reduce((sum, letter) => Math.imul(sum ^ letter.codePointAt(0)!, 0x01000193), 0x811c9dc5);

type Surroundings = Pick<Trace, "left" | "right" | "around">;

export class Traces {
  all: Trace[] = [];
  /** What the last trace has deleted, while further keys may add to that. */
  #deleted = "";
  #lostCaret: Surroundings | null = null;

  constructor(
    private readonly chars: Chars,
    private readonly own: OwnText,
  ) {}

  /** Typing at a caret whose text is gone belongs among the words that stood there. */
  noteWritten(first: Char, length: number, isAtLostCaret: boolean): void {
    const run = this.all.at(-1)?.isDeletion === false ? this.all.at(-1)!.run : null;
    if (run && run[0] + run[1] === first && this.own.anchorOf(first)?.char === first - 1) {
      run[1] += length;
      return;
    }
    const surroundings = (isAtLostCaret && this.#lostCaret) || this.#surroundings(first, first + length - 1);
    this.#add({ isDeletion: false, run: [first, length], words: [], ...surroundings });
  }

  noteDeleted(first: Char, text: string): void {
    const last = this.all.at(-1);
    const [start, length] = last?.isDeletion && this.#deleted.length < CONTEXT ? last.run : [NaN, 0];
    const side = start + length === first ? 1 : first + text.length === start ? -1 : 0;
    this.#deleted = (side === 0 ? text : side > 0 ? this.#deleted + text : text + this.#deleted).slice(0, MAX_DELETED);
    if (side !== 0) this.all.pop();
    const run: Run = [side > 0 ? start : first, side === 0 ? text.length : length + text.length];
    this.#add({ isDeletion: true, run, words: wordsOf(this.#deleted).map(hash), ...this.#surroundings(first, first + text.length - 1) });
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
