/** Turns an edit of the source into the edit that the user meant, who sees no markers. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, findClusterBreak } from "@codemirror/state";

import { type TextRange, textBlockAt } from "../../../../markdown/elements/text-ranges.ts";
import { isMention } from "../../../../markdown/references/names.ts";
import { hardBreakOf } from "../../paragraphs/line-break.ts";
import type { Edit } from "./replace.ts";
import {
  afterItemMark,
  escapesIn,
  hiddenSpans,
  inlineMarkers,
  lineMarks,
  type Marker,
  skip,
  unescaped,
} from "../../../preview/visible/spans.ts";

export function aim(state: EditorState, edit: Edit, isTyped: boolean): Edit {
  const seen = wholeMentions(state, wholeEscapes(state, atCaret(state, edit, isTyped)));
  const isOneLine = seen.to <= state.doc.lineAt(seen.from).to;
  return isOneLine ? withinLine(state, seen, isTyped) : acrossLines(state, seen, isTyped && edit.insert !== "");
}

/** A browser may type on the other side of a marker than the caret is, and a phone's Backspace may hit only a marker. */
function atCaret(state: EditorState, edit: Edit, isTyped: boolean): Edit {
  const { empty, head } = state.selection.main;
  if (!empty) return edit;
  const markers = inlineMarkers(state, head);
  const [start, end] = [skip(markers, head, false), skip(markers, head, true)];
  if (edit.from < start || edit.to > end) return edit;
  if (edit.insert !== "") return isTyped && edit.from === edit.to ? { ...edit, from: head, to: head } : edit;
  const forward = edit.from >= head;
  const at = forward ? end : start;
  const line = state.doc.lineAt(at);
  const isEdge = at === (forward ? line.to : line.from);
  const other = isEdge ? at + (forward ? 1 : -1) : line.from + findClusterBreak(line.text, at - line.from, forward);
  return { from: Math.max(0, Math.min(at, other)), to: Math.min(state.doc.length, Math.max(at, other)), insert: "" };
}

/** A backslash goes wherever its sign goes. */
function wholeEscapes(state: EditorState, edit: Edit): Edit {
  const beforeEscape = (at: number): number => escapesIn(state, at, at).find(({ to }) => to === at)?.from ?? at;
  return { ...edit, from: beforeEscape(edit.from), to: beforeEscape(edit.to) };
}

/** Half a name would still notify its owner. */
function wholeMentions(state: EditorState, edit: Edit): Edit {
  let { from, to } = edit;
  for (const span of from < to ? [...hiddenSpans(state, from, from), ...hiddenSpans(state, to, to)] : []) {
    const isHit =
      span.kind === "Link" && edit.from < span.end && edit.to > span.start && isMention(state.sliceDoc(span.end + 2, span.to - 1));
    if (isHit) [from, to] = [Math.min(from, span.from), Math.max(to, span.to)];
  }
  return { ...edit, from, to };
}

const headingIn = (marks: readonly Marker[]): Marker | undefined => marks.find(({ kind }) => kind === "Heading");

function withinLine(state: EditorState, edit: Edit, isTyped: boolean): Edit {
  const { from, to, insert } = edit;
  const line = state.doc.lineAt(from);
  const marks = lineMarks(state, from);
  const heading = headingIn(marks);
  const start = skip(marks, from, true);
  if (heading && from === to) {
    const typed = unescaped(state.sliceDoc(heading.to, from));
    // Typing a heading's mark in a heading changes its level.
    if (isTyped && insert === " " && /^#{1,6}$/.test(typed)) return { from: heading.from, to, insert: `${typed} ` };
    // A new line before a heading's first word goes above the heading.
    const isAtStart = from >= heading.to && skip(inlineMarkers(state, from), from, false) === heading.to;
    if (isAtStart && heading.to < line.to && /\n[\s>]*$/.test(insert)) return { from: heading.from, to: heading.from, insert };
  }
  // A pasted heading brings its own mark.
  if (heading && !isTyped && from === heading.to && /^#{1,6} /.test(insert)) return { ...edit, from: heading.from };
  if (from === to && isTyped && !insert.includes("\n")) {
    const needsSpace = marks.at(-1)?.to === line.to && line.text.endsWith(">") && /^[^\s>]/.test(insert);
    return { from: start, to: start, insert: needsSpace ? ` ${insert}` : insert };
  }
  if (from === to) return edit;
  const hit = marks.find((mark) => mark.from <= from && to <= mark.to);
  if (hit && insert === "" && state.selection.main.empty) {
    // A paragraph's later line stays quoted without its mark, so the line break is meant.
    const isLaterLine = (textBlockAt(syntaxTree(state), hit.from)?.from ?? line.from) < line.from;
    return isLaterLine ? { from: line.from - 1, to: start, insert } : { from: hit.from, to: hit.to, insert };
  }
  const isEverything = from === 0 && to === state.doc.length;
  return to > start && !isEverything && (to < line.to || isTyped) ? { ...edit, from: start } : edit;
}

/** If a range is one line of text with its line break, as a triple click selects it, returns where that line's words start. */
export function wordsOfLine(state: EditorState, { from, to }: TextRange): number | null {
  const line = state.doc.lineAt(from);
  if (line.length === 0 || from !== line.from || to !== line.to + 1 || to === state.doc.length) return null;
  const block = textBlockAt(syntaxTree(state), line.to - 1);
  return block && block.name !== "TableCell" ? afterItemMark(state, from) : null;
}

function acrossLines(state: EditorState, edit: Edit, isTyped: boolean): Edit {
  const { insert, to } = edit;
  const [first, last] = [state.doc.lineAt(edit.from), state.doc.lineAt(to)];
  const [heading, marks] = [headingIn(lineMarks(state, first.from)), lineMarks(state, to)];
  // A triple click also selects the line break, which typing must not remove.
  const words = isTyped && !heading && !insert.includes("\n") ? wordsOfLine(state, edit) : null;
  // A typed marker replaces the item's own.
  if (words !== null)
    return withinLine(
      state,
      { from: /^[-+*\d]$/.test(insert) ? first.from : words, to: hardBreakOf(state, first) ?? first.to, insert },
      isTyped,
    );
  const isOneLine = to === first.to + 1 && to < state.doc.length;
  if (isTyped && isOneLine && (heading || marks.length > 0)) return withinLine(state, { ...edit, to: first.to }, isTyped);
  const from = heading && !isTyped && edit.from === heading.to && replacesHeading(state, edit) ? heading.from : edit.from;
  const isDeleteKey = insert === "" && state.selection.main.empty && state.selection.main.head < to;
  const textStart = skip(marks, isDeleteKey || from < edit.from ? afterItemMark(state, last.from) : last.from, true);
  if (to > textStart) return { from, to, insert };
  // The last line keeps its marks only if it still begins a line.
  const beginsLine = insert === "" ? from === first.from : insert.endsWith("\n");
  return { from, to: beginsLine ? last.from : textStart, insert };
}

/** A heading that loses all its words gives way to pasted blocks, or to the last selected block if that keeps its kind. */
function replacesHeading(state: EditorState, { to, insert }: Edit): boolean {
  if (insert !== "") return /^#{1,6} |\n/.test(insert);
  const last = state.doc.lineAt(to);
  const words = skip(lineMarks(state, to), afterItemMark(state, last.from), true);
  // An indented line continues an item, whose marker goes with the selection.
  return (words === last.from && !/^\s/.test(last.text)) || to <= words || to === last.to;
}
