/** Watches the places where a repair has cut through a line, because several crossing moves can leave the two parts on different lines. */
import type { Char, Chars, Spot } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import type { OwnText } from "./own-text.ts";

/** Two characters that stood side by side on one line, and the words that the repair has moved. */
export interface Seam {
  ends: [Char, Char];
  words: string;
}

export class Seams {
  #all: Seam[] = [];

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
  ) {}

  /** Call before a repair takes letters to a spot. The user's own typing is meant to leave its neighbours, and has no seams. */
  note(letters: readonly Char[], spot: Spot): void {
    const { chars, lineage } = this;
    if (letters.every((char) => this.own.has(lineage.root(char)))) return;
    const [taken, words] = [new Set(letters), chars.read(letters)];
    const next = (char: Char, side: -1 | 1): Char | undefined => chars.shownBeyond({ char, side }, 1)[0];
    const add = (...ends: [Char | undefined, Char | undefined]): void => {
      if (ends.every((char) => /[^\n]/.test(chars.letter(char)))) this.#all.push({ ends: ends as Seam["ends"], words });
    };
    for (const char of letters)
      for (const side of [-1, 1] as const) {
        const other = taken.has(char + side) ? undefined : next(char, side);
        if (other !== undefined && !taken.has(other) && this.own.has(other) && lineage.pieceOf(other)) add(char, other);
      }
    if (words.includes("\n")) add(chars.isShown(spot.char) ? spot.char : next(spot.char, -spot.side as -1 | 1), next(spot.char, spot.side));
  }

  /** Returns the seams whose ends are on different lines now, and forgets all seams. */
  takeTorn(): Seam[] {
    const { chars, lineage } = this;
    const line = (char: Char, side: -1 | 1): Char[] => chars.shownBeyond({ char, side }, Infinity, (each) => chars.letter(each) === "\n");
    return this.#all
      .splice(0)
      .map(({ ends, words }): Seam => ({ ends: [lineage.home(ends[0]), lineage.home(ends[1])], words }))
      .filter(({ ends }) => ends.every((char) => chars.isShown(char)))
      .filter(({ ends: [one, other] }) => ![...line(one, -1), ...line(one, 1)].includes(other));
  }
}
