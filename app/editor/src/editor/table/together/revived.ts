/** A colleague who moves a row or a column before hearing of the user's deletion there writes the deleted letters anew. */
import type { Transaction } from "@codemirror/state";

import { type Copy, copiesOf, hasCell } from "./copies.ts";
import type { EditedCell, Place } from "./edited-cells.ts";

/** A cell as the user left it, and as a colleague's change has written it. */
export interface Versions {
  own: string;
  theirs: string;
}

/** What has become of a cell that the user edited. */
export interface Fate {
  place: Place;
  edit: EditedCell;
  /** Whether the colleague may have taken it away. */
  isTaken: boolean;
  /** The colleague's copy of it, if that gets the user's text. */
  fixed: Copy | undefined;
}

/** Whether the user's deletions may be repeated in a copy. Once the server has them, somebody may be restoring the old text on purpose. */
export function mayDeleteAgain(copy: Copy, edit: EditedCell): boolean {
  return (edit.isUnconfirmed() || (edit.isRecent && copy.isMoved)) && !copy.isAmbiguous();
}

/** Returns both versions of each cell of which a copy that is not fixed may have something that the user deleted. */
export function doubtsAbout(tr: Transaction, fates: Fate[]): Versions[] {
  const settled = new Set(fates.map(({ fixed }) => fixed?.cell.from));
  return fates.flatMap(({ place, edit, isTaken, fixed }) => {
    const own = place.grid.text(place.cell);
    const wordsBack = ({ text }: Copy): number => edit.deleted.filter((word) => text.split(word).length > own.split(word).length).length;
    const copies = copiesOf(tr, place, edit.versions).filter((copy) => !settled.has(copy.cell.from) && wordsBack(copy) > 0);
    const isOldText = ({ text }: Copy): boolean => (isTaken || edit.isRecent) && edit.versions.includes(text) && !hasCell(place.grid, text);
    const isLikely = ({ fit }: Copy): boolean => isTaken && edit.isRecent && fit >= (fixed?.fit ?? 0);
    const theirs = copies.find(isOldText) ?? copies.filter(isLikely).sort((one, other) => wordsBack(other) - wordsBack(one))[0];
    return theirs ? { own, theirs: theirs.text } : [];
  });
}
