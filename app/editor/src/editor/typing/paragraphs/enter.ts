/** Enter starts a paragraph, which in Markdown takes a blank line. Whoever types that blank line too still gets only one. */
import {
  EditorState,
  type Extension,
  type Line,
  type StateCommand,
  StateEffect,
  StateField,
  type TransactionSpec,
} from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { isLive } from "../../basics/is-live.ts";
import { itemAfter } from "../lists/new-item.ts";
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { contentOf, isDelimiterRow, splitRow } from "../../../markdown/table/row-lines.ts";
import { inlineMarkers, skip, unescaped } from "../../preview/visible/spans.ts";
import { afterMargin, blockOf, isAtEdge, isBlank, isParagraph, isUnfinished, marginOf, neighbour } from "./lines.ts";

/** The name of an alert needs its words on the next line. */
const ALERT = /^[\s>]+\[![a-z]+\]\s*$/i;
/** Closing punctuation, and the quotes, brackets and markers that may follow it. */
const SENTENCE_END = /[\p{Sentence_Terminal}:;…：；][\p{Pe}\p{Pf}\p{Pi}"'*_~`\s]*$/u;

export const setStarted = StateEffect.define<boolean>();

/** Whether a key has just put a blank line above the caret's line. It lasts while an underline may be being typed there. */
export const isJustStarted = StateField.define<boolean>({
  create: () => false,
  update(before, tr): boolean {
    for (const effect of tr.effects) if (effect.is(setStarted)) return effect.value;
    if (!before || tr.reconfigured) return false;
    const line = tr.newDoc.lineAt(tr.newSelection.main.head);
    const isSameLine = tr.changes.mapPos(tr.startState.doc.lineAt(tr.startState.selection.main.head).from) === line.from;
    if (!isSameLine || line.number < 3 || !isBlank(tr.newDoc.line(line.number - 1).text) || tr.isUserEvent("select")) return false;
    return !tr.isUserEvent("input") || /^[\s>]*[-=]*$/.test(unescaped(line.text));
  },
});

/** Declines where one line break is right: in code and other source, before a paragraph's first word, and in a list's usual cases. */
export const startParagraph: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly || state.selection.ranges.length > 1) return false;
  const second = secondEnter(state);
  const edit = second ? null : firstEnter(state);
  if (second) dispatch(state.update(second, { effects: setStarted.of(false), scrollIntoView: true, userEvent: "input.continue" }));
  if (!edit) return second !== null;
  // An `input` keeps the pairs of hidden markers whole, and an `input.continue` lets a typed `>` replace the inserted one.
  const { changes, newSelection, effects } = state.update(edit, { userEvent: "input" });
  dispatch(state.update({ changes, selection: newSelection, effects, scrollIntoView: true, userEvent: "input.continue" }));
  return true;
};

/** The blank line is there already. An empty line leaves its quotation or item. */
function secondEnter(state: EditorState): TransactionSpec | null {
  const { empty, head } = state.selection.main;
  if (!state.field(isJustStarted) || !empty || !isAtEdge(state, head, -1)) return null;
  const line = state.doc.lineAt(head);
  const { from } = neighbour(state, line, -1)!;
  return line.length > 0 && isBlank(line.text) ? { changes: { from, to: line.to, insert: "\n" }, selection: { anchor: from + 1 } } : {};
}

