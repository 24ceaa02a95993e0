/**
 * Finds the user's edits that a move may have harmed, where the page cannot be sure how to put them right. Nothing is changed on a guess: the
 * writer is shown both versions. A move has no report if another program made it, or if the report was lost.
 */
import * as Y from "yjs";

import { Audit } from "./audit.ts";
import { type Char, charOf, type Chars, charsFrom, type Clocks, idOf, isNewer, runsOf } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import type { OwnText } from "./own-text.ts";
import type { Move, Piece } from "./report.ts";
import { editedBy, hash, type Trace, type Traces, wordsOf } from "./traces.ts";

/** What the user did, and how the text reads after a colleague's change that did not know of it. */
export interface Doubt {
  did: "wrote" | "deleted" | "moved";
  own: string;
  theirs: string;
}

/** What arrives in smaller parts is being typed. In UTF-16 units. */
const MIN_PASTED = 3;
/** Later than this after a crossing, words are parted from their neighbours on purpose. */
const WATCH_MS = 30_000;

const isRecent = ({ savedAt = Date.now() }: Trace): boolean => Date.now() - savedAt < WATCH_MS;

const isFresh = (time = -Infinity): boolean => Date.now() - time < WATCH_MS;

interface PastedLine {
  line: string;
  hashes: Set<number>;
}

