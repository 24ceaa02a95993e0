/**
 * Which characters are copies of which. A character with its copies is a family, and only one member may be shown: its home. Every page that
 * knows the same moves finds the same home, in whatever order it has learnt them.
 */
import { CharMap } from "./char-map.ts";
import { type Char, idOf, runsOf } from "./chars.ts";
import type { Piece } from "./report.ts";

/** Of two simultaneous moves, the smaller wins. So a sentence leaves a section that is moved meanwhile, and a cell leaves its row. */
function beats(one: Piece, other: Piece): boolean {
  const [a, b] = [idOf(one.copy), idOf(other.copy)];
  return (Number(one.isRestored) - Number(other.isRestored) || one.size - other.size || a.client - b.client || a.clock - b.clock) < 0;
}

export class Lineage {
  /** For each moved character, how far its winning copy's number is from its own. */
  readonly #copies = new CharMap<number>();
  readonly #pieces = new CharMap<Piece>();
  readonly #losers: Char[] = [];

  /** Returns whether a piece is news, and could be true. */
  admits({ source, copy }: Piece): boolean {
    return source.every((char, at) => !this.pieceOf(copy + at) && this.root(char) !== copy + at);
  }

  add(piece: Piece): void {
    const { source, copy } = piece;
    let at = 0;
    for (const [first, length] of runsOf(source)) {
      const won = source.slice(at, at + length).filter((char, offset) => {
        const rival = this.copyOf(char);
        if (rival === undefined) return true;
        const wins = beats(piece, this.pieceOf(rival)!);
        this.#losers.push(wins ? rival : copy + at + offset);
        return wins;
      });
      for (const run of runsOf(won)) this.#copies.set(...run, copy + at - first);
      at += length;
    }
    this.#pieces.set(copy, source.length, piece);
  }

  /** Returns the piece that wrote a character, if the character is a copy. */
  pieceOf(char: Char): Piece | undefined {
    return this.#pieces.get(char);
  }

  copyOf(char: Char): Char | undefined {
    const distance = this.#copies.get(char);
    return distance === undefined ? undefined : char + distance;
  }

  root(char: Char): Char {
    for (let piece = this.pieceOf(char); piece; piece = this.pieceOf(char)) char = piece.source[char - piece.copy]!;
    return char;
  }

  home(char: Char): Char {
    return this.#latest(this.root(char));
  }

  /** Whether two moves have ever taken the same character. */
  get hasTwins(): boolean {
    return this.#losers.length > 0;
  }

  /** Returns what the copies that have lost against another have become, shown or not. */
  twins(): Char[] {
    return this.#losers.map((char) => this.#latest(char));
  }

  #latest(char: Char): Char {
    for (let copy = this.copyOf(char); copy !== undefined; copy = this.copyOf(char)) char = copy;
    return char;
  }
}
