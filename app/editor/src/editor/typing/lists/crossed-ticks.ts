/**
 * Two people who tick a task at the same moment each write a letter into its box, which is then no box. This deletes all but the first letter. Every
 * editor keeps the same one and writes nothing, so any number of them may do it.
 */
import type { Extension, Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";
import * as Y from "yjs";

import type { SharedText } from "../../../sync/shared-text.ts";
import type { TextRange } from "../../../markdown/table/cells.ts";
import { surplusMarkers } from "./crossed-markers.ts";

const CROWDED_BOX = /^([\s>]*(?:(?:[-+*]|\d+[.)])\s+)+\[)([ xX]{2,9})\](?!\S)/;

/** Undo does not track this origin, because it would bring the second letter back. */
const ORIGIN = "crossed ticks";

type Shared = Pick<SharedText, "text" | "watchUnconfirmed"> & { undo: Y.UndoManager };

/** Returns the boxes with several letters that a transaction has written in. */
function crowdedBoxes({ changes, newDoc }: Transaction): TextRange[] {
  const boxes = new Map<number, TextRange>();
  changes.iterChangedRanges((_fromA, _toA, start, end) => {
    const line = newDoc.lineAt(start);
    const [, before, letters] = (start < end && CROWDED_BOX.exec(line.text)) || [];
    if (!before || !letters) return;
    const box = { from: line.from + before.length, to: line.from + before.length + letters.length };
    if (box.from <= start && end <= box.to) boxes.set(box.from, box);
  });
  return [...boxes.values()];
}

/** Whether the second letter was written in ignorance of the first, and the reverse. Otherwise somebody is typing in the box, in Source. */
function areCrossed({ store }: Y.Doc, first: Y.ID, second: Y.ID): boolean {
  return !Y.compareIDs(Y.getItem(store, first).rightOrigin, second) && !Y.compareIDs(Y.getItem(store, second).origin, first);
}

/** Returns the letters to delete after a transaction that has come from the shared text, whose positions it has. */
export function surplusLetters(shared: Shared, tr: Transaction): Y.RelativePosition[] {
  const { text, undo } = shared;
  const doc = text.doc!;
  return crowdedBoxes(tr).flatMap(({ from, to }) => {
    const letters = Array.from({ length: to - from }, (_, at) => Y.createRelativePositionFromTypeIndex(text, from + at));
    const ids = letters.map(({ item }) => item!);
    // An editor that only looks on writes nothing, because that would make its user an author.
    const isWriter = ids.some(({ client }) => client === doc.clientID) || shared.watchUnconfirmed()();
    const isUndone = undo.undoing || undo.redoing;
    const isClash = (id: Y.ID, at: number): boolean => id.client !== ids[at]!.client && (isUndone || areCrossed(doc, ids[at]!, id));
    return isWriter && ids.slice(1).every(isClash) ? letters.slice(1) : [];
  });
}

export function deleteLetters(text: Y.Text, letters: Y.RelativePosition[]): void {
  const doc = text.doc!;
  for (const letter of letters) {
    const at = Y.createAbsolutePositionFromRelativePosition(letter, doc, false);
    if (at && !Y.getItem(doc.store, letter.item!).deleted) doc.transact(() => text.delete(at.index, 1), ORIGIN);
  }
}

export function fixCrossedTicks(shared: SharedText): Extension {
  return EditorView.updateListener.of(({ transactions, state }) => {
    const tr = transactions.at(-1);
    if (!tr?.docChanged || shared.mode !== "writing" || state.readOnly) return;
    const letters = [...(tr.annotation(ySyncAnnotation) ? surplusLetters(shared, tr) : []), ...surplusMarkers(shared.text, tr)];
    // While Yjs is reporting a change, the view would lag behind another one.
    if (letters.length > 0) queueMicrotask(() => deleteLetters(shared.text, letters));
  });
}
