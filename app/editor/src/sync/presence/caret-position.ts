/** Resolves another user's caret to a view position. */
import type { EditorView } from "@codemirror/view";
import * as Y from "yjs";

import { baseText, toView } from "../positions/base-text.ts";

/** Resolves a relative position given as JSON. Returns null if it is invalid or belongs to another text. */
export function resolveCaret(view: EditorView, text: Y.Text, json: unknown): number | null {
  try {
    const position = Y.createRelativePositionFromJSON(json);
    const at = text.doc && Y.createAbsolutePositionFromRelativePosition(position, text.doc);
    return at && at.type === text ? toView(view.state, Math.min(at.index, baseText(view.state).length), 1) : null;
  } catch {
    // Untrusted input that is not a position.
    return null;
  }
}
