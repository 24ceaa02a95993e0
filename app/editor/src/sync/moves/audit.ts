/**
 * Checks that the user's edits still stand as the user made them: written text once, whole and beside its neighbours, and deleted text
 * nowhere. An audit knows nothing of repairs, so it also finds what several crossing moves have done together. It is valid until the next edit.
 */
import type { Char, Chars } from "./chars.ts";
import type { Doubt } from "./doubts.ts";
import type { Lineage } from "./lineage.ts";
import { memo } from "./memo.ts";
import type { OwnText } from "./own-text.ts";
import type { Piece } from "./report.ts";
import { editedBy, MAX_LINE, type Trace, type Traces } from "./traces.ts";

export class Audit {
  /** The shown characters that are not their family's home, by the family's root. */
  readonly #twins = new Map<Char, Char[]>();

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
    private readonly traces: Traces,
  ) {
    for (const twin of lineage.twins().filter((char) => chars.isShown(char))) {
      const root = lineage.root(twin);
      this.#twins.set(root, [...(this.#twins.get(root) ?? []), twin]);
    }
  }

  /** Returns what is wrong with an edit, unless the user has been told. Only an edit that `isCrossed` can have lost its place by accident. */
  check(trace: Trace, isCrossed: boolean): Doubt | null {
    if (trace.isMove || !(isCrossed || this.lineage.hasTwins)) return null;
    const edited = editedBy(trace);
    const doubt = this.#miscounted(trace, edited) ?? (isCrossed ? this.#misplaced(trace, edited) : null);
    // A colleague's repair may be on its way.
    const { isSuspect } = trace;
    trace.isSuspect = doubt !== null;
    if (!isSuspect || !doubt || !/\S/.test(doubt.own) || doubt.own.length <= (trace.told ?? 0)) return null;
    trace.told = doubt.own.length;
    return doubt;
  }

  #miscounted({ isDeletion, isUndone }: Trace, edited: readonly Char[]): Doubt | null {
    if (!isDeletion) return this.#doubled(edited);
    return isUndone ? null : this.#back(edited);
  }

  #misplaced(trace: Trace, edited: readonly Char[]): Doubt | null {
    const piece = trace.isDeletion ? undefined : this.lineage.pieceOf(edited.at(-1)!);
    // Text that the user has moved has left its neighbours on purpose.
    return (piece && this.#torn(edited)) ?? (piece?.isRestored === false ? null : this.#parted(trace, edited));
  }

  /** The user has deleted words in one of two copies. Deleting whole lines is how a person removes a copy. */
  #back(edited: readonly Char[]): Doubt | null {
    const back = edited.flatMap((char) => this.#shownMembers(char).slice(0, 1));
    const own = this.chars.read(back);
    return own === "" || own.includes("\n") ? null : { did: "deleted", own, theirs: this.traces.linesAround(back) };
  }

  #doubled(edited: readonly Char[]): Doubt | null {
    const families = this.#twins.size === 0 ? [] : edited.map((char) => this.#shownMembers(char));
    const twins = families.flatMap((members) => members.slice(1, 2));
    if (twins.length === 0) return null;
    const own = this.chars.read(families.flatMap((members) => members.slice(0, 1)));
    return { did: "moved", own, theirs: this.traces.linesAround(twins) };
  }

  /** The words that the user wrote or restored have ended up in pieces, or away from their neighbours. */
  #parted(trace: Trace, edited: readonly Char[]): Doubt | null {
    const { chars, lineage, own, traces } = this;
    const shown = traces.shownHomes(edited);
    if (shown.length === 0 || chars.read(shown).includes("\n")) return null;
    // What the user has typed there since, even a line break, parts nothing.
    const isLater = (char: Char): boolean => !trace.isDeletion && own.has(char) && char > edited.at(-1)! && !lineage.pieceOf(char);
    const line = (side: -1 | 1): Char[] =>
      chars
        .shownBeyond({ char: shown[0]!, side }, MAX_LINE, (char) => chars.letter(char) === "\n" && !isLater(char))
        .filter((char) => !isLater(char));
    const [before, after] = [line(-1), line(1)];
    const [left, right] = [traces.shownHomes(trace.left)[0], traces.shownHomes(trace.right)[0]];
    // A list's numbers stay when its items move.
    const neighbours = traces.shownHomes([...trace.left, ...trace.right]).filter((char) => !/\d/.test(chars.letter(char)));
    const kept = neighbours.filter((char) => before.includes(char) || after.includes(char));
    const isBeside = neighbours.length === 0 || ((before.includes(left!) || after.includes(right!)) && kept.length * 2 > neighbours.length);
    const distances = new Map([shown[0]!, ...after].map((char, at) => [char, at]));
    const places = shown.map((char) => distances.get(char) ?? NaN);
    const isWhole = places.every(
      (place, at) => at === 0 || place === places[at - 1]! + 1 || (place > places[at - 1]! && /\s/.test(chars.letter(shown[at - 1]))),
    );
    if (isBeside && isWhole && !after.includes(left!) && !before.includes(right!)) return null;
    return { did: "wrote", own: chars.read(shown), theirs: traces.linesAround([left ?? right ?? shown[0]!]) };
  }

  /** A line that the user has moved or restored stands on two lines, or out of order. */
  #torn(edited: readonly Char[]): Doubt | null {
    const { chars, lineage, traces } = this;
    // Words that have been moved out of the line since only have to stay with each other.
    const lasts = new Map<Piece | undefined, Char>();
    for (const char of edited) {
      const home = lineage.home(char);
      if (chars.letter(home) === "\n") lasts.clear();
      if (!chars.isShown(home) || /\s/.test(chars.letter(home))) continue;
      const phrase = this.#lastPhrase(char);
      const last = lasts.get(phrase);
      lasts.set(phrase, home);
      if (last === undefined || this.#follows(last, home)) continue;
      const halves = new Set([last, home].map((end) => traces.linesAround([end])));
      return { did: "moved", own: chars.read(traces.shownHomes(edited)), theirs: [...halves].join("\n") };
    }
    return null;
  }

  /** Whether a character comes later in another's line. A line break that was typed between two moved characters does not count. */
  #follows(first: Char, second: Char): boolean {
    const { chars, lineage } = this;
    const isTyped = (char: Char): boolean => !lineage.pieceOf(char) && lineage.pieceOf(first) === lineage.pieceOf(second);
    return chars.between(first, second, (char) => !chars.isShown(char) || chars.letter(char) !== "\n" || isTyped(char)) !== null;
  }

  /** Returns a colleague's latest move of less than a line that has taken a character since it was written. */
  #lastPhrase(char: Char): Piece | undefined {
    let copy = this.lineage.home(char);
    for (let piece = this.lineage.pieceOf(copy); piece && copy !== char; piece = this.lineage.pieceOf(copy)) {
      if (this.#isPhrase(piece)) return piece;
      copy = piece.source[copy - piece.copy]!;
    }
    return undefined;
  }

  readonly #isPhrase = memo(
    ({ copy, isRestored, size, source }: Piece) =>
      !isRestored &&
      !this.own.has(copy) &&
      size === source.length &&
      source.every((char) => this.chars.letter(this.lineage.home(char)) !== "\n"),
  );

  #shownMembers(char: Char): Char[] {
    return [...this.traces.shownHomes([char]), ...(this.#twins.get(this.lineage.root(char)) ?? [])];
  }
}
