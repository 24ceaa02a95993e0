/** Backspace at the start of a heading or a quotation. */
import { syntaxTree } from "@codemirror/language";
import type { StateCommand } from "@codemirror/state";

import { setBlockKind } from "../../../markdown/formatting/block-kinds.ts";
import { textBlockAt } from "../../../markdown/elements/text-ranges.ts";
import { lineMarks } from "../../preview/visible/spans.ts";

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

/** Takes a paragraph of several lines out of its quotation. Deleting one mark would take only the first line out. */
export const leaveQuote: StateCommand = ({ state, dispatch }) => {
  const { main, ranges } = state.selection;
  const line = state.doc.lineAt(main.head);
  const [mark, other] = lineMarks(state, main.head);
  if (state.readOnly || !main.empty || ranges.length > 1 || mark?.kind !== "Quote" || other || mark.to !== main.head) return false;
  const block = textBlockAt(syntaxTree(state), line.to - 1);
  if (block?.parent?.name !== "Blockquote" || block.from < line.from || block.to <= line.to) return false;
  const whole = state.update({ selection: { anchor: main.head, head: block.to }, filter: false }).state;
  return setBlockKind("text")({
    state: whole,
    dispatch: ({ changes }) =>
      dispatch(
        state.update({
          changes,
          selection: state.selection.map(changes, 1),
          scrollIntoView: true,
          userEvent: "input.format",
          filter: false,
        }),
      ),
  });
};
