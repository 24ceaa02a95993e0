/** Renumbers a list from its original first number when items are deleted, moved or pasted. Markdown would count from whichever item ends up first. */
import { syntaxTree } from "@codemirror/language";
import { EditorState, Transaction, type ChangeSet, type ChangeSpec } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { itemsOf, markersLike, parseList, rewriteItem } from "./items.ts";

const NUMBERED = /^[ \t>]*\d+[.)] /m;

/** An edit that changes only a number is left alone. */
export const renumberLists = EditorState.transactionFilter.of((tr) => {
  if (!tr.docChanged || !tr.annotation(Transaction.userEvent) || tr.isUserEvent("input.indent")) return tr;
  const list = changedList(tr);
  const changes = list && renumberEdits(tr, list);
  return changes && !changes.empty ? [tr, { changes, sequential: true }] : tr;
});

/** Returns the first numbered list that loses a marker or gains whole items. */
function changedList(tr: Transaction): SyntaxNode | null {
  let found: SyntaxNode | null = null;
  tr.changes.iterChanges((from, to, _from, _to, inserted) => {
    const bringsItems = inserted.lines > 1 && !tr.isUserEvent("input.type") && NUMBERED.test(inserted.toString());
    if (found || (from === to && !bringsItems)) return;
    syntaxTree(tr.startState).iterate({
      from: bringsItems ? tr.startState.doc.lineAt(from).from : from,
      to,
      enter: ({ name, node }) => {
        if (found || name !== "ListMark" || node.parent!.parent!.name !== "OrderedList") return;
        if (bringsItems || (from <= node.from && node.to < to)) found = node.parent!.parent;
      },
    });
  });
  return found;
}

function renumberEdits(tr: Transaction, list: SyntaxNode): ChangeSet | null {
  const old = itemsOf(tr.startState, list);
  const kept = old.find(({ at }) => tr.changes.touchesRange(at + 1) !== "cover");
  if (!kept) return null;
  const markers = markersLike(old);
  const start = tr.changes.mapPos(list.from, -1);
  const first = tr.state.update({ changes: fixFirstNumber(tr.state, start, markers(0)), filter: false });
  const now = listAt(first.state, first.changes.mapPos(tr.changes.mapPos(kept.at + kept.marker.length, -1), 1));
  // The list has merged into an earlier one, whose numbering applies.
  if (now?.name !== "OrderedList" || first.newDoc.lineAt(now.from).to < start) return null;
  return first.changes.compose(first.state.changes(itemsOf(first.state, now).map((item, index) => rewriteItem(first.state, item, markers(index)))));
}

/** Directly below a paragraph only a 1 starts a list, so the first item is fixed before the list is parsed. */
function fixFirstNumber(state: EditorState, at: number, marker: string): ChangeSpec {
  const line = state.doc.lineAt(at);
  const [, margin, number] = /^([ \t>]*)(\d+[.)]) /.exec(line.text) ?? [];
  if (margin === undefined || number === undefined) return [];
  const from = line.from + margin.length;
  // A number before the list's start belongs to the words that the first item was joined to.
  return at > from + number.length || listAt(state, from + number.length) ? [] : { from, to: from + number.length, insert: marker };
}

/** Returns the list whose marker ends at a position. */
function listAt(state: EditorState, end: number): SyntaxNode | null {
  const mark = parseList(state, end).resolveInner(end, -1);
  return mark.name === "ListMark" ? mark.parent!.parent : null;
}
