/** Draws a template's prompts as placeholders, which leave the text with the first key that is typed in their place. */
import {
  type ChangeSpec,
  EditorState,
  type Extension,
  Facet,
  Prec,
  StateEffect,
  StateField,
  type Transaction,
  type TransactionSpec,
} from "@codemirror/state";
import { type Command, Decoration, type DecorationSet, EditorView, keymap } from "@codemirror/view";

import { observeComposition } from "../../basics/input-method.ts";
import { toBase } from "../../../sync/positions/base-text.ts";
import { promptText } from "../../../markdown/elements/comments.ts";
import { affectsComments, commentsIn, type PlacedComment } from "./comments.ts";
import { revealedSelection } from "../../basics/focus.ts";
import { suggestedEdits } from "../blocks/marked.ts";
import { LabelWidget } from "../inline/widgets.ts";

/** Whether the text is a template itself, whose prompts are edited and never vanish. */
export const isTemplate = Facet.define<true, boolean>({ combine: (given) => given.length > 0 });

/** How far blank lines are followed from the caret to a prompt, in UTF-16 units. */
const REACH = 50;

/** Where the comments end that the writer has typed or pasted since the editor opened. Such a comment is a note, and must not vanish. */
const noteEnds = StateField.define<readonly number[]>({
  create: () => [],
  update(before, tr): readonly number[] {
    const ends = before.map((at) => tr.changes.mapPos(at));
    if (!tr.isUserEvent("input")) return ends;
    tr.changes.iterChangedRanges((_fromA, _toA, from, to) => {
      const start = Math.max(0, from - "--".length);
      for (const { index } of tr.newDoc.sliceString(start, to).matchAll(/-->/g)) ends.push(start + index + "-->".length);
    });
    return ends;
  },
});

/** A match of Find shows the source, and so does a suggestion that adds the prompt or changes a part of it. */
function drawnPrompts(state: EditorState, start?: number, end?: number): PlacedComment[] {
  const isNote = ({ from, to, isMarked }: PlacedComment): boolean =>
    !isMarked && (state.field(noteEnds, false) ?? []).some((at) => from < at && at <= to);
  const prompts = state.facet(isTemplate) ? [] : commentsIn(state, start, end).filter((one) => one.isPrompt && !isNote(one));
  if (prompts.length === 0) return prompts;
  const [head, edits] = [revealedSelection(state)?.main.head ?? -1, suggestedEdits(state)];
  const inside = [head, ...edits.flatMap(({ from, to }) => [from, to])];
  return prompts.filter(({ from, to }) => !inside.some((at) => from < at && at < to) && toBase(state, from, 1) < toBase(state, to, -1));
}

const hidden = Decoration.replace({});

/** The words come after the hidden source, so that the caret stands before them at either end of the source. */
function draw(state: EditorState): DecorationSet {
  const ranges = drawnPrompts(state).flatMap(({ from, to, words }) => {
    const isAnswered = suggestedEdits(state).some((edit) => edit.from <= from && to <= edit.to);
    const widget = new LabelWidget(promptText(words), isAnswered ? "cm-prompt cm-suggest-del" : "cm-prompt");
    return [hidden.range(from, to), Decoration.widget({ widget, side: 1 }).range(to)];
  });
  return Decoration.set(ranges, true);
}

const drawn = StateField.define<DecorationSet>({
  create: draw,
  update: (before, tr) => (affectsComments(tr) ? draw(tr.state) : before.map(tr.changes)),
  provide: (field) => [EditorView.decorations.from(field), EditorView.atomicRanges.of(({ state }) => state.field(field))],
});

interface Answered {
  at: number;
  words: string;
}

const answer = StateEffect.define<Answered>({ map: ({ at, words }, changes) => ({ at: changes.mapPos(at), words }) });

const answered = StateField.define<readonly Answered[]>({
  create: () => [],
  update: (before, tr) => [
    ...before.map(({ at, words }) => ({ at: tr.changes.mapPos(at), words })),
    ...tr.effects.flatMap((effect) => (effect.is(answer) ? [effect.value] : [])),
  ],
});

/** Returns the words of the prompt that vanished at a position since the editor opened, to show again if the answer is deleted. */
export function formerPrompt(state: EditorState, position: number): string | undefined {
  return state.field(answered, false)?.findLast(({ at }) => at === position)?.words;
}

function isBlank(state: EditorState, from: number, to: number): boolean {
  return state.sliceDoc(from, to).trim() === "";
}

