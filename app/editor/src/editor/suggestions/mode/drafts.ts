/** Assigns edits to suggestions. An edit keeps the id of the suggestion that was at its position as the text changes. */
import type { EditText } from "../../../sync/suggestions/request.ts";
import type { Edit } from "../../../sync/suggestions/edits.ts";
import { touches } from "../../../sync/suggestions/hunks.ts";

/** A suggestion being typed: one edit, or several that were made together and are decided together. */
export interface Draft {
  /** Also the id of its thread. */
  readonly id: string;
  /** In document order. */
  readonly edits: readonly Edit[];
}

/** The server's limit. Further edits go into another suggestion. */
export const MAX_EDITS = 100;

/** Groups edits into drafts. `before` must use the same offsets, and unclaimed edits form one new suggestion. */
export function groupIntoDrafts(edits: readonly Edit[], before: readonly Draft[], newId: () => string): Draft[] {
  const owners = before.flatMap(({ id, edits }) => edits.map(({ from, to }) => ({ id, from, to }))).sort((a, b) => a.from - b.from);
  const named = new Map<string, Edit[]>();
  let fresh = "";
  let next = 0;
  for (const edit of edits) {
    while (next < owners.length && owners[next]!.to < edit.from) next += 1;
    const owner = owners[next];
    let id = owner && touches(owner, edit) ? owner.id : (fresh ||= newId());
    // Past the limit, the previous owner no longer matters.
    while ((named.get(id)?.length ?? 0) >= MAX_EDITS) id = fresh = fresh === id || fresh === "" ? newId() : fresh;
    named.set(id, [...(named.get(id) ?? []), edit]);
  }
  const known = new Map(before.map((draft) => [draft.id, draft]));
  return [...named].map(([id, edits]) => unchanged(known.get(id), edits) ?? { id, edits });
}

/** Returns the same object for an unchanged draft, so that callers can compare by identity. */
function unchanged(draft: Draft | undefined, edits: readonly Edit[]): Draft | null {
  return draft && sameEdits(draft.edits, edits) ? draft : null;
}

/** Whether the edits have the same text and positions. */
export function sameEdits(some: readonly Edit[], others: readonly Edit[]): boolean {
  return sameText(some, others) && some.every((edit, n) => edit.from === others[n]!.from && edit.to === others[n]!.to);
}

/** Whether the edits have the same text, ignoring positions. */
export function sameText(some: readonly EditText[], others: readonly EditText[]): boolean {
  return (
    some.length === others.length &&
    some.every((edit, n) => edit.original === others[n]!.original && edit.replacement === others[n]!.replacement)
  );
}

/** Like `sameText`, but allows a long edit to be split into adjacent ones. */
export function sameJoinedText(some: readonly EditText[], others: readonly EditText[]): boolean {
  const all = (edits: readonly EditText[], part: keyof EditText) => edits.map((edit) => edit[part]).join("");
  return all(some, "original") === all(others, "original") && all(some, "replacement") === all(others, "replacement");
}
