/** Keeps the caret where it was when the focus returns to the text, for example from a dialog. */
import { EditorView } from "@codemirror/view";

/** The browser would put the caret at the start, and CodeMirror undoes that only if it notices within 200 ms. */
export const caretOnFocus = EditorView.domEventObservers({
  focus(_event, view): void {
    if (!view.contentDOM.contains(getSelection()?.anchorNode ?? null)) view.focus();
  },
});
