/**
 * Parses up to the caret before a key acts on it. After an edit, CodeMirror parses for only 20 ms, so on a busy device or in a long text that has just
 * opened, Enter would not know that it is in a list, nor a sign what is hidden around it.
 */
import { forceParsing, syntaxTree } from "@codemirror/language";
import { type Extension, Prec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/** Longer than any other wait for the parser, because a key that is misread changes the text. */
const TIMEOUT_MS = 500;

/** Observers run before all key bindings. */
export const parseForKeys: Extension = Prec.highest(
  EditorView.domEventObservers({
    keydown(_, view): void {
      const { to } = view.state.doc.lineAt(view.state.selection.main.to);
      if (!view.composing && syntaxTree(view.state).length < to) forceParsing(view, to, TIMEOUT_MS);
    },
  }),
);
