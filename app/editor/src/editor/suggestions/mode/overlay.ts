/**
 * The user's suggestions as an overlay: the shared text, the changes from it to the view, and those changes grouped into drafts. Nothing here modifies
 * the shared text. CodeMirror's change sets are an operational transform and the shared text has one total order, so the overlay stays correct under any
 * remote change.
 *
 * An overlay costs less than a second Yjs document.
 */
import { ChangeSet, type Text } from "@codemirror/state";

import type { EditText } from "../../../sync/suggestions/request.ts";
import { editsNotIn, followUpId } from "../../../sync/suggestions/follow-up.ts";
import { groupIntoDrafts, sameJoinedText, sameEdits, type Draft } from "./drafts.ts";
import { editsOf, isNear, withoutNoOps, type Edit } from "../../../sync/suggestions/edits.ts";
import { changesOf, contains, hunksOf, toText, touches, type Hunk } from "../../../sync/suggestions/hunks.ts";

export interface Overlay {
  /** The shared text. */
  readonly base: Text;
  /** From the shared text to the view. */
  readonly changes: ChangeSet;
  readonly drafts: readonly Draft[];
  /** Versions that the server may have, newest last. Any of them may be accepted, whatever was typed since. */
  readonly sent: readonly SentDraft[];
}

export interface SentDraft extends Draft {
  /** Whether the user has edited it since. Its text can also change without that, because it includes context. */
  readonly typed: boolean;
}

/** A new overlay and the change that updates the view to match. */
export interface Step {
  overlay: Overlay;
  view: ChangeSet;
}

export function emptyOverlay(base: Text): Overlay {
  return { base, changes: ChangeSet.empty(base.length), drafts: [], sent: [] };
}

/** Applies the user's typing. `change` leads from the previous view to `view`. */
export function applyTyping(overlay: Overlay, change: ChangeSet, view: Text, newId: () => string): Overlay {
  const { base } = overlay;
  const changes = withoutNoOps(base, overlay.changes.compose(change), view);
  const drafts = groupIntoDrafts(editsOf(base, changes, view), overlay.drafts, newId);
  const same = new Set(drafts);
  const typed = new Set(overlay.drafts.filter((draft) => !same.has(draft)).map(({ id }) => id));
  const sent = typed.size === 0 ? overlay.sent : overlay.sent.map((state) => (typed.has(state.id) ? { ...state, typed: true } : state));
  return { base, changes, drafts, sent };
}

/** Records the current drafts as sent. Delivery is uncertain, so earlier versions stay too. */
export function markSent(overlay: Overlay, ids: ReadonlySet<string>): Overlay {
  const leaving = new Map(overlay.drafts.filter(({ id }) => ids.has(id)).map((draft) => [draft.id, draft]));
  const before = overlay.sent.filter(({ id, edits }) => !sameEdits(leaving.get(id)?.edits ?? [], edits));
  return { ...overlay, sent: [...before, ...[...leaving.values()].map((draft) => ({ ...draft, typed: false }))] };
}

/** Drops older sent versions once the server has confirmed the latest. */
export function markConfirmed(overlay: Overlay, ids: ReadonlySet<string>): Overlay {
  const last = new Map(overlay.sent.map((state) => [state.id, state]));
  return { ...overlay, sent: overlay.sent.filter((state) => !ids.has(state.id) || last.get(state.id) === state) };
}

/** Removes decided suggestions, whose edits at the time are in `had`. Anything typed since becomes a new suggestion. */
export function applyDecisions(overlay: Overlay, had: ReadonlyMap<string, readonly EditText[]>): Step {
  const ids = new Set(overlay.drafts.map(({ id }) => id));
  const drafts = overlay.drafts.flatMap((draft): Draft[] => {
    const before = had.get(draft.id);
    const isOld = before && overlay.sent.some(({ id, edits, typed }) => id === draft.id && !typed && sameJoinedText(edits, before));
    const since = before && !isOld && !sameJoinedText(draft.edits, before) ? editsNotIn(draft.edits, before) : [];
    if (since.length === 0) return [draft];
    let id = followUpId(draft.id);
    while (ids.has(id)) id = followUpId(id);
    return [{ id: draft.id, edits: draft.edits.filter((edit) => !since.includes(edit)) }, { id, edits: since }];
  });
  return removeDrafts({ ...overlay, drafts }, new Set(had.keys()));
}

