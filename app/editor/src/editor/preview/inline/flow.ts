/**
 * Lets hard-wrapped paragraphs flow, by drawing their line breaks as spaces while the caret is elsewhere. CodeMirror lets only state replace a line
 * break, so this field holds those of the whole text and rescans only the blocks that a change or the parser touched.
 */
import { syntaxTree } from "@codemirror/language";
import { RangeSet, StateField, type EditorState, type Extension, type Range } from "@codemirror/state";
import { Decoration, EditorView, type DecorationSet } from "@codemirror/view";
import type { SyntaxNode, SyntaxNodeRef } from "@lezer/common";

import { dirtyRange, touching } from "../blocks/dirty-range.ts";
import { revealedSelection } from "../../basics/focus.ts";
import { hidesMark, suggestedEdits } from "../blocks/marked.ts";
import { LabelWidget } from "./widgets.ts";

/** A paragraph that flows is laid out as one line, which is slow if it is very long. In UTF-16 units. */
const MAX_PARAGRAPH_LENGTH = 10_000;
/** Longer texts keep their lines, because CodeMirror compares every replaced break on each key. At 1 MB that doubles a key's time. */
const MAX_TEXT_LENGTH = 200_000;

const PARAGRAPH = /^(Paragraph|Task)$/;
const CONTAINER = /^(BulletList|OrderedList|ListItem|Blockquote|FootnoteDefinition)$/;
/** A line that ends in a break of its own, or that names an alert. */
const KEEPS_BREAK = /( {2}|(?<!\\)(\\\\)*\\|<br\s*\/?>\s*|^\[![a-z]+\]\s*)$/i;

const space = Decoration.replace({ widget: new LabelWidget(" ", "cm-soft-break") });

interface Breaks {
  all: DecorationSet;
  /** Without those of the paragraph that is being edited. */
  shown: DecorationSet;
}

function addBreaks(state: EditorState, paragraph: SyntaxNodeRef, found: Range<Decoration>[]): void {
  if (paragraph.to - paragraph.from > MAX_PARAGRAPH_LENGTH) return;
  const text = state.sliceDoc(paragraph.from, paragraph.to);
  // Displayed maths is shown as lines of source, or as a block.
  if (!text.includes("\n") || text.includes("$$")) return;
  const lines = text.split("\n");
  let end = paragraph.from - 1;
  for (const [n, line] of lines.slice(0, -1).entries()) {
    end += line.length + 1;
    if (KEEPS_BREAK.test(line)) continue;
    const margin = /^(?:[ \t]*>)*[ \t]*/.exec(lines[n + 1]!)![0].length;
    found.push(space.range(line.endsWith(" ") ? end - 1 : end, end + 1 + margin));
  }
}

function rescan(all: DecorationSet, state: EditorState, from: number, to: number): DecorationSet {
  const add: Range<Decoration>[] = [];
  let [filterFrom, filterTo] = [from, to];
  for (const block of touching(syntaxTree(state), from, to)) {
    [filterFrom, filterTo] = [Math.min(filterFrom, block.from), Math.max(filterTo, block.to)];
    block.cursor().iterate((node) => {
      if (PARAGRAPH.test(node.name)) addBreaks(state, node, add);
      return CONTAINER.test(node.name);
    });
  }
  return all.update({ filterFrom, filterTo, filter: () => false, add, sort: true });
}

/** Returns the paragraph in a position's line, which may start after a list's marker. */
function paragraphAt(state: EditorState, at: number): SyntaxNode | null {
  const line = state.doc.lineAt(at);
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(line.from + line.text.trimEnd().length, -1);
  while (node && !PARAGRAPH.test(node.name)) node = node.parent;
  return node;
}

function withShown(all: DecorationSet, state: EditorState): Breaks {
  if (all.size === 0) return { all, shown: all };
  let shown = all;
  const reveal = (filterFrom: number, filterTo: number): void => {
    const next = shown.iter(filterFrom);
    if (next.value && next.from <= filterTo) shown = shown.update({ filterFrom, filterTo, filter: () => false });
  };
  // Only the ends of a selection count, so that the text between them keeps still.
  for (const at of revealedSelection(state)?.ranges.flatMap(({ from, to }) => (from === to ? [from] : [from, to])) ?? []) {
    const paragraph = paragraphAt(state, at);
    if (paragraph) reveal(paragraph.from, paragraph.to);
  }
  for (const edit of suggestedEdits(state)) {
    all.between(edit.from, edit.to, (from, to) => void (hidesMark(edit, from, to) && reveal(from, to)));
  }
  return { all, shown };
}

function create(state: EditorState): Breaks {
  const { length } = state.doc;
  return withShown(length > MAX_TEXT_LENGTH ? RangeSet.empty : rescan(RangeSet.empty, state, 0, length), state);
}

/** The preview of hard-wrapped paragraphs. */
export const flowingParagraphs: Extension = StateField.define<Breaks>({
  create,
  update(value, tr) {
    if (Math.max(tr.changes.length, tr.changes.newLength) > MAX_TEXT_LENGTH) return create(tr.state);
    const range = dirtyRange(tr);
    // Suggestions arrive as effects.
    if (!range && tr.effects.length === 0 && revealedSelection(tr.startState) === revealedSelection(tr.state)) return value;
    const all = value.all.map(tr.changes);
    return withShown(range ? rescan(all, tr.state, range.from, range.to) : all, tr.state);
  },
  provide: (field) => EditorView.decorations.from(field, ({ shown }) => shown),
});
