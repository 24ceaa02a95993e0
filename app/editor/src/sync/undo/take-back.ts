/** Takes back one undo step in the text as it is now. */
import * as Y from "yjs";

import { type Char, charOf, charsFrom, charsOf, type Clocks, idOf, isNewer } from "../moves/chars.ts";
import type { Moves } from "../moves/moves.ts";
import { asPassage, type Move, type Piece } from "../moves/report.ts";
import { movedRange } from "./moved-range.ts";
import { writeBack } from "./write-back.ts";

type DeleteSet = ReturnType<typeof Y.createDeleteSet>;

export interface Step {
  insertions: DeleteSet;
  deletions: DeleteSet;
  /** The clocks from before the step. */
  seen: Clocks;
  /** The deletions of the steps before it. */
  before: readonly DeleteSet[];
}

/** A table's row or cell, or a block of code. Without these signs, the words inside would fall out. */
const FRAME = /\|\s*$|^[\s>]*(```|~~~|\$\$)/m;
/** A link's address is not longer. In UTF-16 units. */
const MAX_MARKUP = 2_000;

/** Returns the moves to report. */
export function takeBack(moves: Moves, tr: Y.Transaction, step: Step): Move[] {
  const { chars, lineage } = moves;
  const inserted = [...step.insertions.clients].flatMap(([client, runs]) =>
    runs.flatMap(({ clock, len }) => charsFrom(charOf({ client, clock }), len)),
  );
  const pieces = [...new Set(inserted.map((char) => lineage.pieceOf(char)))].filter((piece): piece is Piece => piece?.isRestored === false);
  const returns = returnsOf(moves, pieces, step);
  const homes = inserted.filter((char) => !returns.has(lineage.pieceOf(char)!)).map((char) => lineage.home(char));
  const doomed = new Set(homes.filter((char) => chars.isShown(char)));
  for (const char of [...returns.values()].flat()) doomed.delete(char);
  if (returns.size === 0 && holdsOthersWords(moves, [...doomed], step.seen)) return [];
  // A paste that goes back at once also needs the margins that its cut took.
  const cuts = step.before.filter((deletions) => [...returns.keys()].some(({ source }) => Y.isDeleted(deletions, idOf(source[0]!))));
  const deleted = deletedItems(tr, Y.mergeDeleteSets([step.deletions, ...cuts]), step.insertions);
  const moved = [...returns].flatMap(([{ source }, range]) =>
    range.length > 0 ? { places: source, homes: range, text: chars.read(range) } : [],
  );
  const written = writeBack(moves, tr, deleted, moved, step.seen);
  chars.delete(tr, doomed);
  // A second copy may show these letters already, so that nothing was written for them.
  const wanted = deleted.flatMap(charsOf);
  moves.own.setDeleted(wanted, false);
  moves.traces.noteUndo(wanted);
  // Typed letters that are in a colleague's clipboard must not come back with the paste.
  moves.own.setDeleted(
    inserted.filter((char) => !lineage.pieceOf(char)),
    true,
  );
  // A colleague's markers split the run of the user's letters.
  for (const char of doomed) if (chars.itemOf(char) !== chars.itemOf(char - 1)) chars.delete(tr, emptyMarkup(moves, char, step.seen));
  return [
    { pieces: asPassage(written.moved), seen: tr.beforeState },
    { pieces: asPassage(written.restored), seen: step.seen },
  ];
}

/**
 * Returns the pieces that move back, each with its text as it is now. A paste only goes back if a colleague has written in it, whose words
 * would otherwise be gone until the cut is undone too.
 */
function returnsOf(moves: Moves, pieces: Piece[], { insertions, deletions, seen }: Step): Map<Piece, Char[]> {
  if (pieces.length === 0) return new Map();
  const { lineage } = moves;
  const [rank, taken] = [moves.chars.ranks(), new Set<Char>()];
  const homes = new Set(pieces.flatMap(({ source }) => source.map((char) => lineage.home(char))));
  // The marks and margins that the step itself has added fit only the new place.
  const isAdded = (char: Char): boolean => !homes.has(char) && Y.isDeleted(insertions, idOf(lineage.root(char)));
  const ranges = pieces.map((piece) => {
    const range = movedRange(moves, { pieces, seen }, piece, rank).filter((char) => !taken.has(char) && !isAdded(char));
    for (const char of range) taken.add(char);
    return [piece, range] as const;
  });
  const isTouched = [...taken].some((char) => !homes.has(char));
  return new Map(ranges.filter(([{ source }]) => isTouched || Y.isDeleted(deletions, idOf(source[0]!))));
}

function deletedItems(tr: Y.Transaction, deletions: DeleteSet, insertions: DeleteSet): Y.Item[] {
  const items: Y.Item[] = [];
  // The first pass splits the items that were typed and deleted in one step.
  Y.iterateDeletedStructs(tr, insertions, () => undefined);
  Y.iterateDeletedStructs(tr, deletions, (item) => {
    if (item instanceof Y.Item && !Y.isDeleted(insertions, item.id)) items.push(item);
  });
  return items;
}

/** Whether the step has made a table, a row, a column or a block of code in which a colleague has written since. */
function holdsOthersWords({ chars, lineage, own }: Moves, inserted: readonly Char[], seen: Clocks): boolean {
  if (!FRAME.test(chars.read(inserted))) return false;
  const all = new Set(inserted);
  return inserted.some((char) => {
    const inside =
      all.has(char + 1) && chars.itemOf(char) === chars.itemOf(char + 1)
        ? []
        : chars.shownBeyond({ char, side: 1 }, Infinity, (next) => all.has(next) || !isNewer(next, seen));
    const isEnclosed = inside.length > 0 && all.has(chars.shownBeyond({ char: inside.at(-1)!, side: 1 }, 1)[0]!);
    return isEnclosed && inside.some((each) => !own.has(lineage.root(each)) && /\S/.test(chars.letter(each)));
  });
}

/** Returns the signs that a colleague put around words, if nothing is left between those signs. */
function emptyMarkup({ chars }: Moves, gone: Char, seen: Clocks): Char[] {
  const side = (way: -1 | 1): Char[] => chars.shownBeyond({ char: gone, side: way }, MAX_MARKUP, (char) => !isNewer(char, seen));
  const [left, right] = [side(-1), side(1)];
  const [opening, closing] = [chars.read(left), chars.read(right)];
  let [opened, closed] = [0, 0];
  for (;;) {
    const sign = opening[opened] ?? "";
    const end =
      sign === "[" ? /^\]\([^)\n]*\)/.exec(closing.slice(closed))?.[0] : /[*_~`]/.test(sign) && closing[closed] === sign ? sign : undefined;
    if (end === undefined) return [...left.slice(0, opened), ...right.slice(0, closed)];
    [opened, closed] = [opened + 1, closed + end.length];
  }
}
