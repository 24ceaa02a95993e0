/** Backspace and Delete remove a paragraph's break or a line's break whole. Half of one would look like a break that Read does not show. */
import { type EditorState, type Line, type StateCommand, StateField } from "@codemirror/state";

import { setBlockKind } from "../../../markdown/formatting/block-kinds.ts";
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { afterItemMark } from "../../preview/visible/spans.ts";
import { isJustStarted } from "./enter.ts";
import { hardBreakOf } from "./line-break.ts";
import { afterMargin, blockOf, isAtEdge, isBlank, isParagraph, marginOf, neighbour } from "./lines.ts";

/** Whether the last thing that the user did was to add a line. */
export const hasAddedLine = StateField.define<boolean>({
  create: () => false,
  update: (before, tr): boolean => (tr.selection ? tr.isUserEvent("input") && tr.newDoc.lines > tr.startState.doc.lines : before),
});

/** Returns the command for Backspace (-1) or Delete (1). */
export function joinLines(side: 1 | -1): StateCommand {
  return ({ state, dispatch }) => {
    const { main, ranges } = state.selection;
    if (state.readOnly || !main.empty || ranges.length > 1) return false;
    const range = joinedBreak(state, side);
    if (!range) return false;
    const userEvent = side > 0 ? "delete.forward" : "delete.backward";
    dispatch(state.update({ changes: range, selection: { anchor: range.from }, scrollIntoView: true, userEvent }));
    return true;
  };
}

/** Returns the whole break before (-1) or after (1) the caret, if the words beyond it can continue the caret's. */
export function joinedBreak(state: EditorState, side: 1 | -1): TextRange | null {
  const { head } = state.selection.main;
  if (!isAtEdge(state, head, side)) return null;
  const line = state.doc.lineAt(head);
  const range = side > 0 ? breakAfter(state, line) : breakBefore(state, line);
  // Spaces beside the caret are deleted first, like any other character.
  return range && !/\s/.test(side > 0 ? state.sliceDoc(head, range.from) : state.sliceDoc(range.to, head)) ? range : null;
}

/** Backspace at the start of an item's words makes a paragraph of them. Without its marker alone, the line would continue the item above. */
export const leaveItem: StateCommand = ({ state, dispatch }) => {
  const { main, ranges } = state.selection;
  const line = state.doc.lineAt(main.head);
  const isAtStart = main.head > line.from && main.head < line.to && afterItemMark(state, line.from) === main.head;
  if (!main.empty || ranges.length > 1 || !isAtStart || line.text.trimStart().startsWith(">")) return false;
  return (
    [neighbour(state, line, -1), neighbour(state, line, 1)].some((other) => blockOf(state, other)) &&
    setBlockKind("text")({ state, dispatch })
  );
};

function breakBefore(state: EditorState, line: Line): TextRange | null {
  const above = neighbour(state, line, -1);
  const upper = above && isBlank(above.text) ? neighbour(state, above, -1) : above;
  const range = upper && breakAfter(state, upper);
  return range && line.from <= range.to && range.to <= line.to ? range : null;
}

/** Returns the break between a line's words and those that could continue them. */
function breakAfter(state: EditorState, line: Line): TextRange | null {
  const [block, next] = [blockOf(state, line), neighbour(state, line, 1)];
  if (!block || !next || block.name.startsWith("Setext")) return null;
  const margin = block.parent?.name === "Document" ? "" : marginOf(state.doc.lineAt(block.from));
  const startOf = ({ from, text }: Line): number => from + (text.startsWith(margin) ? margin.length : 0);
  const hard = hardBreakOf(state, line);
  // After Shift Enter, the caret's line is not in the paragraph until it has words.
  const isWaiting = isBlank(next.text) && state.selection.main.head === next.to;
  if (hard !== null && (block.to > line.to || isWaiting)) return { from: hard, to: startOf(next) };
  const lower = isBlank(next.text) ? neighbour(state, next, 1) : null;
  // The mark of a quotation that starts there is deleted first.
  if (!lower || state.sliceDoc(startOf(lower), afterMargin(lower)).includes(">")) return null;
  if (lower.text.startsWith(">") && !next.text.includes(">")) return null;
  const words = afterItemMark(state, lower.from);
  if (words > lower.from && words < lower.to && state.selection.main.head <= line.to) return { from: line.to, to: words };
  return canJoin(state, lower) ? { from: line.to, to: startOf(lower) } : null;
}

/** An empty line that is directly above more text is a spare one, unless Enter has just made it. */
function canJoin(state: EditorState, lower: Line): boolean {
  if (isBlank(lower.text)) return state.field(isJustStarted) || isBlank(neighbour(state, lower, 1)?.text ?? "");
  const block = blockOf(state, lower);
  return isParagraph(block) && block.from === afterMargin(lower);
}
