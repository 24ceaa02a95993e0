/** Beside pasted text that could be Markdown or not, offers the other reading. */
import { type ChangeSet, type EditorState, type Extension, type StateCommand, StateField, Transaction } from "@codemirror/state";
import { ySyncAnnotation } from "y-codemirror.next";

import { createEl } from "../../base/dom/dom.ts";
import { floatingToolbar } from "../controls/toolbar.ts";
import { type OtherReading, otherReading, textEdit } from "./paste-text.ts";

interface Offer extends OtherReading {
  /** The state before the paste, and the edits since. */
  before: EditorState;
  paste: ChangeSet;
  since: ChangeSet;
}

const offer = StateField.define<Offer | null>({
  create: () => null,
  update(shown, tr): Offer | null {
    const other = tr.effects.find((effect) => effect.is(otherReading))?.value;
    if (other) return { ...other, before: tr.startState, paste: tr.changes, since: tr.state.changes() };
    const isColleagues = tr.annotation(ySyncAnnotation) !== undefined || tr.annotation(Transaction.remote) === true;
    if (!shown || (!tr.docChanged && !tr.selection)) return shown;
    let isTouched = !isColleagues;
    shown.paste.iterChangedRanges((_from, _to, from, to) => {
      isTouched ||= tr.changes.touchesRange(shown.since.mapPos(from), shown.since.mapPos(to)) !== false;
    });
    return isTouched ? null : { ...shown, since: shown.since.compose(tr.changes) };
  },
});

/** Replaces the last paste by its other reading. */
export const pasteOtherwise: StateCommand = ({ state, dispatch }) => {
  const shown = state.field(offer);
  if (!shown || state.readOnly) return false;
  const { before, paste, since, text, reading } = shown;
  const other = before.update(textEdit(before, text, { reading }));
  const swap = paste.invert(before.doc).compose(other.changes);
  const selection = other.newSelection.map(since.map(swap, true));
  dispatch(state.update({ changes: swap.map(since), selection, filter: false, userEvent: "input.paste", scrollIntoView: true }));
  return true;
};

export const pasteChoice: Extension = [
  offer,
  floatingToolbar({
    name: "Pasted text",
    gap: 6,
    place(state) {
      const shown = state.field(offer);
      return shown && { pos: state.selection.main.head, above: false, variant: shown.reading };
    },
    groups(view): HTMLElement[][] {
      const label = view.state.field(offer)?.reading === "markdown" ? "Paste as Markdown" : "Paste as plain text";
      const button = Object.assign(createEl("button", "cm-bar-button", label), { type: "button" });
      button.addEventListener("click", () => {
        view.focus();
        pasteOtherwise(view);
      });
      return [[button]];
    },
  }),
];
