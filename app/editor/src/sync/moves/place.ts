/** Finds where the place of deleted text is now, after the text around it may have moved. */
import { type Char, type Chars, type Clocks, isNewer, type Spot } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import { sticksTo } from "./sticking.ts";

/** Deleted text that stood in a row. */
export interface Gap {
  first: Char;
  last: Char;
  text: string;
  /** The clocks from when it was deleted, or null if its neighbours are as old as itself. */
  seen: Clocks | null;
  /** Characters that were deleted with it, and so were not its neighbours. */
  others?: ReadonlySet<Char>;
}

/** A neighbour may have been deleted amid text that has moved again. Following further than this is no longer certain. */
const MAX_DEPTH = 20;

const isEdge = (letter: string): boolean => /^[\n|]?$/.test(letter);

/** Returns null if the place has stayed. */
export function movedPlace(chars: Chars, lineage: Lineage, gap: Gap, depth = 0): Spot | null {
  const neighbour = (spot: Spot): Char | undefined => {
    for (const [char, item] of chars.beyond(spot)) {
      const copy = lineage.copyOf(char);
      if ((gap.seen && isNewer(char, gap.seen)) || gap.others?.has(char)) continue;
      if (!item.deleted || (copy !== undefined && (!gap.seen || isNewer(copy, gap.seen)))) return char;
    }
    return undefined;
  };
  const olds = [neighbour({ char: gap.first, side: -1 }), neighbour({ char: gap.last, side: 1 })];
  const [left, right] = olds.map((char) => (char === undefined ? undefined : lineage.home(char)));
  const [hasLeftMoved, hasRightMoved] = [left !== olds[0], right !== olds[1]];
  const [before, after] = [chars.letter(left), chars.letter(right)];
  const isCarried = hasLeftMoved && hasRightMoved && lineage.pieceOf(left!) === lineage.pieceOf(right!);
  const side = sticksTo(before, gap.text, after) || (isCarried ? -1 : 0);
  // Words stay with a neighbour on their line that has stayed.
  const goes = side < 0 ? hasLeftMoved && (hasRightMoved || isEdge(after)) : side > 0 && hasRightMoved && (hasLeftMoved || isEdge(before));
  if (!goes) return null;
  const spot: Spot = side < 0 ? { char: left!, side: 1 } : { char: right!, side: -1 };
  if (chars.isShown(spot.char) || depth === MAX_DEPTH) return spot;
  return movedPlace(chars, lineage, { ...gap, first: spot.char, last: spot.char, seen: null }, depth + 1) ?? spot;
}
