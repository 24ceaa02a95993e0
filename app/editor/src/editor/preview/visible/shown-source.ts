/** A formula, tag, picture or address shows its source while the caret is in it. That source is edited as it stands, even while it is incomplete. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, StateField, type Transaction } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { formulaOf } from "../scan/scan-maths.ts";

const SOURCE = /^(InlineMaths|DisplayMaths|HTMLTag|Comment|Autolink|LinkReference)$/;

/** The inside of the source that was edited last, until the caret leaves it. */
export const shownSource = StateField.define<TextRange | null>({
  create: () => null,
  update(before, tr) {
    const range = (tr.docChanged && tr.selection && editedSource(tr)) || before;
    if (!range) return null;
    const [from, to] = [tr.changes.mapPos(range.from, -1), tr.changes.mapPos(range.to, 1)];
    const { main } = tr.newSelection;
    return from <= main.from && main.to <= to ? { from, to } : null;
  },
});

export function isInShownSource(state: EditorState, at: number): boolean {
  const range = state.field(shownSource, false);
  return !!range && range.from <= at && at < range.to;
}

/** Returns the inside of the source that holds all of a transaction's changes. */
export function editedSource({ startState, changes }: Transaction): TextRange | null {
  let [from, to] = [Infinity, 0];
  changes.iterChangedRanges((start, end) => ([from, to] = [Math.min(from, start), end]));
  const holds = (range: TextRange | null | undefined): range is TextRange => !!range && range.from <= from && to <= range.to;
  const known = startState.field(shownSource, false);
  if (holds(known)) return known;
  for (let node: SyntaxNode | null = syntaxTree(startState).resolveInner(from, -1); node; node = node.parent) {
    const inside = insideOf(startState, node);
    if (holds(inside)) return inside;
  }
  return null;
}

function insideOf(state: EditorState, node: SyntaxNode): TextRange | null {
  const { name, from, to } = node;
  if (SOURCE.test(name)) return { from: from + 1, to: to - 1 };
  if (name === "Paragraph") {
    if (formulaOf(state, node) !== null) return { from: from + 2, to: to - 2 };
    // A formula that is typed by hand has no end yet.
    return to > from + 2 && state.sliceDoc(from, from + 3) === "$$\n" ? { from: from + 2, to } : null;
  }
  const parenthesis = name === "Link" || name === "Image" ? node.getChildren("LinkMark")[2] : undefined;
  return parenthesis ? { from: name === "Image" ? from + 2 : parenthesis.to, to: to - 1 } : null;
}
