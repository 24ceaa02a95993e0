/** Normalises external text for the shared document: LF line endings, no byte order mark, no U+0000. */
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

export function cleanText(text: string): string {
  return text.replace(/\r\n?/g, "\n").replace(/[\u0000\ufeff]/g, "");
}

/** Cleans pasted and dropped text, and makes LF the only line separator so that CodeMirror and Yjs offsets match. */
export const cleanInput: Extension = [EditorState.lineSeparator.of("\n"), EditorView.clipboardInputFilter.of(cleanText)];
