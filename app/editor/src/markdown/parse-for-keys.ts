/**
 * Parses up to the caret before a key acts on it. After an edit, CodeMirror parses for only 20 ms, so on a busy device or in a long text that has just
 * opened, Enter and Tab would not know that they are in a list.
 */
import { forceParsing, syntaxTree } from "@codemirror/language";
import { type Extension, Prec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/** Longer than any other wait for the parser, because a key that is misread changes the text. */
const TIMEOUT_MS = 500;
const KEYS = /^(Enter|Tab|Backspace|Delete)$/;

/** Observers run before all key bindings. */
export const parseForKeys: Extension = Prec.highest(
  EditorView.domEventObservers({
    keydown({ key }, view): void {
      const { to } = view.state.doc.lineAt(view.state.selection.main.to);
      if (KEYS.test(key) && !view.composing && syntaxTree(view.state).length < to) forceParsing(view, to, TIMEOUT_MS);
    },
  }),
);
