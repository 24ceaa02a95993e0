/** Backspace at the start of a heading's words. */
import type { StateCommand } from "@codemirror/state";

import { setBlockKind } from "../markdown/block-kinds.ts";
import { lineMarks } from "./spans.ts";

/** Removes a spare empty line above, such as Enter adds there. Without one, the heading becomes a paragraph of its own. */
export const leaveHeading: StateCommand = ({ state, dispatch }) => {
  const { main, ranges } = state.selection;
  const { from, to } = state.doc.lineAt(main.head);
  const [mark] = lineMarks(state, main.head);
  const isAtStart = mark?.kind === "Heading" && mark.from === from && mark.to === main.head && main.head < to;
  if (state.readOnly || !main.empty || ranges.length > 1 || !isAtStart) return false;
  if (!/^\n+$/.test(state.sliceDoc(Math.max(0, from - 3), from))) return setBlockKind("text")({ state, dispatch });
  dispatch(state.update({ changes: { from: from - 1, to: from }, scrollIntoView: true, userEvent: "delete.backward" }));
  return true;
};
