/** Beside pasted text that could be Markdown or not, says which reading was taken and offers the other. */
import {
  type ChangeSet,
  type EditorState,
  type Extension,
  type StateCommand,
  StateEffect,
  StateField,
  Transaction,
} from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";

import { createEl } from "../../base/dom/dom.ts";
import { tokens } from "../basics/editor-theme.ts";
import { floatingToolbar } from "../controls/toolbar.ts";
import { type TakenReading, takenReading, textEdit } from "./paste-text.ts";

interface Offer extends TakenReading {
  /** The state before the paste, and the edits since. */
  before: EditorState;
  paste: ChangeSet;
  since: ChangeSet;
}

const NAMES = { markdown: "Markdown", plain: "plain text" };
const OTHER = { markdown: "plain", plain: "markdown" } as const;

/** Keeps the offer after its reading was changed, so that it can be changed back. */
const setOffer = StateEffect.define<Offer>();

const offer = StateField.define<Offer | null>({
  create: () => null,
  update(shown, tr): Offer | null {
    for (const effect of tr.effects) {
      if (effect.is(setOffer)) return effect.value;
      if (effect.is(takenReading)) return { ...effect.value, before: tr.startState, paste: tr.changes, since: tr.state.changes() };
    }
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
  const { before, paste, since, text } = shown;
  const reading = OTHER[shown.reading];
  const other = before.update(textEdit(before, text, { reading }));
  const swap = paste.invert(before.doc).compose(other.changes);
  const later = since.map(swap, true);
  const effects = [
    setOffer.of({ text, reading, before, paste: other.changes, since: later }),
    EditorView.announce.of(`Pasted as ${NAMES[reading]}`),
  ];
  const selection = other.newSelection.map(later);
  dispatch(state.update({ changes: swap.map(since), selection, effects, filter: false, userEvent: "input.paste", scrollIntoView: true }));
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
      const { reading } = view.state.field(offer)!;
      const button = Object.assign(createEl("button", "cm-bar-button", `Paste as ${NAMES[OTHER[reading]]}`), { type: "button" });
      button.addEventListener("click", () => {
        view.focus();
        pasteOtherwise(view);
      });
      return [[createEl("span", "cm-paste-reading", `Pasted as ${NAMES[reading]}`)], [button]];
    },
  }),
  EditorView.theme({ ".cm-paste-reading": { paddingInline: "6px", color: tokens.MUTED, whiteSpace: "nowrap" } }),
];
