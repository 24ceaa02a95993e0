/** Home and End on lines with hidden markup. The caret lands outside inline marks and after list or heading markers. */
import type { EditorView, KeyBinding } from "@codemirror/view";

import { skipHidden } from "./inline.ts";

/** Matches a line's quote, heading, list and task markers. */
const LINE_PREFIX = /^(\s*(>|#+|[-+*]|\d+[.)]|\[[ x]\])(?=\s))*\s*/i;

const moveToEdge = (forward: boolean, extend: boolean) => (view: EditorView): boolean => {
  const { main } = view.state.selection;
  const seen = view.moveToLineBoundary(main, forward).head;
  const { from, to, text } = view.state.doc.lineAt(seen);
  const head = forward ? skipHidden(view, seen) : from + LINE_PREFIX.exec(text)![0].length;
  // CodeMirror's default handles other positions, and a second Home that moves before the markers.
  const isEdge = forward ? head === to : head !== main.head && seen <= skipHidden(view, from);
  if (isEdge) view.dispatch({ selection: { anchor: extend ? main.anchor : head, head }, scrollIntoView: true, userEvent: "select" });
  return isEdge;
};

export const lineEdgeKeys: readonly KeyBinding[] = [
  { key: "End", mac: "Cmd-ArrowRight", run: moveToEdge(true, false), shift: moveToEdge(true, true) },
  { key: "Home", mac: "Cmd-ArrowLeft", run: moveToEdge(false, false), shift: moveToEdge(false, true) },
];
