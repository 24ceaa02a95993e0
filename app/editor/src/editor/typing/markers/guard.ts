/** Rewrites the user's edits so that none leaves half a pair of hidden markers. Undo, commands and other people's edits pass unchanged. */
import { type EditorState, StateEffect, type Text, Transaction, type TransactionSpec } from "@codemirror/state";

import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { marginOf } from "../paragraphs/lines.ts";
import { fenceAt } from "./edges/fence.ts";
import { wordsOfLine } from "./replacing/aim.ts";
import { pendingFormats, setPending } from "./pending.ts";
import { type Asked, performAll } from "./replacing/perform.ts";
import type { Input } from "./replacing/replace.ts";
import { afterItemMark, escapesIn, hiddenSpans, lineMarks, markersOf } from "../../preview/visible/spans.ts";
import { takenKey } from "./conversions/take-back.ts";

/** Not `input.continue`, which repeats the changes of an `input` that was guarded already. */
const EDITS =
  /^(input(\.(type(\.compose.*)?|(paste|drop)(\.text)?|replace(\.all)?|complete)(\.fence)?)?|delete(\.(backward|forward|selection|cut))?|move\.drop)$/;

/** Inserted text that is to be read as it stands. */
export const literalText = StateEffect.define<TextRange>({
  map: ({ from, to }, changes) => ({ from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) }),
});

export function isUserEdit(tr: Transaction): boolean {
  return tr.docChanged && EDITS.test(tr.annotation(Transaction.userEvent) ?? "");
}

/** The transaction filter. */
export function guardEdit(tr: Transaction): TransactionSpec | readonly TransactionSpec[] {
  const { startState: state, newSelection, newDoc, scrollIntoView } = tr;
  const edits = editsOf(tr);
  if (newSelection.ranges.length > 1 || (!state.field(pendingFormats) && !edits.some((edit) => isNearMarker(state, edit)))) {
    const inserted = edits.flatMap(({ input, insert, end }) => (input === "markdown" ? [] : [{ from: end - insert.length, to: end }]));
    return [tr, { effects: asLiteral(newDoc, inserted), sequential: true }];
  }
  const { changes, selection, literal, pending, taken } = performAll(tr, edits);
  const doc = changes.apply(state.doc);
  const effects = [setPending.of(pending), ...asLiteral(doc, literal), ...(taken === null ? [] : [takenKey.of(taken)])];
  const hasMoved = newSelection.main.empty && selection.main.head !== newSelection.main.head;
  // Swapping a typed asterisk with a marker gives the same text, but changes which asterisk needs the escape.
  const [first, last] = [edits[0]!, edits.at(-1)!];
  const isInPlace = literal.every(({ from, to }) => first.end - first.insert.length <= from && to <= last.end);
  if (isInPlace && doc.eq(newDoc)) return [tr, { effects, ...(hasMoved && { selection }), sequential: true }];
  return { changes, selection, effects: [...tr.effects, ...effects], scrollIntoView, userEvent: tr.annotation(Transaction.userEvent)! };
}

function editsOf(tr: Transaction): Asked[] {
  const event = tr.annotation(Transaction.userEvent)!;
  const input: Input = /^input\.(type|replace)/.test(event) ? "typed" : event.includes(".text") ? "literal" : "markdown";
  const isAtSelection = /^input\.(type|paste)/.test(event);
  const edits: Asked[] = [];
  tr.changes.iterChanges((from, to, start, end, text) => {
    // Other filters add Markdown elsewhere, such as a list's new numbers.
    const isAdded = isAtSelection && !tr.newSelection.ranges.some(({ head }) => start <= head && head <= end);
    const isFence = event.endsWith(".fence") && fenceAt(tr.startState, from) !== null;
    edits.push({ from, to, insert: text.toString(), end, input: isAdded || isFence ? "markdown" : input });
  });
  return edits;
}

/** Leaves out what other filters wrote for the line ends of a text: the marks of its quotation, or the breaks of its cell. */
function asLiteral(doc: Text, ranges: readonly TextRange[]): StateEffect<TextRange>[] {
  const inLines = ({ from, to }: TextRange): TextRange[] => {
    const first = doc.lineAt(from);
    if (to <= first.to) {
      const parts = doc.sliceString(from, to).matchAll(first.text.includes("|") ? /(?:<br>)*((?:(?!<br>).)*)/g : /(.*)/g);
      return Array.from(parts, ({ 0: all, 1: words, index }) => ({
        from: from + index + all.length - words!.length,
        to: from + index + all.length,
      }));
    }
    const depth = marginOf({ text: first.text.slice(0, from - first.from) }).split(">").length - 1;
    if (depth === 0) return [{ from, to }];
    const lines = doc.sliceString(from, to).matchAll(new RegExp(`(\\n(?: *>){0,${depth}})?[^\\n]*`, "g"));
    return Array.from(lines, ({ 0: all, 1: margin = "", index }) => ({
      from: from + index + margin.length,
      to: from + index + all.length,
    }));
  };
  return ranges
    .flatMap(inLines)
    .filter(({ from, to }) => from < to)
    .map((range) => literalText.of(range));
}

function isNearMarker(state: EditorState, { from, to, insert, input }: Asked): boolean {
  const spans = [...hiddenSpans(state, from, from), ...(to > from ? hiddenSpans(state, to, to) : [])];
  // A letter that parts backticks in code can make one of them the code's end.
  const isLetter = from === to && /^[\p{L}\p{N} ]$/u.test(insert) && state.sliceDoc(Math.max(0, from - 1), from + 1) !== "``";
  if (isLetter ? spans.flatMap(markersOf).some((marker) => marker.from <= to && from <= marker.to) : spans.length > 0) return true;
  if ([from, to].some((at) => escapesIn(state, at, at).some((backslash) => backslash.to === at))) return true;
  const isJoin = insert === "" && to === from + 1 && state.doc.lineAt(to).from === to;
  if (isJoin ? afterItemMark(state, to) > to : input === "typed" && wordsOfLine(state, { from, to }) !== null) return true;
  // Far enough to include a heading's mark that is typed after the hidden one, with its escape.
  return [from, to].some((at) => lineMarks(state, at).some((mark) => at <= mark.to + 7));
}
