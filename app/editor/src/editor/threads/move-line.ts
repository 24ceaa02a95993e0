/** Moves lines without uprooting threads. Swapping two lines deletes one and writes it anew, and anchors survive only in the other. */
import { moveLineDown, moveLineUp } from "@codemirror/commands";
import { EditorSelection, type EditorState, type StateCommand } from "@codemirror/state";
import type { KeyBinding } from "@codemirror/view";

import { SHORTCUTS } from "../../base/keys/registry.ts";
import { threadAnchors } from "./anchors.ts";

/** Rewrites the selected lines if their neighbour has more threads. CodeMirror's command always rewrites the neighbour. */
export function moveLines(down: boolean): StateCommand {
  const usual = down ? moveLineDown : moveLineUp;
  return ({ state, dispatch }) => {
    const { doc, selection, lineBreak } = state;
    const { main } = selection;
    const from = doc.lineAt(main.from).from;
    // A selection that ends at the start of a line does not include that line.
    const to = doc.lineAt(!main.empty && doc.lineAt(main.to).from === main.to ? main.to - 1 : main.to).to;
    const other = (down ? to < doc.length : from > 0) ? doc.lineAt(down ? to + 1 : from - 1) : null;
    const isUsual = !other || state.readOnly || selection.ranges.length > 1;
    if (isUsual || threadsIn(state, other.from, other.to) <= threadsIn(state, from, to)) return usual({ state, dispatch });
    const text = state.sliceDoc(from, to);
    const changes = down
      ? [
          { from, to: other.from },
          { from: other.to, insert: lineBreak + text },
        ]
      : [
          { from: other.from, insert: text + lineBreak },
          { from: other.to, to },
        ];
    const moved = (at: number): number => Math.min(doc.length, at + (down ? 1 : -1) * (other.length + 1));
    const range = EditorSelection.single(moved(main.anchor), moved(main.head));
    dispatch(state.update({ changes, selection: range, scrollIntoView: true, userEvent: "move.line" }));
    return true;
  };
}

function threadsIn(state: EditorState, from: number, to: number): number {
  return state.facet(threadAnchors).flatMap((anchors) => [...anchors(state)].filter((anchor) => anchor.from <= to && anchor.to >= from))
    .length;
}

export const moveLineKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.moveUp.keys[0], run: moveLines(false) },
  { key: SHORTCUTS.moveDown.keys[0], run: moveLines(true) },
];
