/** Straight after typed signs have become formatting, Undo and Backspace give the signs back. */
import { type ChangeDesc, type ChangeSet, type StateCommand, StateEffect, StateField, Transaction } from "@codemirror/state";

export interface Converted {
  /** Turns the text into the one with the signs as typed. */
  back: ChangeSet;
  /** The caret in that text. */
  caret: number;
  refutedBy?: RegExp;
}

function mapped(converted: Converted, changes: ChangeDesc): Converted {
  const { back, caret } = converted;
  if (changes.empty) return converted;
  return { ...converted, back: back.map(changes), caret: changes.mapDesc(back, true).mapPos(caret) };
}

export const setConverted = StateEffect.define<Converted>({ map: mapped });

/** A key that was taken as Markdown instead of being written, such as a closing mark that is there already. */
export const takenKey = StateEffect.define<string>();

/** The conversion of the last key. It outlasts other people's edits, which have no user event. */
export const lastConversion = StateField.define<Converted | null>({
  create: () => null,
  update(before, tr) {
    const set = tr.effects.findLast((effect) => effect.is(setConverted));
    if (set) return set.value;
    const isOwn = tr.annotation(Transaction.userEvent) !== undefined;
    if (!before || tr.reconfigured || (isOwn && tr.docChanged)) return null;
    if (!tr.newSelection.eq(tr.startState.selection.map(tr.changes))) return null;
    if (!tr.docChanged) return before;
    let isHit = false;
    before.back.iterChangedRanges((from, to) => (isHit ||= tr.changes.touchesRange(from, to) !== false));
    return isHit ? null : mapped(before, tr.changes);
  },
});

/** Returns the effects that make a later filter's changes a part of the transaction's conversion, if there is one. */
export function alsoConverted(tr: Transaction, changes: ChangeSet): StateEffect<Converted>[] {
  const converted = tr.effects.findLast((effect) => effect.is(setConverted))?.value;
  return converted ? [setConverted.of({ ...converted, back: changes.invert(tr.newDoc).compose(converted.back) })] : [];
}

export const takeBack: StateCommand = ({ state, dispatch }) => {
  const converted = state.field(lastConversion, false);
  if (!converted || state.readOnly) return false;
  const selection = { anchor: converted.caret };
  dispatch(state.update({ changes: converted.back, selection, scrollIntoView: true, userEvent: "input.literal", filter: false }));
  return true;
};
