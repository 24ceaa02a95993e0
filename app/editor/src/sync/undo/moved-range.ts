/** Finds the text that the user has moved, with what colleagues have written in it since. */
import { type Char, type Clocks, isNewer } from "../moves/chars.ts";
import type { Moves } from "../moves/moves.ts";
import type { Piece } from "../moves/report.ts";

/** Returns the shown characters in their order. A part that a colleague has moved elsewhere stays there. `seen` is from before the move. */
export function movedRange({ chars, lineage }: Moves, piece: Piece, rank: (char: Char) => number, seen: Clocks): Char[] {
  const homes = new Set(piece.source.map((char) => lineage.home(char)));
  const parts = new Map<Piece | undefined, Char[]>();
  for (const home of homes) {
    const part = parts.get(lineage.pieceOf(home));
    if (part) part.push(home);
    else parts.set(lineage.pieceOf(home), [home]);
  }
  const main = [...parts.values()].reduce((one, other) => (other.length > one.length ? other : one)).sort((a, b) => rank(a) - rank(b));
  const [first, last] = [main[0]!, main.at(-1)!];
  const middle = (first === last ? [first] : [first, ...(chars.between(first, last) ?? []), last]).filter((char) => chars.isShown(char));
  // Words that were typed at an edge belong to the range if they are all that stands between it and its line's end.
  const edge = (char: Char, side: -1 | 1): Char[] => {
    const line = chars.shownBeyond({ char, side }, Infinity, (next) => !homes.has(next) && /[\n|]/.test(chars.letter(next)));
    const own = line.slice(0, line.findLastIndex((next) => homes.has(next)) + 1);
    const outer = own.at(-1) ?? char;
    if (/[\n|]/.test(chars.letter(outer)) && (side > 0 || chars.letter(outer) === "\n")) return own;
    const typed = chars.shownBeyond(
      { char: outer, side },
      Infinity,
      (next) => !isNewer(lineage.root(next), seen) || /[\n|]/.test(chars.letter(next)),
    );
    const isWhole = /^[\n|]?$/.test(chars.letter(chars.shownBeyond({ char: typed.at(-1) ?? outer, side }, 1)[0]));
    return isWhole ? [...own, ...typed] : own;
  };
  return [...edge(first, -1).reverse(), ...middle, ...edge(last, 1)];
}