/** Removes these suggestions and restores the shared text in their place. */
export function removeDrafts(overlay: Overlay, ids: ReadonlySet<string>): Step {
  const { base } = overlay;
  const gone = overlay.drafts.filter(({ id }) => ids.has(id)).flatMap(({ edits }) => edits);
  const kept: Hunk[] = [];
  const undone: Hunk[] = [];
  overlay.changes.iterChanges((fromA, toA, fromB, toB, insert) => {
    if (gone.some((edit) => contains(edit, { from: fromA, to: toA }))) undone.push({ from: fromB, to: toB, insert: base.slice(fromA, toA) });
    else kept.push({ from: fromA, to: toA, insert });
  });
  return {
    overlay: {
      base,
      changes: changesOf(kept, base.length),
      drafts: overlay.drafts.filter(({ id }) => !ids.has(id)),
      sent: overlay.sent.filter(({ id }) => !ids.has(id)),
    },
    view: changesOf(undone, overlay.changes.newLength),
  };
}

/** Adds existing suggestions whose original text is intact and that do not touch current ones. */
export function adoptDrafts(overlay: Overlay, view: Text, suggestions: readonly Draft[], newId: () => string): Step & { ids: string[] } {
  const { base } = overlay;
  const places: Range[] = overlay.drafts.flatMap(({ edits }) => edits);
  const before = hunksOf(overlay.changes);
  const hunks = [...before];
  const fitting: Draft[] = [];
  for (const { id, edits } of suggestions) {
    const sorted = [...edits].sort((a, b) => a.from - b.from);
    if (!sorted.every((edit, n) => fits(base, edit) && (n === 0 || sorted[n - 1]!.to <= edit.from))) continue;
    const typed = sorted.map((edit) => toHunk(base, edit));
    // An edit that would merge with another would no longer be the same suggestion.
    const conflicts =
      sorted.some((edit) => places.some((other) => touches(edit, other))) || typed.some((hunk) => hunks.some((other) => wouldMerge(base, hunk, other)));
    if (sorted.length === 0 || conflicts) continue;
    places.push(...sorted);
    hunks.push(...typed);
    fitting.push({ id, edits: sorted });
  }
  const added = changesOf(hunks.slice(before.length), base.length);
  const change = added.map(overlay.changes);
  const changes = overlay.changes.compose(change);
  const edits = editsOf(base, changes, change.apply(view));
  return {
    overlay: {
      base,
      changes,
      drafts: groupIntoDrafts(edits, [...overlay.drafts, ...fitting], newId),
      sent: [...overlay.sent, ...fitting.map((draft) => ({ ...draft, typed: false }))],
    },
    view: change,
    ids: fitting.map(({ id }) => id),
  };
}

function fits(base: Text, edit: Edit): boolean {
  return edit.to <= base.length && edit.original !== edit.replacement && base.sliceString(edit.from, edit.to) === edit.original;
}

type Range = Pick<Hunk, "from" | "to">;

function wouldMerge(base: Text, a: Range, b: Range): boolean {
  const [first, second] = a.from <= b.from ? [a, b] : [b, a];
  return isNear(base, first.to, second.from);
}

/** Converts an edit to a hunk. A pure insertion leaves its anchor character in place if that yields the same edit. */
function toHunk(base: Text, edit: Edit): Hunk {
  const { from, to, original, replacement } = edit;
  const added: Hunk[] = [];
  if (replacement.endsWith(original)) added.push({ from, to: from, insert: toText(replacement.slice(0, replacement.length - original.length)) });
  if (replacement.startsWith(original)) added.push({ from: to, to, insert: toText(replacement.slice(original.length)) });
  const isSame = (hunk: Hunk) => sameEdits(editsOf(base, changesOf([hunk], base.length)), [edit]);
  return added.find(isSame) ?? { from, to, insert: toText(replacement) };
}