function firstEnter(state: EditorState): TransactionSpec | null {
  const { from, to, empty } = state.selection.main;
  const line = state.doc.lineAt(from);
  const block = blockOf(state, line);
  if (!block || from < block.from || isUnfinished(state, block, from)) return null;
  const first = state.doc.lineAt(block.from);
  const [isAtStart, isAtEnd] = [isAtEdge(state, from, -1), isAtEdge(state, to, 1)];
  const isWrapped = isAtEnd && to <= line.to && block.to > line.to;
  const below = isWrapped ? neighbour(state, line, 1)! : null;
  if (block.parent?.name === "ListItem" && isFirstInItem(state, block)) {
    const isOnMarkerLine = block.parent.from >= line.from;
    // CodeMirror would leave a marker without its space, and below a paragraph a lone dash is an underline.
    const isBeforeWords = block.name === "Paragraph" && skip(inlineMarkers(state, from), from, false) <= block.from;
    if (empty && isOnMarkerLine && !isWrapped && !isBeforeWords) return null;
    const range = { from: isAtStart && !isOnMarkerLine ? line.from - 1 : from, to };
    return itemAfter(state, block.parent, below ? { from, to: afterMargin(below) } : range);
  }
  // A later line that lacks its margin would leave its quotation or item.
  const isLazy = (other: Line): boolean =>
    other.from > first.from && block.parent?.name !== "Document" && !other.text.startsWith(marginOf(first));
  if (isAtStart && isLazy(line)) return blankLine(state, block, { from: line.from - 1, to });
  if (below && isLazy(below) && isParagraph(block)) return blankLine(state, block, { from, to: afterMargin(below) });
  if (isAtStart || ALERT.test(line.text)) return null;
  if (!isParagraph(block)) return afterHeading(state, block, isAtEnd);
  // A line that begins with a pipe may be a table's first row, and the end of a wrapped line has one line break already. `gaps.ts` does the rest.
  const mayBeRow = isAtEnd && line.from === first.from && state.sliceDoc(block.from, block.from + 1) === "|";
  return mayBeRow || isWrapped ? null : blankLine(state, block, { from, to });
}

/** An item's first words may begin on the line below its marker. */
function isFirstInItem(state: EditorState, block: SyntaxNode): boolean {
  return isBlank(state.sliceDoc(block.parent!.firstChild!.to, block.from));
}

function afterHeading(state: EditorState, heading: SyntaxNode, isAtEnd: boolean): TransactionSpec | null {
  const { from, to, empty } = state.selection.main;
  if (heading.name.startsWith("Setext")) {
    return empty && isAtEnd ? blankLine(state, heading, { from: heading.to, to: heading.to }) : null;
  }
  const words = state.sliceDoc(heading.from, from);
  return /^#+\s*[*_~`[]*$/.test(words) ? null : blankLine(state, heading, { from, to });
}

function blankLine(state: EditorState, block: SyntaxNode, { from, to }: TextRange): TransactionSpec {
  const margin = block.parent?.name === "Document" ? "" : marginOf(state.doc.lineAt(block.from));
  const insert = `\n${margin.trimEnd()}\n${margin}`;
  return { changes: { from, to, insert }, selection: { anchor: from + insert.length }, effects: setStarted.of(true) };
}

/** An underline that is typed after one Enter belongs to the line above, and so does a table's second row. */
const keepUnderline = EditorState.transactionFilter.of((tr) => {
  const { startState: state, newDoc } = tr;
  if (!tr.isUserEvent("input.type") || tr.isUserEvent("input.type.compose") || newDoc.lines !== state.doc.lines) return tr;
  const line = newDoc.lineAt(tr.newSelection.main.head);
  if (line.number < 3 || !isBlank(newDoc.line(line.number - 1).text)) return tr;
  const above = state.doc.line(line.number - 2);
  if (!isUnderline(state, above, line) && !isSecondRow(state, above, line)) return tr;
  return [tr, { changes: { from: above.to, to: line.from - 1 }, sequential: true }];
});

/** Dashes after a sentence are a divider. */
function isUnderline(state: EditorState, above: Line, { text }: Line): boolean {
  const signs = state.field(isJustStarted, false) && /^[\s>]*(===|---)$/.exec(text)?.[1];
  return (signs === "===" || (signs === "---" && !SENTENCE_END.test(above.text))) && isParagraph(blockOf(state, above));
}

function isSecondRow(state: EditorState, above: Line, { text }: Line): boolean {
  if (!state.facet(isLive) || !text.includes("|") || !above.text.includes("|")) return false;
  const signs = unescaped(text).replace(/^[\s>]*/, "");
  const block = isDelimiterRow(signs) ? blockOf(state, above) : null;
  return isParagraph(block) && block.from >= above.from && splitRow(signs).length === splitRow(contentOf(above.text)).length;
}

/** What `startParagraph` needs. */
export const paragraphStarts: Extension = [isJustStarted, keepUnderline];
