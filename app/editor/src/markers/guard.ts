/** Rewrites the user's edits so that none leaves half a pair of hidden markers. Undo, commands and other people's edits pass unchanged. */
import { type ChangeSet, EditorSelection, type EditorState, Transaction, type TransactionSpec } from "@codemirror/state";

import { aim, wordsOfLine } from "./aim.ts";
import { pendingFormats, setPending } from "./pending.ts";
import { type Edit, type Replacement, replace } from "./replace.ts";
import { afterItemMark, hiddenSpans, lineMarks, markersOf, skip } from "./spans.ts";

/** Not `input.continue`, which repeats the changes of an `input` that was guarded already. */
const EDITS = /^(input(\.(type(\.compose.*)?|paste|drop|complete))?|delete(\.(backward|forward|selection|cut))?|move\.drop)$/;

export function isUserEdit(tr: Transaction): boolean {
  return tr.docChanged && EDITS.test(tr.annotation(Transaction.userEvent) ?? "");
}

/** The transaction filter. */
export function guardEdit(tr: Transaction): Transaction | TransactionSpec | readonly TransactionSpec[] {
  const { startState, changes, newSelection, effects, scrollIntoView } = tr;
  const guarded = guard(startState, changes, newSelection, tr.isUserEvent("input.type"));
  if (!guarded) return tr;
  const pending = setPending.of(guarded.pending);
  const hasMoved = newSelection.main.empty && guarded.selection.main.head !== newSelection.main.head;
  if (guarded.changes.apply(startState.doc).eq(tr.newDoc))
    return [tr, { effects: pending, ...(hasMoved && { selection: guarded.selection, sequential: true }) }];
  // The markers that are added here were not typed, so they do not show.
  const userEvent = tr.isUserEvent("input.type") ? "input.type.formatted" : tr.annotation(Transaction.userEvent)!;
  return { changes: guarded.changes, selection: guarded.selection, effects: [...effects, pending], scrollIntoView, userEvent };
}

interface Guarded extends Pick<Replacement, "pending"> {
  changes: ChangeSet;
  selection: EditorSelection;
}

/** Returns what to do instead of these changes and the selection after them, or null if no marker is near. */
export function guard(start: EditorState, wanted: ChangeSet, selection: EditorSelection, isTyped: boolean): Guarded | null {
  const edits: (Edit & { end: number })[] = [];
  wanted.iterChanges((from, to, _start, end, text) => edits.unshift({ from, to, insert: text.toString(), end }));
  let pending = start.field(pendingFormats);
  if (selection.ranges.length > 1 || (!pending && !edits.some((edit) => isNearMarker(start, edit, isTyped)))) return null;

  let changes = start.changes();
  const ends = [selection.main.anchor, selection.main.head].map((at) => ({ at, now: wanted.invertedDesc.mapPos(at) }));
  for (const { from, to, insert, end } of edits) {
    // Dragging makes two edits, which may meet the same markers.
    const state = changes.empty ? start : start.update({ changes, filter: false }).state;
    const edit = { from: changes.mapPos(from), to: changes.mapPos(to), insert };
    const done = (isTyped && stepOut(state, edit)) || perform(state, aim(state, edit, isTyped), isTyped, pending);
    const step = state.changes(done.changes);
    for (const point of ends)
      point.now = end - insert.length <= point.at && point.at <= end ? Math.max(0, done.caret - (end - point.at)) : step.mapPos(point.now);
    [changes, pending] = [changes.compose(step), done.pending];
  }
  const [anchor, head] = ends.map(({ now }) => now) as [number, number];
  return { changes, selection: EditorSelection.single(anchor, head), pending };
}

/** An edit that ends before a line's hidden marks leaves the caret behind them. */
function perform(state: EditorState, edit: Edit, isTyped: boolean, pending: Replacement["pending"]): Replacement {
  const done = replace(state, edit, isTyped, pending);
  return { ...done, caret: done.caret + skip(lineMarks(state, edit.to), edit.to, true) - edit.to };
}

function isNearMarker(state: EditorState, { from, to, insert }: Edit, isTyped: boolean): boolean {
  const spans = [...hiddenSpans(state, from, from), ...(to > from ? hiddenSpans(state, to, to) : [])];
  const isLetter = from === to && /^[\p{L}\p{N} ]$/u.test(insert);
  if (isLetter ? spans.flatMap(markersOf).some((marker) => marker.from <= to && from <= marker.to) : spans.length > 0) return true;
  const isJoin = insert === "" && to === from + 1 && state.doc.lineAt(to).from === to;
  if (isJoin ? afterItemMark(state, to) > to : isTyped && wordsOfLine(state, { from, to }) !== null) return true;
  // Far enough to include a heading's mark that is typed after the hidden one.
  return [from, to].some((at) => lineMarks(state, at).some((mark) => at <= mark.to + 6));
}

/** Typing the marker that is hidden after the caret ends its span. */
function stepOut(state: EditorState, { from, to, insert }: Edit): Replacement | null {
  const closed =
    from === to && hiddenSpans(state, from, from).find((span) => span.end === from && state.sliceDoc(from, span.to) === insert);
  return closed ? { changes: [], caret: closed.to, pending: null } : null;
}
