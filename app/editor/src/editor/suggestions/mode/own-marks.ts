/** Marks the user's suggestions as they type: new text is underlined, and removed text is struck through before it. */
import type { EditorState, Extension, Range } from "@codemirror/state";
import { Decoration, EditorView, type DecorationSet } from "@codemirror/view";

import { wordDifference, type Difference } from "../../../sync/positions/difference.ts";
import { activeThread, threadAnchors, type ThreadAnchor } from "../../threads/anchors.ts";
import { formatAt, SuggestedTextWidget, suggestionFormat } from "../widget.ts";
import { overlayField } from "./field.ts";
import type { Overlay } from "./overlay.ts";

interface Change {
  thread: string;
  deleted: string;
  /** The range of the new text in the view. */
  from: number;
  to: number;
}

/** The decorations and the anchors ask for the same changes several times on each key. */
const known = new WeakMap<Overlay, { format: unknown; changes: Change[] }>();

function changesIn(state: EditorState): Change[] {
  const [overlay, format] = [state.field(overlayField), state.facet(suggestionFormat)];
  const cached = known.get(overlay);
  if (cached?.format === format) return cached.changes;
  const { base, changes, drafts } = overlay;
  const differences: Difference[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    const differs = wordDifference(base.sliceString(from, to), inserted.toString());
    differences.push({ from: from + differs.from, to: from + differs.to, insert: differs.insert });
  });
  const edits = drafts.flatMap(({ id, edits }) => edits.map(({ from, to }) => ({ id, from, to }))).sort((a, b) => a.from - b.from);
  let [next, shift] = [0, 0];
  const found = (format?.widen(base, differences) ?? differences).map(({ from, to, insert }): Change => {
    // The last edit that the difference reaches, because a widened one may end beyond it.
    while (next + 1 < edits.length && edits[next + 1]!.from <= to && edits[next]!.to < to) next += 1;
    const start = from + shift;
    shift += insert.length - (to - from);
    return { thread: edits[next]?.id ?? "", deleted: base.sliceString(from, to), from: start, to: start + insert.length };
  });
  known.set(overlay, { format, changes: found });
  return found;
}

function buildDecorations(state: EditorState): DecorationSet {
  const active = state.field(activeThread);
  const ranges = changesIn(state).flatMap(({ thread, deleted, from, to }): Range<Decoration>[] => {
    const isActive = thread !== "" && thread === active;
    const removed = new SuggestedTextWidget("del", deleted, thread, isActive, deleted === "" ? null : formatAt(state, from));
    const mark = Decoration.mark({
      class: isActive ? "cm-suggest-added cm-suggest-active" : "cm-suggest-added",
      attributes: { "data-thread": thread, role: "insertion" },
    });
    return [
      ...(deleted === "" ? [] : [Decoration.widget({ widget: removed, side: -1 }).range(from)]),
      ...(from < to ? [mark.range(from, to)] : []),
    ];
  });
  return Decoration.set(ranges, true);
}

function anchorsIn(state: EditorState): ThreadAnchor[] {
  return changesIn(state).filter(({ thread }) => thread !== "");
}

export const ownMarks: Extension = [EditorView.decorations.compute([overlayField, activeThread, suggestionFormat], buildDecorations), threadAnchors.of(anchorsIn)];
