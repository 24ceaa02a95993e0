/** Shift Enter breaks a line inside its paragraph. The break is two spaces, which the caret stays in front of. */
import { type ChangeSpec, EditorState, type Line, type StateCommand } from "@codemirror/state";

import { isLive } from "../../basics/is-live.ts";
import { startParagraph } from "./enter.ts";
import { afterMargin, blockOf, HARD_BREAK, isAtEdge, isBlank, isParagraph, isUnfinished, marginOf, neighbour } from "./lines.ts";

/** A heading has only one line, so there the key does what Enter does. */
export const breakLineVisibly: StateCommand = ({ state, dispatch }) => {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  const block = blockOf(state, line);
  if (state.readOnly || state.selection.ranges.length > 1 || !block) return false;
  if (!isParagraph(block)) return startParagraph({ state, dispatch });
  if (from <= block.from || isAtEdge(state, from, -1) || isUnfinished(state, block, from)) return false;
  const margin = block.parent?.name === "Document" ? "" : marginOf(state.doc.lineAt(block.from));
  // The end of a wrapped line has a line break already, which only Read does not show.
  const isWrapped = block.to > line.to && to === line.to;
  const insert = `${HARD_BREAK}\n${margin}`;
  const changes = { from, to: isWrapped ? afterMargin(neighbour(state, line, 1)!) : to, insert };
  dispatch(state.update({ changes, selection: { anchor: from + insert.length }, scrollIntoView: true, userEvent: "input" }));
  return true;
};

/** Returns where the spaces start that break a paragraph's line, or null. */
export function hardBreakOf(state: EditorState, line: Line): number | null {
  return line.text.endsWith(HARD_BREAK) && isParagraph(blockOf(state, line)) ? line.to - HARD_BREAK.length : null;
}

/** Spaces that an edit brings together at the end of a wrapped line are no break. Typing both of them there is Markdown. */
export const keepWrapped = EditorState.transactionFilter.of((tr) => {
  const { startState: state, newDoc } = tr;
  const isEdit = ["input.type", "input.paste", "input.replace", "delete"].some((event) => tr.isUserEvent(event));
  if (!isEdit || tr.isUserEvent("input.type.compose") || !state.facet(isLive)) return tr;
  const changes: ChangeSpec[] = [];
  tr.changes.iterChangedRanges((_from, to, _start, end) => {
    const [old, line] = [state.doc.lineAt(to), newDoc.lineAt(end)];
    if (!line.text.endsWith(HARD_BREAK) || old.text.endsWith(HARD_BREAK) || (tr.isUserEvent("input.type") && end === line.to)) return;
    const [block, wordsEnd] = [blockOf(state, old), line.from + line.text.trimEnd().length];
    const isWrapped = isParagraph(block) && block.to > old.to && !isUnfinished(state, block, old.to);
    if (isWrapped && end >= wordsEnd && !isBlank(line.text)) changes.push({ from: wordsEnd + 1, to: line.to });
  });
  return changes.length === 0 ? tr : [tr, { changes, sequential: true }];
});

/** Words typed after the spaces would undo the break. A step into them goes on to the next line. */
export const caretBeforeBreak = EditorState.transactionFilter.of((tr) => {
  const { main, ranges } = tr.newSelection;
  if (tr.docChanged || !tr.isUserEvent("select") || !main.empty || ranges.length > 1) return tr;
  const state = tr.startState;
  const line = state.doc.lineAt(main.head);
  const start = main.head > line.to - HARD_BREAK.length ? hardBreakOf(state, line) : null;
  if (start === null || !state.facet(isLive) || blockOf(state, line)!.to <= line.to) return tr;
  const isStep = main.head === start + 1 && state.selection.main.head === start && !tr.isUserEvent("select.pointer");
  return [tr, { selection: { anchor: isStep ? afterMargin(neighbour(state, line, 1)!) : start } }];
});
