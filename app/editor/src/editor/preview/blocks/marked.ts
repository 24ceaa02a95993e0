/** Tells where a widget would hide a suggestion or a thread's mark, so that the source stays. */
import type { EditorState } from "@codemirror/state";

import { threadAnchors, type ThreadAnchor } from "../../threads/anchors.ts";

/** Returns the ranges of all threads and suggested edits. */
export function anchorsOf(state: EditorState): ThreadAnchor[] {
  return state.facet(threadAnchors).flatMap((found) => [...found(state)]);
}

/** Returns the ranges of the suggested edits. */
export function suggestedEdits(state: EditorState): ThreadAnchor[] {
  return anchorsOf(state).filter(({ look }) => look === undefined);
}

/** Whether replacing a range inside a line hides a mark. CodeMirror draws a mark around a widget only if it is longer at both ends. */
export function hidesMark(anchor: ThreadAnchor, from: number, to: number): boolean {
  if (anchor.look !== undefined) return from <= anchor.from && anchor.from < anchor.to && anchor.to <= to;
  return anchor.from < to && anchor.to > from && !(anchor.from < from && anchor.to > to);
}
