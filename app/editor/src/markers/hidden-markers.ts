/** Editing with hidden markers. Until this has loaded, the preview shows the markers around the caret instead. */
import { EditorState, type Extension, Prec } from "@codemirror/state";
import { EditorView, type KeyBinding, keymap } from "@codemirror/view";

import { isVerbatim } from "../plugins/verbatim.ts";
import { staysHidden } from "../preview/piece.ts";
import { isLive } from "../preview/preview.ts";
import { SHORTCUTS } from "../shortcuts/registry.ts";
import { passageRange } from "../threads/selection.ts";
import { caretKeys, restCaret } from "./caret.ts";
import { guardCompositions, isComposing } from "./composition.ts";
import { guardEdit, isUserEdit } from "./guard.ts";
import { leaveHeading } from "./leave-heading.ts";
import { pendingFormats, togglePending } from "./pending.ts";
import { copiedText, selectedWords } from "./selected.ts";
import { hiddenSpans, lineMarkOf, showsMarkers, spanOf, typedMarker } from "./spans.ts";

const FORMATS = { bold: "StrongEmphasis", italic: "Emphasis", strike: "Strikethrough", code: "InlineCode" } as const;

const pendingKeys: KeyBinding[] = Object.entries(FORMATS).map(([name, format]) => ({
  key: SHORTCUTS[name as keyof typeof FORMATS].keys[0],
  run: (view) => !isInSourceBlock(view.state) && togglePending(format)(view),
}));

const keys: KeyBinding[] = [...caretKeys, { key: "Backspace", run: leaveHeading }, ...pendingKeys];

/** Inline code is verbatim too, but its format can be switched off. */
function isInSourceBlock(state: EditorState): boolean {
  const { head } = state.selection.main;
  return isVerbatim(state, head) && !hiddenSpans(state, head, head).some(({ kind }) => kind === "InlineCode");
}

export const hiddenMarkers: Extension = [
  typedMarker,
  pendingFormats,
  staysHidden.of((state, node) => {
    const span = spanOf(node);
    return span ? !showsMarkers(state, span) : lineMarkOf(state, node) !== null;
  }),
  // Filters of the highest precedence run last, so a table has cut the edit down to its cells by then.
  Prec.highest(
    EditorState.transactionFilter.of((tr) => {
      if (!tr.startState.facet(isLive)) return tr;
      return isUserEdit(tr) ? (isComposing(tr) ? tr : guardEdit(tr)) : restCaret(tr);
    }),
  ),
  guardCompositions,
  Prec.highest(keymap.compute([isLive], (state) => (state.facet(isLive) ? keys : []))),
  EditorView.clipboardOutputFilter.of((text, state) => {
    const { empty, from, to } = state.selection.main;
    return state.facet(isLive) && !empty && text === state.sliceDoc(from, to) ? copiedText(state) : text;
  }),
  passageRange.of((state) => (state.facet(isLive) ? selectedWords(state) : state.selection.main)),
];
