/** Keeps the document of a closed editor, so that undo still works after a visit to another view of the proposal. */
import * as Y from "yjs";

import type { Moves } from "../moves/moves.ts";
import type { TextUndo } from "./text-undo.ts";

/** A document with its undo steps, which refer to deleted text that only this very document still has. */
export interface UndoableDoc {
  doc: Y.Doc;
  moves: Moves;
  undo: TextUndo;
  /** Whether the offline copy had all of it when its editor closed. */
  wasCopied: boolean;
}

/** Only the latest is kept, because a long text takes tens of megabytes. */
let parked: (UndoableDoc & { key: string }) | null = null;

export function park(key: string, undoable: UndoableDoc): void {
  parked?.doc.destroy();
  parked = { ...undoable, key };
}

/** Returns the parked document with this key, once, or null. */
export function unpark(key: string): UndoableDoc | null {
  if (parked?.key !== key) return null;
  const found = parked;
  parked = null;
  // The ids of unsent changes begin with the client id, so every editor needs its own.
  found.doc.clientID = new Y.Doc().clientID;
  return found;
}
