/** Adds an item to a list where CodeMirror's Enter would not: after an item's later lines, or after all that is nested in it. */
import type { EditorState, TransactionSpec } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { itemsOf, markersLike, rewriteItem } from "./items.ts";

/** Returns the edit that replaces a range in an item by the start of the next item, and renumbers those that follow. */
export function itemAfter(
  state: EditorState,
  item: SyntaxNode,
  { from, to }: TextRange,
): TransactionSpec & { selection: { anchor: number } } {
  const items = itemsOf(state, item.parent!);
  const index = items.findIndex(({ node }) => node.from === item.from);
  const [markers, { at }] = [markersLike(items), items[index]!];
  const margin = state.sliceDoc(state.doc.lineAt(at).from, at).replace(/[^\s>]/g, " ");
  const isLoose = items.length > 1 && /\n[ \t>]*\n[ \t>]*$/.test(state.sliceDoc(items[0]!.at, items[1]!.at));
  const insert = `${isLoose ? `\n${margin.trimEnd()}` : ""}\n${margin}${markers(index + 1)} ${item.getChild("Task") ? "[ ] " : ""}`;
  const later = items.slice(index + 1).flatMap((next, n) => (next.at > to ? rewriteItem(state, next, markers(index + 2 + n)) : []));
  return { changes: [{ from, to, insert }, later], selection: { anchor: from + insert.length } };
}
