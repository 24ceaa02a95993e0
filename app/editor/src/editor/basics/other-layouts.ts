/** Makes the editor's shortcuts work on keyboards without Latin letters. CodeMirror's own way needs the deprecated `keyCode`. */
import { type Extension, Prec } from "@codemirror/state";
import { EditorView, runScopeHandlers } from "@codemirror/view";

import { shortcutKey } from "../../base/keys/shortcut-key.ts";

function pressAsLatin(event: KeyboardEvent, view: EditorView): boolean {
  const { ctrlKey, metaKey, altKey, shiftKey } = event;
  // AltGr, which types letters, reports as Control+Alt.
  if (!metaKey && (!ctrlKey || altKey)) return false;
  const key = shortcutKey(event);
  if (key === event.key) return false;
  // CodeMirror spells a letter with Shift as `Shift-x`, and looks for that spelling only by the key's code.
  const keyCode = /^[a-z]$/i.test(key) ? key.toUpperCase().charCodeAt(0) : 0;
  return runScopeHandlers(view, new KeyboardEvent("keydown", { key, keyCode, ctrlKey, metaKey, altKey, shiftKey }), "editor");
}

/** Runs only for a key that no binding has taken. */
export const otherLayouts: Extension = Prec.lowest(EditorView.domEventHandlers({ keydown: pressAsLatin }));
