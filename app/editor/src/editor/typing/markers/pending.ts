/** The formats of the text that is typed next. Markdown has no empty bold, so `Mod-b` at a caret changes nothing until then. */
import { type EditorState, type StateCommand, StateEffect, StateField } from "@codemirror/state";

import { type Format, hiddenSpans } from "../../preview/visible/spans.ts";

export const setPending = StateEffect.define<readonly Format[] | null>();

/** Null if the next text takes the formats at the caret. */
export const pendingFormats = StateField.define<readonly Format[] | null>({
  create: () => null,
  update(formats, tr) {
    for (const effect of tr.effects) if (effect.is(setPending)) return effect.value;
    const hasMoved = tr.selection !== undefined && (tr.docChanged || !tr.selection.eq(tr.startState.selection));
    return hasMoved ? null : formats;
  },
});

function formatsAtCaret(state: EditorState): readonly Format[] {
  const { head } = state.selection.main;
  const around = hiddenSpans(state, head, head).filter(({ start, end }) => start <= head && head <= end);
  return state.field(pendingFormats) ?? around.flatMap(({ kind }) => (kind === "Link" ? [] : [kind]));
}

/** Switches a format for the next typing. Inside a word it declines, because the word is meant. */
export function togglePending(format: Format): StateCommand {
  return ({ state, dispatch }) => {
    const { empty, head } = state.selection.main;
    const word = state.wordAt(head);
    if (state.readOnly || !empty || (word && word.from < head && head < word.to && !isUnspaced(state.sliceDoc(head - 1, head + 1))))
      return false;
    const formats = formatsAtCaret(state);
    dispatch(
      state.update({
        effects: setPending.of(formats.includes(format) ? formats.filter((other) => other !== format) : [...formats, format]),
      }),
    );
    return true;
  };
}

/** Whether two characters are no inside of a word: one is an underscore, which may be a marker, or their script has no spaces. */
function isUnspaced(pair: string): boolean {
  return /[_\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]/u.test(pair);
}
