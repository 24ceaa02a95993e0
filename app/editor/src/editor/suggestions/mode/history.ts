/** Undo for suggestions, which is kept while the user is in another mode or view. */
import { history, historyField, redoDepth, undoDepth } from "@codemirror/commands";
import { Compartment, EditorState, type Extension, type Text } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import type * as Y from "yjs";

const restored = new Compartment();
/** The steps, and the text with the user's suggestions that their offsets refer to. */
const kept = new WeakMap<Y.Text, { shown: Text; steps: unknown }>();

export const suggestionHistory: Extension = [history(), restored.of([])];

const hasSteps = (state: EditorState): boolean => undoDepth(state) + redoDepth(state) > 0;

export function keepHistory(text: Y.Text, state: EditorState): void {
  if (hasSteps(state)) kept.set(text, { shown: state.doc, steps: state.field(historyField) });
}

/** Brings the steps back once the view shows the same text again, unless there are new ones. */
export function restoreHistory(text: Y.Text, view: EditorView): void {
  const { shown, steps } = kept.get(text) ?? {};
  if (!shown?.eq(view.state.doc) || hasSteps(view.state)) return;
  kept.delete(text);
  view.dispatch({ effects: restored.reconfigure(historyField.init(() => steps)) });
}

export function clearHistory(view: EditorView): void {
  const none = EditorState.create({ extensions: history() }).field(historyField);
  view.dispatch({ effects: restored.reconfigure(historyField.init(() => none)) });
}
