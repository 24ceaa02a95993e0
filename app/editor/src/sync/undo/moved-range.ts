/** Finds the text that the user has moved, with what colleagues have written in it since. */
import { type Char, isNewer } from "../moves/chars.ts";
import type { Moves } from "../moves/moves.ts";
import type { Move, Piece } from "../moves/report.ts";

/** Returns the shown characters of one of a move's pieces, in their order. A part that a colleague has moved elsewhere stays there. */
export function movedRange({ chars, lineage }: Moves, { pieces, seen }: Move, piece: Piece, rank: (char: Char) => number): Char[] {
  const homes = new Set(piece.source.map((char) => lineage.home(char)));
  const parts = new Map<Piece | undefined, Char[]>();
  for (const home of homes) {
    const part = parts.get(lineage.pieceOf(home));
    if (part) part.push(home);
    else parts.set(lineage.pieceOf(home), [home]);
  }
  const main = [...parts.values()].reduce((one, other) => (other.length > one.length ? other : one));
  // Letters from the middle may have followed another move, so only the ends mark the range.
  const [first, last] = [main[0]!, main.at(-1)!].sort((a, b) => rank(a) - rank(b)) as [Char, Char];
  const middle = (first === last ? [first] : [first, ...(chars.between(first, last) ?? []), last]).filter((char) => chars.isShown(char));
  const shown = [...homes].filter((char) => chars.isShown(char));
  /** Whether a character has come to stand beside another since the move. Later moves that took both do not count. */
  const hasJoined = (char: Char, other: Char): boolean => {
    const [its, others] = [lineage.pieceOf(char), lineage.pieceOf(other)];
    if (its && its === others) return hasJoined(its.source[char - its.copy]!, its.source[other - its.copy]!);
    // If the user's text has followed its line to another place, then it is the one that has joined.
    return !pieces.includes(its!) && isNewer(pieces.includes(others!) ? char : lineage.root(char), seen);
  };
  // Words that were typed, moved or restored at an edge belong to the range if they are all that stands between it and its line's end.
  const edge = (char: Char, side: -1 | 1): Char[] => {
    const line = chars.shownBeyond({ char, side }, Infinity, (next) => !homes.has(next) && /[\n|]/.test(chars.letter(next)));
    const own = line.slice(0, line.indexOf(shown.at(side < 0 ? 0 : -1)!) + 1);
    const outer = own.at(-1) ?? char;
    if (/[\n|]/.test(chars.letter(outer)) && (side > 0 || chars.letter(outer) === "\n")) return own;
    const typed = chars.shownBeyond({ char: outer, side }, Infinity, (next) => !hasJoined(next, outer) || /[\n|]/.test(chars.letter(next)));
    const isWhole = /^[\n|]?$/.test(chars.letter(chars.shownBeyond({ char: typed.at(-1) ?? outer, side }, 1)[0]));
    return isWhole ? [...own, ...typed] : own;
  };
  return [...edge(first, -1).reverse(), ...middle, ...edge(last, 1)];
}
