/** The suggestion overlay as editor state. In suggesting mode, typing goes only into it. */
import { EditorState, StateEffect, StateField, Transaction, type Extension, type TransactionSpec } from "@codemirror/state";
import { uuidv4 } from "lib0/random";

import { cleanText } from "../../basics/clean-text.ts";
import { viewOverlay } from "../../../sync/positions/base-text.ts";
import { applyTyping, emptyOverlay, type Overlay, type Step } from "./overlay.ts";

const setOverlay = StateEffect.define<Overlay>();

/** Starts empty, with the view showing the shared text. */
export const overlayField = StateField.define<Overlay>({
  create: (state) => emptyOverlay(state.doc),
  update(overlay, tr) {
    for (const effect of tr.effects) if (effect.is(setOverlay)) return effect.value;
    return tr.docChanged ? applyTyping(overlay, tr.changes, tr.newDoc, newId) : overlay;
  },
  provide: (field) => viewOverlay.from(field),
});

/** Not `crypto.randomUUID`, which is unavailable without TLS. */
export const newId = uuidv4;

/** Returns a transaction for a step that the user did not type, so it skips undo history and filters. */
export function stepSpec({ overlay, view }: Step): TransactionSpec {
  return {
    changes: view,
    effects: setOverlay.of(overlay),
    annotations: [Transaction.addToHistory.of(false), Transaction.remote.of(true)],
    filter: false,
  };
}

/** Replaces the overlay without changing the text. */
export function overlaySpec(overlay: Overlay): TransactionSpec {
  return { effects: setOverlay.of(overlay) };
}

/** Normalises all inserted text as `cleanText` does, whatever its source. */
export const cleanTyping: Extension = EditorState.transactionFilter.of((tr) => {
  if (!tr.docChanged) return tr;
  const repairs: { from: number; to: number; insert: string }[] = [];
  tr.changes.iterChanges((_fromA, _toA, fromB, _toB, inserted) => {
    for (const found of inserted.toString().matchAll(/\r\n?|[\u0000\ufeff]/g)) {
      const from = fromB + found.index;
      repairs.push({ from, to: from + found[0].length, insert: cleanText(found[0]) });
    }
  });
  return repairs.length === 0 ? tr : [tr, { changes: repairs, sequential: true }];
});
