/** Editing at the edges of blocks, while the text is shown formatted. */
import { syntaxTree } from "@codemirror/language";
import { EditorState, type Extension, Prec, type Transaction } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, type KeyBinding, keymap } from "@codemirror/view";

import { observeComposition } from "../../../basics/input-method.ts";
import { emptyItems } from "../../lists/empty-item.ts";
import { isLive } from "../../../basics/is-live.ts";
import { isComposing } from "../composition.ts";
import { contentStart, FILLER, fenceAt } from "./fence.ts";
import { guardEdges, leaveEdge } from "./guard.ts";
import { keepKinds } from "./kinds.ts";
import { breakFormulaLine, openFence } from "./typed-fence.ts";

const keys: KeyBinding[] = [
  { key: "Enter", run: openFence },
  { key: "Enter", run: breakFormulaLine, shift: breakFormulaLine },
];

/** A composition breaks if its text is changed, so it is guarded when it has finished. */
function whileLive(filter: (tr: Transaction) => ReturnType<typeof keepKinds>): Extension {
  return EditorState.transactionFilter.of((tr) => (tr.docChanged && tr.startState.facet(isLive) && !isComposing(tr) ? filter(tr) : tr));
}

/** A formula shows its source only while the caret is in it. */
function fillers({ state }: EditorView): DecorationSet {
  const { to } = state.doc.lineAt(state.selection.main.head);
  // Drawing must not wait for the parser, whose progress updates the view.
  const fence = state.facet(isLive) && syntaxTree(state).length >= to ? fenceAt(state, to) : null;
  if (!fence?.isFormula || !fence.body) return Decoration.none;
  const [first, last] = [state.doc.lineAt(fence.body.from).number, state.doc.lineAt(fence.body.to).number];
  const starts = Array.from({ length: last - first + 1 }, (_, index) => contentStart(fence, state.doc.line(first + index)));
  const filled = starts.filter((start) => state.sliceDoc(start - FILLER.length, start) === FILLER);
  return Decoration.set(filled.map((start) => Decoration.replace({}).range(start - FILLER.length, start)));
}

/** Filters of a higher precedence run later, so the order is fences, markers, the kinds of blocks, escapes, and the kinds again. */
export const blockEdges: Extension = [
  Prec.low(whileLive(guardEdges)),
  Prec.high(whileLive(keepKinds)),
  emptyItems,
  Prec.highest(whileLive(keepKinds)),
  Prec.high(keymap.compute([isLive], (state) => (state.facet(isLive) ? keys : []))),
  EditorView.decorations.of(fillers),
  observeComposition({ start: (view) => void (view.state.facet(isLive) && leaveEdge(view)) }),
];
