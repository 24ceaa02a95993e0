/** A numbered list keeps counting from its first number when items are deleted, moved or pasted. Markdown would count from whatever stands first then. */
import { syntaxTree } from "@codemirror/language";
import { EditorState, Transaction, type ChangeSet, type ChangeSpec } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { itemsOf, markersLike, readList, rewritten } from "./items.ts";

const NUMBERED = /^[ \t>]*\d+[.)] /m;

/** The extension. Somebody who changes only a number means it. */
export const keepCounting = EditorState.transactionFilter.of((tr) => {
  if (!tr.docChanged || !tr.annotation(Transaction.userEvent) || tr.isUserEvent("input.indent")) return tr;
  const list = changedList(tr);
  const changes = list && renumbered(tr, list);
  return changes && !changes.empty ? [tr, { changes, sequential: true }] : tr;
});

/** The first numbered list that loses an item's marker, or gets whole items. */
function changedList(tr: Transaction): SyntaxNode | null {
  let found: SyntaxNode | null = null;
  tr.changes.iterChanges((from, to, _from, _to, inserted) => {
    const bringsItems = inserted.lines > 1 && !tr.isUserEvent("input.type") && NUMBERED.test(inserted.toString());
    if (found || (from === to && !bringsItems)) return;
    syntaxTree(tr.startState).iterate({
      from,
      to,
      enter: ({ name, node }) => {
        if (found || name !== "ListMark" || node.parent!.parent!.name !== "OrderedList") return;
        if (bringsItems || (from <= node.from && node.to < to)) found = node.parent!.parent;
      },
    });
  });
  return found;
}

function renumbered(tr: Transaction, list: SyntaxNode): ChangeSet | null {
  const old = itemsOf(tr.startState, list);
  const kept = old.find(({ at }) => tr.changes.touchesRange(at + 1) !== "cover");
  if (!kept) return null;
  const markers = markersLike(old);
  const start = tr.changes.mapPos(list.from, -1);
  const first = tr.state.update({ changes: firstNumber(tr.state, start, markers(0)), filter: false });
  const now = listAt(first.state, first.changes.mapPos(tr.changes.mapPos(kept.at + kept.marker.length, -1), 1));
  // One that has become the end of another list is that list's.
  if (now?.name !== "OrderedList" || first.newDoc.lineAt(now.from).to < start) return null;
  return first.changes.compose(first.state.changes(itemsOf(first.state, now).map((item, index) => rewritten(first.state, item, markers(index)))));
}

/** Right below words only a 1 begins a list: an item that has come to stand there with another number is none until it has that. */
function firstNumber(state: EditorState, at: number, marker: string): ChangeSpec {
  const line = state.doc.lineAt(at);
  const [, margin, number] = /^([ \t>]*)(\d+[.)]) /.exec(line.text) ?? [];
  if (margin === undefined || number === undefined) return [];
  const from = line.from + margin.length;
  return listAt(state, from + number.length) ? [] : { from, to: from + number.length, insert: marker };
}

/** The list of the marker that ends at a place. */
function listAt(state: EditorState, end: number): SyntaxNode | null {
  const mark = readList(state, end).resolveInner(end, -1);
  return mark.name === "ListMark" ? mark.parent!.parent : null;
}
