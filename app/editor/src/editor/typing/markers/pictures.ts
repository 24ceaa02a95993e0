/** A picture is one object while the text is shown formatted: the caret never enters its Markdown, and no key deletes a part of that. */
import { syntaxTree } from "@codemirror/language";
import {
  EditorSelection,
  EditorState,
  type Extension,
  Prec,
  type SelectionRange,
  type Transaction,
  type TransactionSpec,
} from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { findHidden } from "../../../markdown/invisible/find.ts";
import { parsePicture } from "../../../markdown/elements/picture.ts";
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { lookupsOf } from "../../preview/lookups.ts";
import { staysHidden } from "../../preview/scan/piece.ts";
import { isLive } from "../../basics/is-live.ts";

/** Whether a node can be drawn as a picture. Only the source has labels for hidden characters. */
function isDrawable(state: EditorState, node: SyntaxNode): boolean {
  if (node.name !== "Image" || !state.facet(isLive)) return false;
  const source = state.sliceDoc(node.from, node.to);
  if (source.includes("\n") || findHidden(source).length > 0) return false;
  return parsePicture((from, to) => state.sliceDoc(from, to), node, lookupsOf(state)) !== null;
}

/** Markdown that is being typed by hand stays in sight until the caret leaves it. */
function isObject(state: EditorState, node: SyntaxNode): boolean {
  const { head } = state.selection.main;
  return (head <= node.from || head >= node.to) && isDrawable(state, node);
}

/** Returns the picture around a position. With a `side`, the picture may also end (-1) or start (1) there. */
export function pictureNodeAt(state: EditorState, at: number, side: -1 | 0 | 1, counts = isObject): SyntaxNode | null {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, side);
  while (node && !counts(state, node)) node = node.parent;
  return node;
}

/** Returns the picture that is the whole selection. */
export function selectedPicture(state: EditorState): SyntaxNode | null {
  const { from, to, empty } = state.selection.main;
  const picture = empty ? null : pictureNodeAt(state, from, 1);
  return picture?.from === from && picture.to === to ? picture : null;
}

/** Returns the transaction with which a key selects a picture. */
export function selectPicture({ from, to }: TextRange): TransactionSpec {
  return { selection: { anchor: from, head: to }, scrollIntoView: true, userEvent: "select" };
}

/** Moves the ends of a selection out of pictures. The head goes on in the direction that it came from `before`. */
function outside({ anchor, head, empty }: SelectionRange, before: number, around: (at: number) => TextRange | null): SelectionRange | null {
  const [fixed, moving] = [around(anchor), around(head)];
  if (!fixed && !moving) return null;
  const start = fixed ? (anchor <= head ? fixed.from : fixed.to) : anchor;
  const isForward = empty || (fixed ? anchor < head : before < head);
  return EditorSelection.range(start, moving ? (isForward ? moving.to : moving.from) : head);
}

function keepOutside(tr: Transaction): Transaction | readonly TransactionSpec[] {
  // Leaving Source may find the caret anywhere.
  const [state, counts] = tr.reconfigured ? [tr.state, isDrawable] : [tr.startState, isObject];
  const range = outside(tr.newSelection.main, tr.startState.selection.main.head, (at) => pictureNodeAt(state, at, 0, counts));
  return range ? [tr, { selection: tr.newSelection.replaceRange(range) }] : tr;
}

/** A filter and not a key, because phones delete without keys. */
function selectBeforeDeleting(tr: Transaction): Transaction | TransactionSpec {
  const cut: SyntaxNode[] = [];
  tr.changes.iterChangedRanges((from, to) => cut.push(...[from, to].flatMap((at) => pictureNodeAt(tr.startState, at, 0) ?? [])));
  return cut[0] ? selectPicture(cut[0]) : tr;
}

/** The filter sees a deletion before the filters that rewrite it. */
export const wholePictures: Extension = [
  staysHidden.of(isObject),
  Prec.lowest(
    EditorState.transactionFilter.of((tr) => {
      if (!tr.docChanged) return tr.selection || tr.reconfigured ? keepOutside(tr) : tr;
      return tr.isUserEvent("delete.backward") || tr.isUserEvent("delete.forward") ? selectBeforeDeleting(tr) : tr;
    }),
  ),
];
