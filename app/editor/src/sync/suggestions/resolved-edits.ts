/** Converts suggested edits between their wire form and offsets in the shared text. */
import type { Text } from "@codemirror/state";
import type * as Y from "yjs";

import type { SuggestedEdit } from "../../base/contract/contract.ts";
import { decodePosition, encodePosition } from "../positions/relative-position.ts";

/** An edit with offsets in the shared text. */
export interface ResolvedEdit {
  from: number;
  to: number;
  original: string;
  replacement: string;
}

/** Returns null if the edit's position is not known here, or not yet. */
export function resolveEdit(text: Y.Text, { start, end, original, replacement }: SuggestedEdit): ResolvedEdit | null {
  // An empty text has no relative positions and only one possible place.
  if (start === "") return original === "" && text.length === 0 ? { from: 0, to: 0, original, replacement } : null;
  const from = decodePosition(text, start);
  const to = decodePosition(text, end);
  return from === null || to === null || from > to ? null : { from, to, original, replacement };
}

/** Returns null unless every edit resolves. */
export function resolveEdits(text: Y.Text, edits: readonly SuggestedEdit[]): ResolvedEdit[] | null {
  const resolved = edits.map((edit) => resolveEdit(text, edit)).filter((edit) => edit !== null);
  return resolved.length === edits.length && resolved.length > 0 ? resolved : null;
}

/** Whether the edit's original text is still at its position. */
export function isOriginalIntact(base: Text, { from, to, original }: ResolvedEdit): boolean {
  return to <= base.length && base.sliceString(from, to) === original;
}

/** Converts edits to their wire form. */
export function encodeEdits(text: Y.Text, edits: readonly ResolvedEdit[]): SuggestedEdit[] {
  return edits.flatMap(splitEdit).map(({ from, to, original, replacement }) => ({
    start: encodePosition(text, from, 0),
    end: encodePosition(text, to, -1),
    original,
    replacement: wellFormed(replacement),
  }));
}

/** The server's limit on an edit's original text, in UTF-16 units. */
const MAX_ORIGINAL_LENGTH = 10_000;

/** Splits a long edit into adjacent edits, one of which carries the replacement. */
function splitEdit(edit: ResolvedEdit): ResolvedEdit[] {
  const cut: ResolvedEdit[] = [];
  for (let at = 0; at < edit.original.length || cut.length === 0; ) {
    const end = /[\ud800-\udbff]/.test(edit.original[at + MAX_ORIGINAL_LENGTH - 1] ?? "") ? at + MAX_ORIGINAL_LENGTH - 1 : at + MAX_ORIGINAL_LENGTH;
    const original = edit.original.slice(at, end);
    cut.push({ from: edit.from + at, to: edit.from + at + original.length, original, replacement: "" });
    at = end;
  }
  // An edit that changes nothing is invalid.
  const changed = cut.find(({ original }) => original !== edit.replacement);
  if (changed) changed.replacement = edit.replacement;
  return cut;
}

/** Replaces lone surrogates, which broken input methods can type and the server rejects. */
function wellFormed(text: string): string {
  return text.replace(/[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g, "\ufffd");
}
