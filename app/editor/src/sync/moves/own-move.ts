/** Works out the pieces of the user's own move from what its Yjs transactions delete and insert. */
import * as Y from "yjs";

import { align, isSameText } from "./align.ts";
import { type Char, type Chars, charsOf, type Clocks, isNewer, charOf, type Stretch, textOf } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import { asPassage, type Piece } from "./report.ts";

/** One side of an edit. */
export interface Side extends Stretch {
  /** The characters that do not directly follow the one before them. */
  starts: Set<Char>;
}

export interface Edit {
  deleted: Side;
  inserted: Side;
  seen: Clocks;
}

const emptySide = (): Side => ({ chars: [], text: "", starts: new Set() });

/** Returns a transaction as one edit, or as one for each line. Call it before Yjs forgets the deleted text. */
export function readEdits(chars: Chars, tr: Y.Transaction, isByLine: boolean): Edit[] {
  const begin = (): Edit => ({ deleted: emptySide(), inserted: emptySide(), seen: tr.beforeState });
  const edits = [begin()];
  const open = new Set<Side>();
  for (const item of chars.items()) {
    const edit = edits.at(-1)!;
    const side = isNewer(charOf(item.id), tr.beforeState) ? edit.inserted : Y.isDeleted(tr.deleteSet, item.id) ? edit.deleted : null;
    if (side) {
      if (!open.has(side)) side.starts.add(charOf(item.id));
      open.add(side);
      for (const char of charsOf(item)) side.chars.push(char);
      side.text += textOf(item);
    } else if (!item.deleted) {
      open.clear();
      if (isByLine && edit.deleted.text + edit.inserted.text !== "" && textOf(item).includes("\n")) edits.push(begin());
    }
  }
  return edits;
}

/** Returns nothing if the inserted text is another. Only those characters move that `isHeld` accepts. */
export function piecesOf(chars: Chars, lineage: Lineage, deleted: Side, inserted: Side, isHeld: (char: Char) => boolean): Piece[] {
  const matches = align(deleted.text, inserted.text);
  const pieces: Omit<Piece, "size">[] = [];
  for (const { from, to, length } of matches) {
    let piece: Omit<Piece, "size"> | null = null;
    for (let at = 0; at < length; at++) {
      const [char, copy] = [deleted.chars[from + at]!, inserted.chars[to + at]!];
      // A home that is shown is a second copy, which the user has not moved.
      const home = chars.isShown(lineage.home(char)) ? char : lineage.home(char);
      const before = piece?.source.at(-1);
      // A colleague may have moved a part of the text between the cut and the paste.
      const isBeside =
        before === deleted.chars[from + at - 1] ? home === char : before! < home && lineage.pieceOf(before!) === lineage.pieceOf(home);
      if (!isBeside || deleted.starts.has(char) || inserted.starts.has(copy) || !isHeld(char)) piece = null;
      if (!isHeld(char)) continue;
      piece ??= { source: [], copy, isRestored: false };
      if (piece.source.length === 0) pieces.push(piece);
      piece.source.push(home);
    }
  }
  return asPassage(pieces);
}

export function isPasteOf(cut: Side, pasted: Side): boolean {
  return isSameText(cut.text, pasted.text, align(cut.text, pasted.text));
}
