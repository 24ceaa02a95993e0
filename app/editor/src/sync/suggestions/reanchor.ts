/** Prepares suggestions for sending that were made for an older text. None is moved to other words: only the server can tell a move from a twin. */
import type * as Y from "yjs";

import type { SuggestedEdit } from "../../base/contract/contract.ts";
import { resolveEdit, encodeEdits } from "./resolved-edits.ts";
import type { EditText, Suggestion } from "./request.ts";
import { locateOriginal } from "./apply.ts";
import { editsOf } from "./edits.ts";
import { changesOf, toText, type Hunk } from "./hunks.ts";

/** `accepted` has, by the id of a follow-up, the accepted edits that it builds on. A suggestion whose text has not arrived yet is left unchanged. */
export function reanchor(text: Y.Text, suggested: readonly Suggestion[], accepted: ReadonlyMap<string, readonly EditText[]>): Suggestion[] {
  const now = text.toString();
  const base = toText(now);
  return suggested.map(({ thread, edits }) => {
    const before = accepted.get(thread);
    const hunks = edits.map((edit) => hunkOf(text, now, edit, before));
    if (hunks.includes("unknown")) return { thread, edits };
    const known = hunks.filter((hunk) => typeof hunk !== "string");
    if (known.length < edits.length) return { thread, edits, outdated: true };
    return { thread, edits: encodeEdits(text, editsOf(base, changesOf(known, base.length))) };
  });
}

function hunkOf(text: Y.Text, now: string, edit: SuggestedEdit, accepted: readonly EditText[] | undefined): Hunk | "unknown" | "changed" {
  const { original, replacement } = edit;
  const place = resolveEdit(text, edit);
  // An empty original means that it was made for an empty document.
  if (original === "" && now !== "") return { from: now.length, to: now.length, insert: toText(`\n\n${replacement}`) };
  if (!place) return "unknown";
  const held = now.slice(place.from, place.to);
  // The positions of a follow-up are those of the words that the acceptance replaces.
  const located = accepted ? locateOriginal(text, now, edit) : held === original ? place : null;
  if (located) return { from: located.from, to: located.to, insert: toText(replacement) };
  return accepted?.some((one) => one.original === held) ? "unknown" : "changed";
}