/** Returns the prompt that an edit touches, or else that of the empty section in which it writes. A new heading answers nothing. */
function promptAt(state: EditorState, from: number, to: number, inserted: string): PlacedComment | undefined {
  const near = drawnPrompts(state, from - REACH, to + REACH);
  const touched = near.find((prompt) => prompt.from <= to && prompt.to >= from);
  if (touched || !/^\s*[^\s#]/.test(inserted) || state.doc.lineAt(from).length > 0) return touched;
  return near.find((prompt) => prompt.isAlone && isBlank(state, Math.min(from, prompt.to), Math.max(from, prompt.from)));
}

/** Adds the plain comments next to a plain prompt, which would be no prompts once the section has text. */
function withNeighbours(state: EditorState, prompt: PlacedComment): { from: number; to: number } {
  let { from, to } = prompt;
  const others = prompt.isMarked ? [] : drawnPrompts(state).filter(({ isMarked }) => !isMarked);
  for (const other of others) if (other.from > to && isBlank(state, to, other.from)) to = other.to;
  for (const other of others.reverse()) if (other.to < from && isBlank(state, other.to, from)) from = other.from;
  return { from, to };
}

/** Removes a prompt from the new text. Words that were typed on a blank line beside the prompt end up where the prompt was. */
function removal({ changes, newDoc, startState }: Transaction, prompt: PlacedComment, typed: { from: number; to: number }): ChangeSpec {
  const whole = withNeighbours(startState, prompt);
  const [from, to] = [changes.mapPos(whole.from, 1), changes.mapPos(whole.to, -1)];
  const hasText = (at: number): boolean => /\S/.test(newDoc.sliceString(Math.max(0, at), at + 1));
  const isDeleted = changes.mapPos(prompt.from, 1) >= changes.mapPos(prompt.to, -1);
  if (isDeleted) return [];
  if (typed.to < from)
    return [
      { from: typed.from, insert: hasText(typed.from - 2) ? "\n" : "" },
      { from: typed.to, to },
    ];
  if (typed.from > to)
    return [
      { from, to: typed.from },
      { from: typed.to, insert: hasText(typed.to + 1) ? "\n" : "" },
    ];
  return [
    { from, to: Math.max(from, typed.from) },
    { from: Math.min(to, typed.to), to },
  ];
}

const vanish = EditorState.transactionFilter.of((tr) => {
  const isOwnEdit =
    (tr.isUserEvent("input") && !tr.isUserEvent("input.replace")) || tr.isUserEvent("delete") || tr.isUserEvent("move.drop");
  if (!tr.docChanged || !isOwnEdit) return tr;
  const [changes, effects]: [ChangeSpec[], StateEffect<Answered>[]] = [[], []];
  tr.changes.iterChanges((fromA, toA, from, to, inserted) => {
    const prompt = promptAt(tr.startState, fromA, toA, inserted.toString());
    if (!prompt) return;
    changes.push(removal(tr, prompt, { from, to }));
    if (inserted.length > 0) effects.push(answer.of({ at: to, words: promptText(prompt.words) }));
  });
  return changes.length === 0 ? tr : [tr, { effects, sequential: true }, { changes, sequential: true }];
});

/** Returns the edit that empties the prompt at a position and puts the caret there, or null if there is none. */
export function clearPrompt(state: EditorState, at: number): (TransactionSpec & { selection: { anchor: number } }) | null {
  const prompt = promptAt(state, at, at, "a");
  if (!prompt) return null;
  const whole = withNeighbours(state, prompt);
  return { changes: whole, selection: { anchor: whole.from }, effects: answer.of({ at: whole.from, words: promptText(prompt.words) }) };
}

/** An input method inserts its first letter twice if the line changes under it, so the prompt goes before that letter comes. */
const vanishBeforeComposing = observeComposition({
  start(view): void {
    const { empty, head } = view.state.selection.main;
    const edit = empty && !view.state.readOnly ? clearPrompt(view.state, head) : null;
    if (edit) view.dispatch({ ...edit, userEvent: "input.type" });
  },
});

/** Both ends of a prompt look like one place. The caret keeps to the start, because Chromium misplaces composed text at the end. */
const caretAtStart = EditorState.transactionFilter.of((tr) => {
  const caret = tr.docChanged ? undefined : tr.selection?.main;
  const [prompt] = caret?.empty ? drawnPrompts(tr.startState, caret.head, caret.head) : [];
  return prompt && prompt.to === caret?.head ? [tr, { selection: { anchor: prompt.from } }] : tr;
});

/** Lets an arrow key go on from the prompt's end. */
const leavePrompt: Command = (view) => {
  const { empty, head } = view.state.selection.main;
  const [prompt] = empty ? drawnPrompts(view.state, head, head) : [];
  if (prompt && prompt.to < view.state.doc.length) view.dispatch({ selection: { anchor: prompt.to }, filter: false });
  return false;
};

const arrows = keymap.of(["ArrowRight", "ArrowDown"].map((key) => ({ key, run: leavePrompt })));

/** The prompts in a design's text. */
export const prompts: Extension = [noteEnds, drawn, answered, vanish, vanishBeforeComposing, caretAtStart, Prec.highest(arrows)];
