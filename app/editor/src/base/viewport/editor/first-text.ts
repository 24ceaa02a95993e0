/** Keeps an editor in the window until its text arrives. Outside the window, CodeMirror would draw all of that text and not only a screenful. */
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/** The page stays scrolled while one text gives way to another, so the empty editor would be far above the window. */
export function reachIntoWindow(root: HTMLElement): Extension {
  const { top } = root.getBoundingClientRect();
  return top < 0 ? EditorView.contentAttributes.of({ style: `min-block-size: ${Math.ceil(innerHeight - top)}px` }) : [];
}
