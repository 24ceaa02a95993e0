/** Words that are written into an empty line get the blank lines without which Read would join them to the paragraph above or below. */
import { type ChangeSpec, EditorState, type Extension, type Line, Prec, StateField, type Text, Transaction } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { observeComposition } from "../../basics/input-method.ts";
import { unescaped } from "../../preview/visible/spans.ts";
import { isLive } from "../../basics/is-live.ts";
import { setStarted } from "./enter.ts";
import { blockOf, isBlank, isParagraph, isUnfinished, marginOf, neighbour } from "./lines.ts";

/** A line that may still become a list item, an underline or the second row of a table. */
const UNDECIDED = /^[\s>]*(\d{1,9}[.)]?|[-+*]|[-=:][-=:|]+[-=:| ]*|[=:]|\|[-:| ]*)?$/;
const ITEM = /^[\s>]*([-+*]|\d{1,9}[.)]) /;
const ROW = /^[\s>]*\|/;
const WHOLE_ROW = /^[\s>]*\|.*\|\s*$/;
const BROKEN = /( {2}|<br\s*\/?>|^[\s>]+\[![a-z]+\])$/i;

/** Whether the caret's line was empty when the caret came, and has no words yet. A wrapped line that is erased and retyped stays in its paragraph. */
export const isNewLine = StateField.define<boolean>({
  create: ({ doc, selection }) => isBlank(doc.lineAt(selection.main.head).text),
  update(before, tr): boolean {
    if (!tr.docChanged && !tr.selection) return before;
    const [old, line] = [tr.startState.doc.lineAt(tr.startState.selection.main.head), tr.newDoc.lineAt(tr.newSelection.main.head)];
    if (tr.changes.mapPos(old.from) !== line.from) return isBlank(line.text);
    if (!UNDECIDED.test(unescaped(line.text))) return before && (!tr.docChanged || tr.isUserEvent("input.type.compose"));
    const isRewritten = tr.isUserEvent("input.type") || tr.annotation(Transaction.userEvent)?.startsWith("delete.") === true;
    return before || (isBlank(line.text) && !isBlank(old.text) && !isRewritten);
  },
});

/** Returns the blank line between two lines, which stays in the quotations that both are in. */
export function blankBetween(one: Line, other: Line): string {
  const [first, second] = [marginOf(one), marginOf(other)];
  let shared = 0;
  while (shared < first.length && first[shared] === second[shared]) shared++;
  return first.slice(0, shared).trimEnd();
}

interface Gap {
  from: number;
  insert: string;
}

/** Returns the blank lines for what is now between `first` and `last` in `doc`, and was the caret's line in `state`. */
function gapsAround(state: EditorState, doc: Text, first: Line, last: Line): Gap[] {
  if (!state.facet(isLive)) return [];
  const line = state.doc.lineAt(state.selection.main.head);
  const [above, below] = [neighbour(state, line, -1), neighbour(state, line, 1)];
  const [upper, lower] = [blockOf(state, above), blockOf(state, below)];
  if (upper && isUnfinished(state, upper, above!.to)) return [];
  const wouldJoin = (block: SyntaxNode, own: Line, other: number): boolean =>
    !isBlank(doc.line(other).text) &&
    !(ROW.test(own.text) && WHOLE_ROW.test(doc.line(other).text)) &&
    !(ITEM.test(unescaped(own.text)) && isInList(block));
  const gaps: Gap[] = [];
  // The dash that begins an item has made a heading of the paragraph above.
  const isOpen = upper !== null && (upper.to > above!.to || isParagraph(upper));
  if (isOpen && !BROKEN.test(above!.text) && first.number > 1 && wouldJoin(upper, first, first.number - 1))
    gaps.push({ from: first.from - 1, insert: `\n${blankBetween(above!, first)}` });
  if (lower && !lower.name.startsWith("ATX") && last.number < doc.lines && wouldJoin(lower, last, last.number + 1))
    gaps.push({ from: last.to, insert: `\n${blankBetween(below!, last)}` });
  return gaps;
}

function isInList(node: SyntaxNode | null): boolean {
  return node !== null && (node.name === "ListItem" || isInList(node.parent));
}

/** Only a list or a table can take the caret's line in without a blank line. */
function isBesideItemOrRow(state: EditorState): boolean {
  const line = state.doc.lineAt(state.selection.main.head);
  return [neighbour(state, line, -1), neighbour(state, line, 1)].some(
    (other) => other?.text.includes("|") || isInList(blockOf(state, other)),
  );
}

const addGaps = EditorState.transactionFilter.of((tr) => {
  const state = tr.startState;
  const isWritten = tr.isUserEvent("input.paste") || (tr.isUserEvent("input.type") && !tr.isUserEvent("input.type.compose"));
  if (!isWritten || !state.field(isNewLine, false) || !state.selection.main.empty) return tr;
  const { from, to } = state.doc.lineAt(state.selection.main.head);
  const [first, last] = [tr.newDoc.lineAt(tr.changes.mapPos(from, -1)), tr.newDoc.lineAt(tr.changes.mapPos(to, 1))];
  const words = unescaped(first.text);
  if (UNDECIDED.test(words) && isBesideItemOrRow(state)) return tr;
  // A paste that ends with a line end has nothing to join to the line below.
  const isNeeded = (gap: Gap): boolean => !isBlank(unescaped(last.text)) || (gap.from < first.from && !isBlank(words));
  const changes = gapsAround(state, tr.newDoc, first, last).filter(isNeeded);
  // A finished underline removes the blank line above again.
  const effects =
    /^[\s>]*[-=]$/.test(words) && !isBlank(neighbour(state, state.doc.lineAt(from), -1)?.text ?? "") ? setStarted.of(true) : [];
  return changes.length === 0 ? tr : [tr, { changes, effects, sequential: true }];
});

/** Returns the edit that makes room for an input method's words, which must not move while they are composed. */
export function roomForComposing(state: EditorState): ChangeSpec[] {
  const line = state.doc.lineAt(state.selection.main.head);
  return !state.readOnly && state.field(isNewLine) && state.selection.main.empty ? gapsAround(state, state.doc, line, line) : [];
}

/** The filter runs late, when tables and prompts have added their own blank lines. */
export const paragraphGaps: Extension = [
  isNewLine,
  Prec.high(addGaps),
  observeComposition({
    start(view): void {
      const changes = roomForComposing(view.state);
      if (changes.length > 0) view.dispatch({ changes, scrollIntoView: true, userEvent: "input.type", filter: false });
    },
  }),
];
