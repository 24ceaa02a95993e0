/**
 * Finds the user's edits that a move may have harmed, where the page cannot be sure how to put them right. Nothing is changed on a guess: the
 * writer is shown both versions. A move has no report if another program or an older page made it, or if the report was lost.
 */
import * as Y from "yjs";

import { type Char, charOf, type Chars, charsFrom, type Clocks, idOf, isNewer, runsOf, type Spot } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import type { OwnText } from "./own-text.ts";
import type { Move } from "./report.ts";
import { Seams } from "./seams.ts";
import { hash, type Trace, type Traces, wordsOf } from "./traces.ts";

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
/** In UTF-16 units. */
const MAX_LINE = 5_000;

const isRecent = ({ savedAt = Date.now() }: Trace): boolean => Date.now() - savedAt < WATCH_MS;

interface PastedLine {
  line: string;
  hashes: Set<number>;
}

export class Doubts {
  /** Whether `check` has anything to look at. */
  isDue = false;
  /** What the page had before a reload. That text arrives again, and is no news. */
  seen: Clocks = new Map();
  /** What colleagues have inserted at a stroke since the last check. */
  #pasted: [first: Char, length: number][] = [];
  readonly #seams: Seams;

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
    private readonly traces: Traces,
  ) {
    this.#seams = new Seams(chars, lineage, own);
  }

  /** Call before a repair takes letters to a spot. */
  noteRepair(letters: readonly Char[], spot: Spot): void {
    this.#seams.note(letters, spot);
    this.isDue = true;
  }

  notePasted({ id, length, origin, rightOrigin }: Y.Item, hasDeleted: boolean): void {
    if (!isNewer(charOf(id) + length - 1, this.seen)) return;
    const [before] = this.chars.shownBeyond({ char: charOf(id), side: -1 }, 1);
    // Yjs puts a key behind deleted letters, so a colleague's simultaneous letters can land inside the user's word.
    const isInside = ({ isDeletion, run: [first, count] }: Trace): boolean =>
      !isDeletion && first <= before! && before! + 1 < first + count;
    const split = rightOrigin && charOf(rightOrigin) === before! + 1 ? undefined : this.traces.all.findLast(isInside);
    if (split) split.crossedAt = Date.now();
    this.isDue ||= this.traces.all.some(({ crossedAt = 0 }) => Date.now() - crossedAt < WATCH_MS);
    // Whoever writes beside the user's moved text has seen that move.
    const isInformed = [origin, rightOrigin].some((next) => next && this.own.has(charOf(next)) && this.lineage.pieceOf(charOf(next)));
    if (length < MIN_PASTED || this.traces.all.length === 0 || (isInformed && !hasDeleted)) return;
    this.#pasted.push([charOf(id), length]);
    this.isDue = true;
  }

  /** Starts to watch the edits beside a move that did not know of them. Nobody can tell whether it knew of a deletion. */
  noteMove({ pieces, seen }: Move): void {
    const moved = new Set(pieces.flatMap(({ source }) => source.map((char) => this.lineage.root(char))));
    const isUnseen = ({ isDeletion, run: [first, length] }: Trace): boolean => isDeletion || isNewer(first + length - 1, seen);
    this.#watch(
      (trace) => isUnseen(trace) || isRecent(trace),
      (char) => moved.has(this.lineage.root(char)),
    );
  }

  /** Starts to watch the fresh edits beside deleted text. The user may have written in a second copy, which goes without a report. */
  noteDeleted({ deleteSet }: Y.Transaction): void {
    this.#watch(isRecent, (char) => Y.isDeleted(deleteSet, idOf(char)));
  }

  #watch(isAtRisk: (trace: Trace) => boolean, isGone: (char: Char) => boolean): void {
    for (const trace of this.traces.all) {
      if (!isAtRisk(trace) || ![...trace.left, ...trace.right].some(isGone)) continue;
      trace.crossedAt = Date.now();
      this.isDue = true;
    }
  }

  /** Call once the latest changes have had time to settle. */
  check(): Doubt[] {
    const { chars, lineage } = this;
    const fresh = this.#pasted.splice(0).flatMap((run) => charsFrom(...run).filter((char) => !lineage.pieceOf(char)));
    const lines = runsOf(this.#shownHomes(fresh)).flatMap((run) => chars.read(charsFrom(...run)).split("\n"));
    const pasted = lines.map((line) => ({ line, hashes: new Set(wordsOf(line).map(hash)) }));
    const doubts = this.traces.all.flatMap((trace) => this.#copiedOver(trace, pasted) ?? this.#parted(trace) ?? []);
    for (const { ends, words } of this.#seams.takeTorn()) {
      // Sorted, so that a tear which was noted from both its sides is told once.
      const halves = ends.map((char) => this.linesAround([char])).sort();
      doubts.push({ did: "moved", own: words, theirs: halves.join("\n") });
    }
    this.isDue = false;
    return [...new Map(doubts.map((doubt) => [JSON.stringify(doubt), doubt])).values()];
  }

  /** Returns the lines that some characters stand in, or the nearest part of those lines. */
  linesAround(some: readonly Char[]): string {
    const [before, after] = [this.traces.line({ char: some[0]!, side: -1 }), this.traces.line({ char: some.at(-1)!, side: 1 })];
    const text = this.chars.read(some.filter((char) => this.chars.isShown(char)));
    return this.chars.read(before.reverse()) + text + (text.endsWith("\n") ? "" : this.chars.read(after));
  }

  /** The text around the edit is gone, and a colleague has inserted its words elsewhere without a report. */
  #copiedOver(trace: Trace, pasted: readonly PastedLine[]): Doubt | null {
    if (pasted.length === 0) return null;
    const count = (hashes: readonly number[], among: Set<number>): number => new Set(hashes.filter((each) => among.has(each))).size;
    const hasLostPlace = [trace.left[0], trace.right[0]].some((char) => char !== undefined && this.#shownHomes([char]).length === 0);
    const found = pasted.filter(({ hashes }) => {
      const [words, around] = [count(trace.words, hashes), count(trace.around, hashes)];
      const isMostOfIt = (words + around) * 2 > hashes.size;
      return trace.isDeletion
        ? words > 0 && ((isMostOfIt && isRecent(trace)) || (hasLostPlace && around > 0))
        : hasLostPlace && around > (isMostOfIt ? 0 : 1);
    });
    if (found.length === 0) return null;
    const [theirs, edited] = [found.map(({ line }) => line).join("\n"), charsFrom(...trace.run)];
    if (!trace.isDeletion) return this.#wrote(this.#shownHomes(edited), theirs);
    // Once the user's copy is gone, the colleague's text is the only one.
    const isMoved = !edited.some((char) => this.own.isDeleted(char));
    if (isMoved && this.#shownHomes(edited).length === 0) return null;
    const own = wordsOf(theirs)
      .filter((word) => trace.words.includes(hash(word)))
      .join(" ");
    return { did: isMoved ? "moved" : "deleted", own, theirs };
  }

  /** Several moves have crossed, and the words that the user wrote or restored have ended up away from their neighbours. */
  #parted(trace: Trace): Doubt | null {
    if (trace.crossedAt === undefined || Date.now() - trace.crossedAt > WATCH_MS) return null;
    const edited = charsFrom(...trace.run);
    const shown = this.#shownHomes(edited);
    // The two halves of the user's own move have left their neighbours on purpose.
    const copy = trace.isDeletion ? this.lineage.copyOf(edited[0]!) : edited[0];
    const isMovedByUser = copy !== undefined && this.own.has(copy) && this.lineage.pieceOf(copy)?.isRestored === false;
    if (shown.length === 0 || isMovedByUser || this.chars.read(shown).includes("\n")) return null;
    const [before, after] = [
      this.traces.line({ char: shown[0]!, side: -1 }, MAX_LINE),
      this.traces.line({ char: shown[0]!, side: 1 }, MAX_LINE),
    ];
    const [left, right] = [this.#shownHomes(trace.left)[0], this.#shownHomes(trace.right)[0]];
    const isBeside = before.includes(left!) || after.includes(right!) || (left ?? right) === undefined;
    const places = shown.map((char, at) => (at === 0 ? -1 : after.indexOf(char)));
    const isWhole = places.every(
      (place, at) => at === 0 || place === places[at - 1]! + 1 || (place > places[at - 1]! && /\s/.test(this.chars.letter(shown[at - 1]))),
    );
    if (isBeside && isWhole && !after.includes(left!) && !before.includes(right!)) return null;
    if (trace.told === shown.length) return null;
    trace.told = shown.length;
    return this.#wrote(shown, this.linesAround([left ?? right ?? shown[0]!]));
  }

  #wrote(shown: readonly Char[], theirs: string): Doubt | null {
    const own = this.chars.read(shown);
    return /\S/.test(own) ? { did: "wrote", own, theirs } : null;
  }

  #shownHomes(some: readonly Char[]): Char[] {
    return some.map((char) => this.lineage.home(char)).filter((char) => this.chars.isShown(char));
  }
}