export class Doubts {
  /** What the page had before a reload. That text arrives again, and is no news. */
  seen: Clocks = new Map();
  /** What colleagues have inserted at a stroke since the last check. */
  #pasted: [first: Char, length: number][] = [];
  /** When a colleague last moved text, or edited beside an edit of the user's, in ms. */
  #crossedAt = -Infinity;

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
    private readonly traces: Traces,
  ) {}

  /** Whether `check` has anything to look at. */
  get isDue(): boolean {
    return this.#pasted.length > 0 || isFresh(this.#crossedAt);
  }

  notePasted({ id, length, origin, rightOrigin }: Y.Item, hasDeleted: boolean): void {
    if (!isNewer(charOf(id) + length - 1, this.seen)) return;
    const [before] = this.chars.shownBeyond({ char: charOf(id), side: -1 }, 1);
    // Yjs puts a key behind deleted letters, so a colleague's simultaneous letters can land inside the user's word.
    const isInside = ({ isDeletion, runs }: Trace): boolean =>
      !isDeletion && runs.some(([first, count], at) => first <= before! && before! + Number(at === runs.length - 1) < first + count);
    const split = this.traces.all.findLast(isInside);
    const next = rightOrigin ? charOf(rightOrigin) : NaN;
    const hasSeenRest = next > before! && split?.runs.some(([first, count]) => first <= next && next < first + count);
    if (split && !hasSeenRest) split.crossedAt = this.#crossedAt = Date.now();
    // Whoever writes beside the user's moved text has seen that move.
    const isInformed = [origin, rightOrigin].some((end) => end && this.own.has(charOf(end)) && this.lineage.pieceOf(charOf(end)));
    if (length < MIN_PASTED || this.traces.all.length === 0 || (isInformed && !hasDeleted)) return;
    this.#pasted.push([charOf(id), length]);
  }

  /** Starts to watch the edits beside a move that did not know of them. Nobody can tell whether it knew of a deletion. */
  noteMove({ pieces, seen }: Move): void {
    this.#crossedAt = Date.now();
    const beside = ({ copy, source }: Piece): Char[] => [
      ...this.chars.shownBeyond({ char: copy, side: -1 }, 1),
      ...this.chars.shownBeyond({ char: copy + source.length - 1, side: 1 }, 1),
    ];
    const among = (some: Char[]): ((char: Char) => boolean) => {
      const roots = new Set(some.map((char) => this.lineage.root(char)));
      return (char) => roots.has(this.lineage.root(char));
    };
    const [isMoved, isBeside] = [among(pieces.flatMap(({ source }) => source)), among(pieces.flatMap(beside))];
    const isUnseen = ({ isDeletion, runs }: Trace): boolean =>
      isDeletion || runs.some(([first, length]) => isNewer(first + length - 1, seen));
    const isTouched = (trace: Trace): boolean => {
      const edited = editedBy(trace);
      // Whoever moves typed words that they have seen, without those words' neighbours, does so on purpose.
      const mayBreak = isUnseen(trace) || this.lineage.pieceOf(edited.at(-1)!);
      return (
        edited.some(isBeside) ||
        [...trace.left, ...trace.right, ...(mayBreak ? edited : [])].some((char) => isMoved(char) || isBeside(char))
      );
    };
    this.#watch((trace) => isUnseen(trace) || isRecent(trace), isTouched);
  }

  /** Starts to watch the fresh edits beside deleted text. The user may have written in a second copy, which goes without a report. */
  noteDeleted({ deleteSet }: Y.Transaction): void {
    this.#watch(isRecent, ({ left, right }) => [...left, ...right].some((char) => Y.isDeleted(deleteSet, idOf(char))));
  }

  #watch(isAtRisk: (trace: Trace) => boolean, isTouched: (trace: Trace) => boolean): void {
    for (const trace of this.traces.all) if (isAtRisk(trace) && isTouched(trace)) trace.crossedAt = this.#crossedAt = Date.now();
  }

  /** Call once the latest changes have had time to settle. */
  check(): Doubt[] {
    const { chars, lineage } = this;
    const fresh = this.#pasted.splice(0).flatMap((run) => charsFrom(...run).filter((char) => !lineage.pieceOf(char)));
    const lines = runsOf(this.traces.shownHomes(fresh)).flatMap((run) => chars.read(charsFrom(...run)).split("\n"));
    const pasted = lines.map((line) => ({ line, hashes: new Set(wordsOf(line).map(hash)) }));
    const audit = isFresh(this.#crossedAt) ? new Audit(chars, lineage, this.own, this.traces) : null;
    const doubts = this.traces.all.flatMap(
      (trace) => this.#copiedOver(trace, pasted) ?? audit?.check(trace, isFresh(trace.crossedAt)) ?? [],
    );
    return [...new Map(doubts.map((doubt) => [doubt.did + doubt.own, doubt])).values()];
  }

  /** The text around the edit is gone, and a colleague has inserted its words elsewhere without a report. */
  #copiedOver(trace: Trace, pasted: readonly PastedLine[]): Doubt | null {
    if (pasted.length === 0) return null;
    const count = (hashes: readonly number[], among: Set<number>): number => new Set(hashes.filter((each) => among.has(each))).size;
    const hasLostPlace = [trace.left[0], trace.right[0]].some((char) => char !== undefined && this.traces.shownHomes([char]).length === 0);
    const found = pasted.filter(({ hashes }) => {
      const [words, around] = [count(trace.words, hashes), count(trace.around, hashes)];
      const isMostOfIt = (words + around) * 2 > hashes.size;
      return trace.isDeletion
        ? words > 0 && ((isMostOfIt && isRecent(trace)) || (hasLostPlace && around > 0))
        : hasLostPlace && around > (isMostOfIt ? 0 : 1);
    });
    if (found.length === 0) return null;
    const [theirs, edited] = [found.map(({ line }) => line).join("\n"), editedBy(trace)];
    if (!trace.isDeletion) return this.#wrote(this.traces.shownHomes(edited), theirs);
    // Once the user's copy is gone, the colleague's text is the only one.
    const isMoved = !edited.some((char) => this.own.isDeleted(char));
    if (isMoved && this.traces.shownHomes(edited).length === 0) return null;
    const own = wordsOf(theirs)
      .filter((word) => trace.words.includes(hash(word)))
      .join(" ");
    return { did: isMoved ? "moved" : "deleted", own, theirs };
  }

  #wrote(shown: readonly Char[], theirs: string): Doubt | null {
    const own = this.chars.read(shown);
    return /\S/.test(own) ? { did: "wrote", own, theirs } : null;
  }
}
