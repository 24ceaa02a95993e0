/**
 * Makes the user's edits again at the place that a colleague's move has taken their text to. Only a letter's writer writes it again, so it
 * stands once. Deleting twice does no harm, so either mover removes a twin. A page whose user has done nothing writes nothing.
 */
import type * as Y from "yjs";

import type { Arrival } from "./arrival.ts";
import { type Char, type Chars, isNewer, type Spot } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import { memo } from "./memo.ts";
import type { OwnText } from "./own-text.ts";
import type { Move, Piece } from "./report.ts";

/** Three people can move three passages into each other, whose pages would then pass them round for ever. */
const MAX_TRIPS = 12;

/** The user's letters, in the order of the text, and where they belong. */
interface Stranded {
  letters: Char[];
  spot: Spot;
}

export interface Repairs {
  /** What the user has deleted, and second copies. */
  unwanted: Char[];
  stranded: Stranded[];
  /** Letters that stay, because their place has been moved into them. */
  stuck: Stranded[];
}

export class Repairer {
  /** How often a family has been written again, by its root. */
  readonly #trips = new Map<Char, number>();

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
  ) {}

  /** A move that `isReplayed` is from before a reload, and the user's letters have followed it already. */
  plan(move: Move, arrival: Arrival, isReplayed: boolean): Repairs {
    const { chars, lineage, own } = this;
    const revived = move.pieces.flatMap(({ source }) => source.filter((char) => own.isDeleted(char)).map((char) => lineage.home(char)));
    const twins = arrival.twins.filter((char) => own.has(char) || own.has(lineage.home(char)) || own.isDeleted(char));
    const goals = isReplayed ? new Map<Char, Spot>() : this.#goals(move, arrival);
    const isWithinLines =
      goals.size > 0 && !move.pieces.some(({ source }) => source.some((char) => chars.letter(lineage.home(char)) === "\n"));
    const fillers = [...goals.keys()].filter((char) => own.fillers.get(char) === "row" || (own.fillers.has(char) && isWithinLines));
    const unwanted = new Set([...revived, ...twins, ...fillers].filter((char) => chars.isShown(char)));
    const groups = new Map<string, Stranded>();
    const letters = [...goals.keys()].filter((char) => chars.isShown(char) && !unwanted.has(char));
    const rank = letters.length > 1 ? chars.ranks() : (): number => 0;
    for (const [, char] of letters.map((each) => [rank(each), each] as const).sort((a, b) => a[0] - b[0])) {
      const spot = goals.get(char)!;
      const key = `${spot.char} ${spot.side}`;
      if (!groups.has(key)) groups.set(key, { letters: [], spot });
      groups.get(key)!.letters.push(char);
    }
    const repairs: Repairs = { unwanted: [...unwanted], stranded: [], stuck: [] };
    for (const group of [...groups.values()].flatMap((whole) => this.#linesApart(whole))) {
      // Lines that the user has moved do not follow a few words.
      if (isWithinLines && group.letters.some((char) => chars.letter(char) === "\n") && group.letters.some((char) => lineage.pieceOf(char)))
        continue;
      const isLines =
        chars.letter(group.letters.at(-1)) === "\n" && /[^\n]/.test(chars.letter(group.letters[0])) && lineage.pieceOf(group.letters[0]!);
      if (isLines) group.spot = this.#atLineStart(group.spot);
      if (this.#isInPlace(group.letters, group.spot, unwanted)) for (const char of group.letters) own.anchors.set(char, 1, group.spot);
      else repairs[this.#isCircular(group.letters, group.spot) ? "stuck" : "stranded"].push(group);
    }
    return repairs;
  }

  /** Returns the pieces that it has moved. */
  apply(tr: Y.Transaction, { unwanted, stranded }: Repairs): Piece[] {
    this.chars.delete(tr, unwanted);
    return stranded.flatMap(({ letters, spot }) => {
      const rows = this.#rowsOf(letters);
      const root = this.lineage.root(letters[0]!);
      this.#trips.set(root, (this.#trips.get(root) ?? 0) + 1);
      const copy = this.chars.insert(tr, spot, this.chars.read(letters));
      this.chars.delete(tr, letters);
      // The characters beside the spot may be deleted by a later move, which the letters must follow too.
      this.own.anchors.set(copy, letters.length, this.own.anchorOf(letters.reduce((a, b) => Math.min(a, b))) && spot);
      return rows.map(({ source, at }) => ({ source, copy: copy + at, isRestored: false, size: letters.length }));
    });
  }

  /** Splits letters where other text stands between them, because that text is not moved along. */
  #rowsOf(letters: readonly Char[]): { source: Char[]; at: number }[] {
    const rows: { source: Char[]; at: number }[] = [];
    letters.forEach((char, at) => {
      if (at > 0 && this.chars.shownBeyond({ char, side: -1 }, 1)[0] === letters[at - 1]) rows.at(-1)!.source.push(char);
      else rows.push({ source: [char], at });
    });
    return rows;
  }

  /** Returns where the user's characters belong that the mover had not seen: those amid the moved text, and those that stick to it. */
  #goals(move: Move, { gone, strays }: Arrival): Map<Char, Spot> {
    const { lineage, own } = this;
    const [goals, anchored] = [new Map<Char, Spot>(), new Set<Char>()];
    const unseen = own.since(move.seen).filter((char) => !gone.has(char));
    const [parted, heirOf] = [this.#parted(move, unseen), this.#heirs(gone)];
    const beside = (anchor: Spot): Spot | undefined => {
      const held = gone.has(anchor.char) ? anchor.char : heirOf(anchor);
      if (held !== undefined && !goals.has(anchor.char)) return { ...anchor, char: lineage.home(held) };
      return goals.get(anchor.char) ?? strays.get(anchor.char) ?? parted.get(anchor.char);
    };
    for (const char of gone)
      for (const side of own.has(char) ? ([-1, 1] as const) : []) this.#addCarried(goals, { char, side }, move, gone);
    for (const char of unseen.filter((each) => !goals.has(each))) {
      const anchor = own.anchorOf(char);
      const goal = (anchor && beside(anchor)) ?? strays.get(char);
      if (goal) goals.set(char, goal);
      if (anchor && (gone.has(anchor.char) || anchored.has(anchor.char))) anchored.add(char);
    }
    for (const [char, spot] of strays) if (!goals.has(char) && own.has(char)) goals.set(char, spot);
    // Between a cut and its paste, somebody may have moved the stranded letters with the line that they happened to stand in.
    const moved = new Set(anchored.size > 0 ? [...gone].map((char) => lineage.root(char)) : []);
    const isSwept = memo(
      ({ source }: Piece) =>
        source.some((char) => !goals.has(char) && !strays.has(char)) && !source.some((char) => moved.has(lineage.root(char))),
    );
    for (const char of anchored) {
      const copy = lineage.copyOf(char);
      if (copy !== undefined && isSwept(lineage.pieceOf(copy)!)) goals.set(lineage.home(char), goals.get(char)!);
    }
    return goals;
  }

  /** Returns a function that finds the moved character that takes the place of a deleted anchor: the next one on its line. */
  #heirs(gone: ReadonlySet<Char>): (anchor: Spot) => Char | undefined {
    const { chars, lineage } = this;
    // Each letter of a deleted passage is an anchor, so a walk ends where an earlier walk has passed.
    const knownTo = memo((_side: number) => new Map<Char, Char | undefined>());
    return ({ char, side }) => {
      if (chars.isShown(char) || lineage.copyOf(char) !== undefined) return undefined;
      const [known, passed] = [knownTo(side), [char]];
      let heir: Char | undefined;
      for (const [next, item] of chars.beyond({ char, side: side > 0 ? -1 : 1 })) {
        heir = gone.has(next) && !/[\n|]/.test(chars.letter(lineage.home(next))) ? next : known.get(next);
        if (gone.has(next) || known.has(next) || !item.deleted || lineage.copyOf(next) !== undefined) break;
        passed.push(next);
      }
      for (const each of passed) known.set(each, heir);
      return heir;
    };
  }

  /** The user's own move may have carried words beside a moved character that the colleague had not seen. Those belong to its line. */
  #addCarried(goals: Map<Char, Spot>, { char, side }: Spot, { seen }: Move, gone: ReadonlySet<Char>): void {
    const { chars, lineage } = this;
    const piece = gone.has(char + side) ? undefined : lineage.pieceOf(char);
    const spot = { char: lineage.home(char), side };
    if (!piece || chars.letter(spot.char) === "\n") return;
    const carried: Char[] = [];
    for (let next = char + side; lineage.pieceOf(next) === piece && !gone.has(next) && isNewer(lineage.root(next), seen); next += side) {
      if (chars.letter(next) === "|") return;
      if (chars.letter(next) === "\n") break;
      carried.push(next);
    }
    for (const next of carried) goals.set(next, spot);
  }

  /** Returns, by their anchors, where the user's letters belong that the moved text has parted from those anchors by landing in between. */
  #parted({ pieces }: Move, unseen: readonly Char[]): Map<Char, Spot> {
    const { chars, lineage, own } = this;
    const parted = new Map<Char, Spot>();
    const rank = unseen.length > 0 ? chars.ranks() : (): number => 0;
    for (const char of unseen) {
      const anchor = own.anchors.get(char);
      if (!anchor || parted.has(anchor.char) || lineage.copyOf(anchor.char) !== undefined) continue;
      // A deleted anchor is stood in for by the next character beyond it that the mover had not just written.
      const isCopy = (each: Char): boolean => pieces.includes(lineage.pieceOf(each)!);
      const outwards = { char: anchor.char, side: -anchor.side as -1 | 1 };
      const passed = chars.isShown(anchor.char) ? [] : chars.shownBeyond(outwards, Infinity, (each) => !isCopy(each));
      const ends = [rank(char), rank(passed.at(-1) ?? anchor.char)];
      if (
        !pieces.some(
          ({ copy }) => Math.min(...ends) < rank(copy) && rank(copy) <= Math.max(...ends) && lineage.pieceOf(anchor.char)?.copy !== copy,
        )
      )
        continue;
      // Words that land in between leave the user's letters on their line.
      const isOtherLine = /[\n|]/.test(chars.read(chars.shownBeyond(anchor, Infinity, (each) => each === char)));
      if (chars.isShown(anchor.char) && isOtherLine) parted.set(anchor.char, anchor);
      else if (chars.letter(passed.at(anchor.side < 0 ? -1 : 0)) === "\n")
        parted.set(anchor.char, { char: passed.at(-1)!, side: outwards.side });
    }
    return parted;
  }

  /** Parts moved lines from the stranded letters that they were pasted in front of, because only those letters belong inside a line. */
  #linesApart({ letters, spot }: Stranded): Stranded[] {
    const { chars, lineage, own } = this;
    const end = letters.findLastIndex((char) => chars.letter(char) === "\n") + 1;
    const [lines, rest] = [letters.slice(0, end), letters.slice(end)];
    const isTyped = (char: Char): boolean => own.has(lineage.root(char));
    const areApart = rest.length > 0 && rest.every(isTyped) && !lines.every(isTyped);
    return (areApart ? [lines, rest] : [letters]).map((part) => ({ letters: part, spot }));
  }

  /** Whole lines must not land in the middle of a line. */
  #atLineStart(spot: Spot): Spot {
    const { chars } = this;
    const start = spot.side > 0 ? [spot.char].filter((char) => chars.isShown(char)) : [];
    if (chars.letter(start[0]) === "\n") return spot;
    const first = [...start, ...chars.shownBeyond({ char: spot.char, side: -1 }, Infinity, (char) => chars.letter(char) === "\n")].at(-1);
    return first === undefined ? spot : { char: first, side: -1 };
  }

  #isInPlace(letters: readonly Char[], spot: Spot, unwanted: ReadonlySet<Char>): boolean {
    const beside = this.chars.shownBeyond(spot, letters.length + unwanted.size).filter((char) => !unwanted.has(char));
    return letters.every((char, at) => beside[spot.side > 0 ? at : letters.length - 1 - at] === char);
  }

  /** Whether the user has moved these letters, and the colleague has moved their new place into their old one. */
  #isCircular(letters: readonly Char[], { char }: Spot): boolean {
    const pieces = [...new Set(letters.map((letter) => this.lineage.pieceOf(letter)))];
    const surrounds = (piece: Piece | undefined): boolean =>
      piece !== undefined && !piece.isRestored && this.chars.between(piece.source[0]!, piece.source.at(-1)!)?.includes(char) === true;
    return (this.#trips.get(this.lineage.root(letters[0]!)) ?? 0) >= MAX_TRIPS || pieces.some(surrounds);
  }
}
