/** Writes the text of an undone step back to its place, wherever colleagues have moved that place. */
import * as Y from "yjs";

import { type Char, charOf, type Chars, charsOf, type Clocks, idOf, isNewer, type Spot, textOf } from "../moves/chars.ts";
import type { Moves } from "../moves/moves.ts";
import { movedPlace } from "../moves/place.ts";
import type { Piece } from "../moves/report.ts";

/** Text that is written as one piece. Its `places` are where it stood before the step, and its `homes` are what last stood for it. */
export interface Group {
  places: Char[];
  homes: Char[];
  text: string;
}

type Written = Record<"moved" | "restored", Omit<Piece, "size">[]>;

/** Restores the `deleted` items, and returns the `moved` text. `seen` is from before the step. */
export function writeBack(moves: Moves, tr: Y.Transaction, deleted: readonly Y.Item[], moved: readonly Group[], seen: Clocks): Written {
  const { chars } = moves;
  const rank = chars.ranks();
  const restored = groupsOf(
    moves,
    deleted.toSorted((a, b) => rank(charOf(a.id)) - rank(charOf(b.id))),
  );
  const groups = [...restored, ...moved].sort((a, b) => rank(a.places[0]!) - rank(b.places[0]!));
  const others = new Set([...deleted.flatMap(charsOf), ...groups.flatMap(({ places }) => places)]);
  const written: Written = { moved: [], restored: [] };
  const rows = rowsOf(moves, groups, seen, others).map((row) => {
    const [first, last] = [row[0]!.places[0]!, row.at(-1)!.places.at(-1)!];
    const text = row.map((group) => group.text).join("");
    const spot =
      movedPlace(chars, moves.lineage, { first, last, text, others, seen: isNewer(first, seen) ? null : seen }) ??
      afterTyping(chars, last, text, seen);
    return { row, spot: moved.some(({ homes }) => homes.includes(spot?.char ?? NaN)) ? null : spot };
  });
  for (const { row, spot } of rows) {
    let next: Spot | null = spot;
    for (const group of row) {
      const { places, homes, text } = group;
      const copy = chars.insert(tr, next ?? { char: places[0]!, side: -1 }, text);
      next &&= { char: copy + text.length - 1, side: 1 };
      const isRestored = places[0] === homes[0];
      if (isRestored) leadPositions(tr, homes, copy);
      written[moved.includes(group) ? "moved" : "restored"].push({ source: homes, copy, isRestored });
    }
  }
  for (const { homes } of moved) chars.delete(tr, homes);
  return written;
}

/** Groups the characters that are still gone because of the user. A character that the user has cut and pasted returns to where it was cut. */
function groupsOf({ chars, lineage, own }: Moves, items: readonly Y.Item[]): Group[] {
  const groups: Group[] = [];
  const continues = ({ places, homes }: Group, place: Char, home: Char): boolean => {
    const [before, previous] = [places.at(-1)!, homes.at(-1)!];
    if (place === home) return previous === home - 1 && chars.itemOf(place) === chars.itemOf(before);
    const isInOrder = previous < home && lineage.pieceOf(previous) === lineage.pieceOf(home);
    return isInOrder && chars.between(before, place, (char) => !chars.isShown(char)) !== null;
  };
  for (const item of items) {
    textOf(item)
      .split("")
      .forEach((letter, at) => {
        let place = charOf(item.id) + at;
        const home = lineage.home(place);
        if (!own.isDeleted(home) || chars.isShown(home)) return;
        for (let copy = lineage.copyOf(place); copy !== undefined && !own.has(copy); copy = lineage.copyOf(place)) place = copy;
        if (groups.length === 0 || !continues(groups.at(-1)!, place, home)) groups.push({ places: [], homes: [], text: "" });
        const group = groups.at(-1)!;
        group.places.push(place);
        group.homes.push(home);
        group.text += letter;
      });
  }
  return groups;
}

/** Joins the groups that stood side by side, because those share their neighbours. */
function rowsOf({ chars, lineage }: Moves, groups: readonly Group[], seen: Clocks, others: ReadonlySet<Char>): Group[][] {
  const rows: Group[][] = [];
  const wasAbsent = (char: Char): boolean =>
    others.has(char) || isNewer(char, seen) || (!chars.isShown(char) && !isNewer(lineage.copyOf(char) ?? char, seen));
  for (const group of groups) {
    const last = rows.at(-1)?.at(-1)?.places.at(-1);
    const isBeside = last !== undefined && chars.between(last, group.places[0]!, wasAbsent) !== null;
    if (isBeside) rows.at(-1)!.push(group);
    else rows.push([group]);
  }
  return rows;
}

/** Yjs puts typed letters behind deleted ones. Letters that were added to a line must stay in front of the lines that return there. */
function afterTyping(chars: Chars, last: Char, text: string, seen: Clocks): Spot | null {
  const endsTyping = (char: Char): boolean => !isNewer(char, seen) || chars.letter(char) === "\n";
  const char = text.startsWith("\n") ? chars.shownBeyond({ char: last, side: 1 }, Infinity, endsTyping).at(-1) : undefined;
  return char === undefined ? null : { char, side: 1 };
}

/** As after Yjs's own undo, positions in the deleted text then lead to the new text. */
function leadPositions(tr: Y.Transaction, deleted: readonly Char[], copy: Char): void {
  Y.getItemCleanEnd(tr, tr.doc.store, idOf(deleted.at(-1)!));
  Y.getItemCleanStart(tr, idOf(deleted[0]!)).redone = idOf(copy);
}
