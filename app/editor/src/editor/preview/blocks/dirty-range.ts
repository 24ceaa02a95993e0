/** Finds the top-level blocks that a change or the parser touched, for the previews that keep decorations for the whole text. */
import { syntaxTree } from "@codemirror/language";
import type { Transaction } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

/** Yields the top-level nodes that touch a range. */
export function* touching(tree: Tree, from: number, to: number): Generator<SyntaxNode> {
  let node = tree.topNode.childAfter(Math.max(0, from - 1)) ?? null;
  for (; node && node.from <= to; node = node.nextSibling) {
    if (node.to >= from) yield node;
  }
}

/** Returns the range to rescan in the new document, or null. */
export function dirtyRange(tr: Transaction): { from: number; to: number } | null {
  const before = syntaxTree(tr.startState);
  const after = syntaxTree(tr.state);
  let from = Infinity;
  let to = -1;
  const add = (start: number, end: number): void => {
    from = Math.min(from, start);
    to = Math.max(to, end);
  };
  tr.changes.iterChangedRanges((fromA, toA, fromB, toB) => {
    add(fromB, toB);
    for (const node of touching(before, fromA, toA)) add(tr.changes.mapPos(node.from, -1), tr.changes.mapPos(node.to, 1));
    for (const node of touching(after, fromB, toB)) add(node.from, node.to);
  });
  if (tr.docChanged) add(from, endOfReparsed(before, after, to, tr.changes.newLength - tr.changes.length));
  const parsed = tr.changes.mapPos(Math.min(before.length, tr.startState.doc.length));
  if (after !== before && after.length > parsed) add(parsed, after.length);
  // A new tree of the same length means that an interrupted parse was completed somewhere inside.
  else if (after !== before && !tr.docChanged) add(0, after.length);
  return to < 0 ? null : { from, to: Math.min(to, tr.state.doc.length) };
}

/** Returns where the blocks after a change are as they were again. One new fence turns all later code into text, and the text into code. */
function endOfReparsed(before: Tree, after: Tree, from: number, shift: number): number {
  let end = from;
  for (let node = after.topNode.childAfter(from); node; node = node.nextSibling) {
    const old = before.topNode.childAfter(node.from - shift);
    if (old?.name === node.name && old.from + shift === node.from && old.to + shift === node.to) break;
    end = node.to;
  }
  return end;
}
