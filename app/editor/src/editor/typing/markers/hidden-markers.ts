/**
 * Editing with hidden markers. Until this has loaded, the preview shows the markers around the caret instead.
 *
 * Keys, paste, Replace and input methods only say which characters should appear and vanish. Their user event says whether the new text is
 * literal or Markdown. Transaction filters then write the source, in this order:
 *
 * 1. `table/guard/` and `markers/edges/` cut the edit down to the content of cells and fenced blocks.
 * 2. `markers/guard.ts` moves, joins or removes markers until the parser reads them all. It never rewrites words.
 * 3. `paragraphs/` keeps the lines of a paragraph together, and paragraphs apart.
 * 4. `markers/edges/kinds.ts` adds the blank lines that keep each block its kind.
 * 5. `escapes/as-typed.ts` parses the changed blocks as the server does, and escapes each sign that has become syntax. It spares only the
 *    Markdown that the key has completed according to a rule in `conversions.ts`.
 * 6. `markers/edges/kinds.ts` runs again, because an escape can turn a block into words.
 *
 * Composed text is replayed as keys when its composition ends. Comments and the form for suggestions are plain fields, whose text is typed
 * into an editor without a view when it is sent (`keyboard.ts`).
 *
 * `test/editor/typing/markers/as-typed.test.ts` edits texts at random, and compares the server's rendering with a model of blocks and characters.
 */
import { EditorState, type Extension, Prec } from "@codemirror/state";
import { EditorView, type KeyBinding, keymap } from "@codemirror/view";

import { isVerbatim } from "../../../markdown/elements/verbatim.ts";
import { staysHidden } from "../../preview/scan/piece.ts";
import { isLive } from "../../basics/is-live.ts";
import { SHORTCUTS } from "../../../base/keys/registry.ts";
import { passageRange } from "../../threads/selection.ts";
import { keepAsTyped } from "./escapes/as-typed.ts";
import { caretKeys, restCaret } from "./caret.ts";
import { guardCompositions, isComposing } from "./composition.ts";
import { guardEdit, isUserEdit } from "./guard.ts";
import { leaveHeading, leaveQuote } from "./leave-block.ts";
import { pendingFormats, togglePending } from "./pending.ts";
import { selectedWords } from "./selected.ts";
import { editedSource, isInShownSource, shownSource } from "../../preview/visible/shown-source.ts";
import { lastConversion, takeBack } from "./conversions/take-back.ts";
import { hiddenSpans, lineMarkOf, showsMarkers, spanOf } from "../../preview/visible/spans.ts";

const FORMATS = { bold: "StrongEmphasis", italic: "Emphasis", strike: "Strikethrough", code: "InlineCode" } as const;

const pendingKeys: KeyBinding[] = Object.entries(FORMATS).map(([name, format]) => ({
  key: SHORTCUTS[name as keyof typeof FORMATS].keys[0],
  run: (view) => !isInSourceBlock(view.state) && togglePending(format)(view),
}));

const takeBackKeys: KeyBinding[] = ["Backspace", "Mod-z"].map((key) => ({ key, run: takeBack }));

const keys: KeyBinding[] = [
  ...takeBackKeys,
  ...caretKeys,
  { key: "Backspace", run: leaveHeading },
  { key: "Backspace", run: leaveQuote },
  ...pendingKeys,
];

/** Inline code is verbatim too, but its format can be switched off. */
function isInSourceBlock(state: EditorState): boolean {
  const { head } = state.selection.main;
  return isVerbatim(state, head) && !hiddenSpans(state, head, head).some(({ kind }) => kind === "InlineCode");
}

export const hiddenMarkers: Extension = [
  lastConversion,
  shownSource,
  pendingFormats,
  staysHidden.of((state, node) => {
    const span = spanOf(node);
    return span
      ? !showsMarkers(state, span)
      : node.name === "Escape"
        ? !isInShownSource(state, node.from)
        : lineMarkOf(state, node) !== null;
  }),
  // Filters of a higher precedence run later, so a table has cut the edit down to its cells by then.
  Prec.high(
    EditorState.transactionFilter.of((tr) => {
      if (!tr.startState.facet(isLive)) return tr;
      return isUserEdit(tr) ? (isComposing(tr) || editedSource(tr) ? tr : guardEdit(tr)) : restCaret(tr);
    }),
  ),
  Prec.highest(EditorState.transactionFilter.of((tr) => (tr.startState.facet(isLive) && !isComposing(tr) ? keepAsTyped(tr) : tr))),
  guardCompositions,
  Prec.highest(EditorView.domEventHandlers({ beforeinput: ({ inputType }, view) => inputType === "historyUndo" && takeBack(view) })),
  Prec.highest(keymap.compute([isLive], (state) => (state.facet(isLive) ? keys : []))),
  passageRange.of((state) => (state.facet(isLive) ? selectedWords(state) : state.selection.main)),
];
