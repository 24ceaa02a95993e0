/** What the editor knows about a passage that was selected in it. */
import { syntaxTree } from "@codemirror/language";
import type { EditorView } from "@codemirror/view";
import type * as Y from "yjs";

import { decodePosition, encodePosition } from "../../sync/positions/relative-position.ts";
import type { TextRange } from "../../markdown/elements/text-ranges.ts";
import { isLive } from "../basics/is-live.ts";
import type { PassageOrigin, Place, Surroundings } from "../../base/contract/origin.ts";

export function editorOrigin(view: EditorView, text: Y.Text): PassageOrigin {
  const rangeOf = ({ live }: Place): TextRange | null => {
    const [from, to] = live ? [decodePosition(text, live.start), decodePosition(text, live.end)] : [null, null];
    return from === null || to === null ? null : { from, to };
  };
  return {
    surroundings(place): Surroundings | null {
      const [{ state }, range] = [view, rangeOf(place)];
      if (!range || !state.facet(isLive)) return null;
      const { topNode } = syntaxTree(state);
      const start = state.doc.lineAt(Math.min(range.from, topNode.childAfter(range.from)?.from ?? range.from)).from;
      const end = Math.max(range.to, topNode.childBefore(range.to)?.to ?? range.to);
      return { before: state.sliceDoc(start, range.from), after: state.sliceDoc(range.to, end) };
    },
    widen(place, before, after): Place {
      const range = rangeOf(place);
      return range
        ? { live: { start: encodePosition(text, range.from - before, 0), end: encodePosition(text, range.to + after, -1) } }
        : place;
    },
  };
}
