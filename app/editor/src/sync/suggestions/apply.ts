/** Applies suggestions as plain text edits, so that refused ones can still be shown, downloaded or moved to another proposal. */
import * as Y from "yjs";

import type { SuggestedEdit } from "../../base/contract/contract.ts";
import { resolveEdit, type ResolvedEdit } from "./resolved-edits.ts";

/** Returns a copy of the document with the edits applied. */
export function withSuggestions(shared: Y.Text, suggested: readonly SuggestedEdit[]): Y.Doc {
  const doc = new Y.Doc();
  if (shared.doc) Y.applyUpdate(doc, Y.encodeStateAsUpdate(shared.doc));
  applyEdits(doc.getText("content"), suggested);
  return doc;
}

/** Applies edits to a text. Those that no longer fit are appended, so that nothing is lost. */
export function applyEdits(text: Y.Text, suggested: readonly SuggestedEdit[]): void {
  const now = text.toString();
  const unplaced: string[] = [];
  const edits = suggested.flatMap((edit) => locateOriginal(text, now, edit) ?? (unplaced.push(edit.replacement), []));
  // Applied from the end, so that earlier offsets stay valid.
  let end = now.length;
  for (const { from, to, replacement } of edits.sort((a, b) => b.from - a.from)) {
    if (to <= end) {
      text.delete(from, to - from);
      text.insert(from, replacement);
      end = from;
    } else {
      unplaced.push(replacement);
    }
  }
  const lost = unplaced.filter((replacement) => replacement !== "");
  if (lost.length > 0) text.insert(text.length, ["", "Suggested, for words that have changed since:", ...lost].join("\n\n"));
}

/** Finds an edit's original text at its position, or next to it if someone retyped it. */
export function locateOriginal(text: Y.Text, now: string, edit: SuggestedEdit): ResolvedEdit | null {
  const { original } = edit;
  const place = resolveEdit(text, edit);
  if (!place || now.slice(place.from, place.to) === original) return place;
  const from = original === "" ? -1 : now.indexOf(original, Math.max(0, place.from - original.length));
  return from < 0 || from > place.to ? null : { ...place, from, to: from + original.length };
}
