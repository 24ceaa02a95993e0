/** Rebases the overlay when the shared text changes. */
import type { ChangeSet, Text } from "@codemirror/state";

import { difference } from "../../../sync/positions/difference.ts";
import { followUpId } from "../../../sync/suggestions/follow-up.ts";
import { groupIntoDrafts, type Draft } from "./drafts.ts";
import { editsOf, withoutNoOps, type Edit } from "../../../sync/suggestions/edits.ts";
import { changesOf, contains, hunksOf, mapRange, toText, touches, type Hunk } from "../../../sync/suggestions/hunks.ts";
import { removeDrafts, type Overlay, type Step } from "./overlay.ts";

/** A range where the shared text now matches a suggestion. */
interface AcceptedRange {
  from: number;
  to: number;
  ids: string[];
}

/**
 * Rebases the overlay onto the change `main`. Where that change is the user's accepted suggestion, the view stays the same and anything typed since
 * becomes a new suggestion. A suggestion whose passage it changes otherwise is `outdated` and leaves the overlay, because it would land on other text.
 */
export function rebase(overlay: Overlay, view: Text, main: ChangeSet, newId: () => string): Step & { outdated: string[] } {
  const base = main.apply(overlay.base);
  const accepted = findAccepted(overlay, main, base);
  const foreign = hunksOf(main).filter((hunk) => !accepted.some((passage) => contains(passage, hunk)));
  const isChanged = (edit: Edit): boolean => foreign.some(({ from, to }) => from < edit.to && edit.from < to);
  const outdated = overlay.drafts.filter(({ edits }) => edits.some(isChanged)).map(({ id }) => id);
  if (outdated.length === 0) return { ...rebaseIntact(tieToAnchors(overlay, foreign), view, main, base, accepted, newId), outdated };
  const removal = removeDrafts(overlay, new Set(outdated));
  const rest = rebase(removal.overlay, removal.view.apply(view), main, newId);
  return { overlay: rest.overlay, view: removal.view.compose(rest.view), outdated: [...outdated, ...rest.outdated] };
}

/** Remote text at the same position goes first, and would part an insertion from the character before it. A replacement of that character stays. */
function tieToAnchors(overlay: Overlay, foreign: readonly Hunk[]): Overlay {
  const ends = new Set(foreign.filter(({ insert }) => insert.length > 0).map(({ from }) => from));
  const tied = overlay.drafts.flatMap(({ edits }) => edits).filter(({ to }) => ends.has(to));
  if (tied.length === 0) return overlay;
  const others = hunksOf(overlay.changes).filter((hunk) => !tied.some((edit) => contains(edit, hunk)));
  const whole = tied.map(({ from, to, replacement }) => ({ from, to, insert: toText(replacement) }));
  return { ...overlay, changes: changesOf([...others, ...whole], overlay.base.length) };
}

function rebaseIntact(overlay: Overlay, view: Text, main: ChangeSet, base: Text, accepted: AcceptedRange[], newId: () => string): Step {
  const { change, changes: all } = accepted.length > 0 ? rebaseAccepted(overlay, view, main, base, accepted) : rebasePlain(overlay, main);
  const seen = change.apply(view);
  const changes = withoutNoOps(base, all, seen);
  const decided = new Set(accepted.flatMap(({ ids }) => ids));
  const undecided = <D extends Draft>(drafts: readonly D[]) =>
    drafts.filter(({ id }) => !decided.has(id)).map((draft) => ({ ...draft, edits: draft.edits.map((edit) => mapRange(edit, main)) }));
  const edits = editsOf(base, changes, seen);
  // Uses the same ids as the ledger would if this page closed now.
  const names = [...decided].map(followUpId).filter((name) => !overlay.drafts.some(({ id }) => id === name));
  const drafts = groupIntoDrafts(edits, undecided(overlay.drafts), () => names.shift() ?? newId());
  return { overlay: { base, changes, drafts, sent: undecided(overlay.sent) }, view: change };
}

function rebasePlain({ changes }: Overlay, main: ChangeSet): { change: ChangeSet; changes: ChangeSet } {
  return { change: main.map(changes, true), changes: changes.map(main) };
}

/** Like `rebasePlain`, but the view is unchanged in the accepted ranges, where the remaining difference stays suggested. */
function rebaseAccepted({ base: before, changes }: Overlay, view: Text, main: ChangeSet, base: Text, accepted: AcceptedRange[]) {
  const inside = (hunk: Hunk) => accepted.some((passage) => contains(passage, hunk));
  // Both sets are rebuilt from hunks, so that insertions at one position have the same order in the subset and the whole.
  const [theirs, own] = [hunksOf(main), hunksOf(changes)];
  const set = (hunks: Hunk[]) => changesOf(hunks, before.length);
  const others = set(theirs.filter((hunk) => !inside(hunk)));
  const rest = set(own.filter((hunk) => !inside(hunk)));
  const remaining = accepted.flatMap((passage): Hunk[] => {
    const from = main.mapPos(passage.from, -1);
    const now = base.sliceString(from, main.mapPos(passage.to, 1));
    const seen = view.sliceString(changes.mapPos(passage.from, -1), changes.mapPos(passage.to, 1));
    const differs = difference(now, seen);
    return now === seen ? [] : [{ from: from + differs.from, to: from + differs.to, insert: toText(differs.insert) }];
  });
  return {
    change: others.map(set(own), true),
    changes: changesOf([...hunksOf(rest.map(set(theirs))), ...remaining], base.length),
  };
}

/** Finds where the change does exactly what was suggested. It compares resulting text, because the server changes only the words that differ. */
function findAccepted(overlay: Overlay, main: ChangeSet, base: Text): AcceptedRange[] {
  const hunks = hunksOf(main);
  const own = hunksOf(overlay.changes);
  const candidates = [...overlay.drafts, ...overlay.sent].flatMap(({ id, edits }) => edits.map((edit) => ({ id, edit })));
  const done = candidates.filter(({ edit }) => {
    const near = hunks.filter((hunk) => touches(hunk, edit));
    return near.length > 0 && near.every((hunk) => contains(edit, hunk)) && producesReplacement(edit, main, base) && own.some((hunk) => touches(hunk, edit));
  });
  const passages: AcceptedRange[] = [];
  for (const { id, edit } of done.sort((a, b) => a.edit.from - b.edit.from)) {
    // Includes the user's changes that cross its edges.
    const whole = own.filter((hunk) => touches(hunk, edit));
    const from = Math.min(edit.from, ...whole.map((hunk) => hunk.from));
    const to = Math.max(edit.to, ...whole.map((hunk) => hunk.to));
    const last = passages.at(-1);
    if (last && touches(last, { from, to })) {
      last.from = Math.min(last.from, from);
      last.to = Math.max(last.to, to);
      last.ids.push(id);
    } else {
      passages.push({ from, to, ids: [id] });
    }
  }
  // A range that also contains unrelated remote changes does not count.
  return passages.filter((passage) =>
    hunks.every((hunk) => !touches(hunk, passage) || done.some(({ edit }) => contains(passage, edit) && contains(edit, hunk))),
  );
}

function producesReplacement(edit: Edit, main: ChangeSet, base: Text): boolean {
  return base.sliceString(main.mapPos(edit.from, -1), main.mapPos(edit.to, 1)) === edit.replacement;
}
