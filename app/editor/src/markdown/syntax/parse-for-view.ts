/**
 * Parses the lines that come into view before the browser paints them. CodeMirror first waits 100 ms or more, so a jump far into a long text would
 * show raw Markdown, and the previews would then push the text away.
 */
import { forceParsing, syntaxTree } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/** A longer pause would be felt, so CodeMirror parses the rest in the background. */
const TIMEOUT_MS = 100;

export const parseForView: Extension = EditorView.updateListener.of(({ view, viewportMoved }) => {
  // A microtask, because the code that has scrolled may still be measuring the lines.
  if (viewportMoved) queueMicrotask(() => parseViewport(view));
});

function parseViewport(view: EditorView): void {
  const { to } = view.viewport;
  if (!view.composing && syntaxTree(view.state).length < to) forceParsing(view, to, TIMEOUT_MS);
}
