/** In a template, a prompt is edited like a paragraph. Its comment marks stay hidden, and no key leaves one of them behind. */
import { syntaxTree } from "@codemirror/language";
import { EditorSelection, EditorState, type Extension, Prec, type Range } from "@codemirror/state";
import { type Command, Decoration, type DecorationSet, EditorView, keymap } from "@codemirror/view";

import { PROMPT_MARKS } from "../../markdown/elements/comments.ts";
import { commentsIn, htmlComments } from "../preview/html-comments/comments.ts";
import { isTemplate } from "../preview/html-comments/prompts.ts";
import { LabelWidget } from "../preview/inline/widgets.ts";

/** A prompt's source, and its words from `start` to `end`. */
interface Prompt {
  from: number;
  start: number;
  end: number;
  to: number;
}

function promptsIn(state: EditorState, from?: number, to?: number): Prompt[] {
  const prompts = commentsIn(state, from, to).filter(({ isPrompt }) => isPrompt);
  return prompts.map(({ from, to, opening, closing }) => ({ from, start: from + opening, end: to - closing, to }));
}

const hidden = Decoration.replace({});
const line = Decoration.line({ class: "cm-prompt-line" });
const placeholder = Decoration.widget({ widget: new LabelWidget("What should the writer put here?", "cm-prompt"), side: 1 });

function draw(state: EditorState): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  for (const { from, start, end, to } of promptsIn(state)) {
    ranges.push(line.range(state.doc.lineAt(from).from), hidden.range(from, start), hidden.range(end, to));
    if (start === end) ranges.push(placeholder.range(start));
    for (let at = state.doc.lineAt(start).to + 1; at <= end; at = state.doc.lineAt(at).to + 1) ranges.push(line.range(at));
  }
  return Decoration.set(ranges, true);
}

/** Keeps the caret among the words. A key that moves it from their edge into a mark goes on to the next line. */
const skipMarks = EditorState.transactionFilter.of((tr) => {
  const { anchor, head } = tr.newSelection.main;
  const [prompt] = tr.selection && !tr.docChanged ? promptsIn(tr.startState, head, head) : [];
  if (!prompt || (prompt.start <= head && head <= prompt.end)) return tr;
  const [edge, beyond] = head < prompt.start ? [prompt.start, prompt.from - 1] : [prompt.end, prompt.to + 1];
  const before = tr.startState.selection.main.head;
  const isStep =
    before === edge && Math.abs(head - edge) === 1 && !tr.isUserEvent("select.pointer") && beyond >= 0 && beyond <= tr.newDoc.length;
  // A selection that comes from outside may take the whole prompt.
  if (anchor < prompt.from || anchor > prompt.to || (anchor === prompt.from && head === prompt.to)) return tr;
  const next = isStep ? beyond : edge;
  return [tr, { selection: EditorSelection.single(anchor === head ? next : anchor, next) }];
});

/** Protects the marks, and the line breaks around them, from an edit that does not take the whole prompt. */
const keepMarks = EditorState.changeFilter.of((tr) => {
  const kept: number[] = [];
  if (!tr.isUserEvent("input") && !tr.isUserEvent("delete")) return true;
  tr.changes.iterChangedRanges((fromA, toA) => {
    for (const { from, start, end, to } of fromA < toA ? promptsIn(tr.startState, fromA, toA) : []) {
      const isWhole = fromA <= from && toA >= to;
      if (!isWhole && (fromA < start || toA > end)) kept.push(Math.max(0, from - 1), start, end, Math.min(to + 1, tr.changes.length));
    }
  });
  return kept.length === 0 || kept;
});

/** An arrow among the words would end the comment, so it gets a space. */
const keepClosed = EditorState.transactionFilter.of((tr) => {
  const { from, to } = tr.startState.selection.main;
  const [prompt] = tr.docChanged ? promptsIn(tr.startState, from, to) : [];
  if (!prompt || from < prompt.start || to > prompt.end || tr.changes.touchesRange(prompt.to, prompt.to)) return tr;
  const start = tr.changes.mapPos(prompt.start, -1);
  const arrows = tr.newDoc.sliceString(start, tr.changes.mapPos(prompt.end, 1)).matchAll(/--!?>/g);
  return [tr, { changes: [...arrows].map(({ index }) => ({ from: start + index + 2, insert: " " })), sequential: true }];
});

function promptAtCaret({ state }: EditorView): Prompt | undefined {
  const { empty, head } = state.selection.main;
  return empty && !state.readOnly ? promptsIn(state, head, head)[0] : undefined;
}

/** Enter at the end of a prompt starts a paragraph below it, and at its start makes room above it. */
const leavePrompt: Command = (view) => {
  const [prompt, { head }] = [promptAtCaret(view), view.state.selection.main];
  if (!prompt || (prompt.start < head && head < prompt.end)) return false;
  const below = { changes: { from: prompt.to, insert: "\n\n" }, selection: { anchor: prompt.to + 2 } };
  view.dispatch({
    ...(head >= prompt.end ? below : { changes: { from: prompt.from, insert: "\n\n" } }),
    scrollIntoView: true,
    userEvent: "input",
  });
  return true;
};

/** Backspace at the start of a prompt makes it ordinary text. */
const unmakePrompt: Command = (view) => {
  const prompt = promptAtCaret(view);
  if (!prompt || view.state.selection.main.head > prompt.start) return false;
  const changes = { from: prompt.from, to: prompt.to, insert: view.state.sliceDoc(prompt.start, prompt.end) };
  view.dispatch({ changes, selection: { anchor: prompt.from }, userEvent: "input.format" });
  return true;
};

/** Turns the paragraph at the caret, or its empty line, into a prompt. */
export function makePrompt(view: EditorView): void {
  const { state } = view;
  const caretLine = state.doc.lineAt(state.selection.main.head);
  const block = syntaxTree(state).topNode.childAfter(caretLine.from);
  const isParagraph = block?.name === "Paragraph" && block.from <= caretLine.to;
  const { from, to } = isParagraph ? block : { from: caretLine.to, to: caretLine.to };
  // A prompt is a block of its own, also when it is asked for in a list or a heading.
  const gap = state.sliceDoc(Math.max(0, from - 2), from);
  const opening = (from === 0 || gap === "\n\n" ? "" : gap.endsWith("\n") ? "\n" : "\n\n") + PROMPT_MARKS.open;
  const insert = opening + state.sliceDoc(from, to).replaceAll("-->", "-- >") + PROMPT_MARKS.close;
  const selection = { anchor: from + insert.length - PROMPT_MARKS.close.length };
  view.dispatch({ changes: { from, to, insert }, selection, scrollIntoView: true, userEvent: "input.format" });
}

/** Makes an editor that of a template. */
export const promptEditing: Extension = [
  isTemplate.of(true),
  EditorView.decorations.compute([htmlComments], draw),
  skipMarks,
  keepMarks,
  keepClosed,
  Prec.highest(
    keymap.of([
      { key: "Enter", run: leavePrompt },
      { key: "Backspace", run: unmakePrompt },
    ]),
  ),
];
