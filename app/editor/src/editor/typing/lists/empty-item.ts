/** A list cannot begin with an empty item directly below words: Read would take the marker for an underline or a word. A blank line stands between them until the item has words. */
import { syntaxTree } from "@codemirror/language";
import {
  type ChangeSpec,
  EditorState,
  type Extension,
  type Line,
  MapMode,
  Prec,
  StateEffect,
  StateField,
  Transaction,
} from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { alsoConverted } from "../markers/conversions/take-back.ts";
import { fenceAt } from "../markers/edges/fence.ts";
import { blankBetween, isNewLine } from "../paragraphs/gaps.ts";
import { blockOf, isBlank, isParagraph, neighbour } from "../paragraphs/lines.ts";
import { isLive } from "../../basics/is-live.ts";
import { parseList } from "./items.ts";

const ITEM = /^[\s>]*(?:[-+*]|\d{1,9}[.)]) /;
const EMPTY_ITEM = /^[\s>]*(?:[-+*]|\d{1,9}[.)]) +$/;

const setGaps = StateEffect.define<readonly number[]>({ map: (gaps, changes) => gaps.map((at) => changes.mapPos(at)) });

/** The starts of the blank lines that were added here. They are hidden, and one that the caret enters stays for good. */
const addedGaps = StateField.define<readonly number[]>({
  create: () => [],
  update(before, tr) {
    const mapped = before.flatMap((at) => tr.changes.mapPos(at, -1, MapMode.TrackBefore) ?? []);
    const gaps = tr.effects.find((effect) => effect.is(setGaps))?.value ?? mapped;
    if (gaps.length === 0 && before.length === 0) return before;
    const caret = tr.newDoc.lineAt(tr.newSelection.main.head).from;
    return gaps.filter((at) => at !== caret && tr.newDoc.lineAt(at).from === at && isBlank(tr.newDoc.lineAt(at).text));
  },
});

/** Whether an empty item would be the first of its list, directly below a paragraph. */
function needsGap(state: EditorState, line: Line): boolean {
  const above = neighbour(state, line, -1);
  if (!above || isBlank(above.text) || !EMPTY_ITEM.test(line.text) || fenceAt(state, line.from)) return false;
  const mark = parseList(state, line.to).resolve(line.from + line.text.trimEnd().length, -1);
  if (mark.name !== "ListMark") return blockOf(state, line) !== null;
  const [item, words] = [mark.parent!, blockOf(state, above)];
  return (
    item.parent!.from === item.from &&
    isParagraph(words) &&
    words.parent!.from === item.parent!.parent!.from &&
    words.parent!.name === item.parent!.parent!.name
  );
}

/** Returns the edit that removes a blank line, if the item below can do without it. */
function closeGap(state: EditorState, gap: Line): ChangeSpec[] {
  const below = neighbour(state, gap, 1);
  if (!below || !ITEM.test(below.text)) return [];
  const changes = { from: gap.from - 1, to: gap.to };
  const closed = state.update({ changes, filter: false }).state;
  const line = closed.doc.line(gap.number);
  const isItem = parseList(closed, line.to).resolve(line.from + ITEM.exec(line.text)![0].length - 1, -1).name === "ListMark";
  return isItem && !needsGap(closed, line) ? [changes] : [];
}

/** Returns the end of the innermost item around a position, or the position if no item is around it. */
function itemEnd(state: EditorState, at: number): number {
  let node: SyntaxNode | null = syntaxTree(state).resolve(at, 1);
  while (node && node.name !== "ListItem") node = node.parent;
  return node?.to ?? at;
}

const keepItems = EditorState.transactionFilter.of((tr) => {
  const event = tr.annotation(Transaction.userEvent) ?? "";
  if (!tr.docChanged || !/^(input|delete|move)/.test(event) || tr.isUserEvent("input.type.compose") || !tr.startState.facet(isLive))
    return tr;
  const empty = new Map<number, Line>();
  tr.changes.iterChangedRanges((from, to, start, end) => {
    const line = tr.newDoc.lineAt(end);
    // A marker in literal text is about to be escaped.
    if (event.endsWith(".text") && start <= line.from) return;
    // An item that loses its marker leaves its last paragraph directly above the next item.
    const last = from < to ? tr.newDoc.lineAt(tr.changes.mapPos(itemEnd(tr.startState, to))) : line;
    const below = [line, last].map(({ number }) => tr.newDoc.line(Math.min(number + 1, tr.newDoc.lines)));
    for (const near of [tr.newDoc.lineAt(start), line, ...below]) if (EMPTY_ITEM.test(near.text)) empty.set(near.from, near);
  });
  if (empty.size === 0 && tr.startState.field(addedGaps).length === 0) return tr;
  const { state } = tr;
  const gaps = state.field(addedGaps).map((at) => ({ at, closing: closeGap(state, state.doc.lineAt(at)) }));
  const opening = [...empty.values()].filter((line) => needsGap(state, line));
  const added = opening.map((line) => ({ from: line.from - 1, insert: `\n${blankBetween(neighbour(state, line, -1)!, line)}` }));
  const changes = state.changes([added, gaps.map(({ closing }) => closing)]);
  const waiting = gaps.filter(
    ({ at, closing }) => closing.length === 0 && EMPTY_ITEM.test(neighbour(state, state.doc.lineAt(at), 1)?.text ?? ""),
  );
  if (changes.empty && waiting.length === gaps.length) return tr;
  const starts = [...waiting.map(({ at }) => changes.mapPos(at)), ...added.map(({ from }) => changes.mapPos(from, -1) + 1)];
  // A new line needs its gap as a paragraph too, and any other line goes back into its paragraph when the item is taken back.
  const converted = tr.startState.field(isNewLine, false) ? [] : alsoConverted(tr, changes);
  return [tr, { changes, effects: [setGaps.of(starts), ...converted], sequential: true }];
});

function hiddenGaps(state: EditorState): DecorationSet {
  const gaps = state.facet(isLive) ? state.field(addedGaps) : [];
  return Decoration.set(
    gaps.map((at) => Decoration.replace({ block: true }).range(at, state.doc.lineAt(at).to)),
    true,
  );
}

/** Its filter runs last, when the item's words are known. */
export const emptyItems: Extension = [addedGaps, Prec.highest(keepItems), EditorView.decorations.compute([addedGaps, isLive], hiddenGaps)];
