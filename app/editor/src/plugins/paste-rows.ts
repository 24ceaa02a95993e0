/** Pasting and dropping table rows. Both come before other handlers, which would treat the rows as the text of a cell. */
import type { EditorState, TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { cleanText } from "../document/clean-text.ts";
import type { TextRange } from "../table/cells.ts";
import { insertRows, selectsRows } from "../table/insert-rows.ts";
import { isMac } from "../ui/platform.ts";

/** The views whose own selection is being dragged. */
const dragging = new WeakSet<EditorView>();

export const rowTransfer = EditorView.domEventHandlers({
  paste({ clipboardData }, view) {
    const { selection, readOnly } = view.state;
    if (!clipboardData || readOnly || selection.ranges.length > 1) return false;
    return dispatch(view, transferRows(view.state, selection.main, cleanText(clipboardData.getData("text/plain"))), "input.paste.table");
  },
  dragstart: (_, view) => void dragging.add(view),
  dragend: (_, view) => void dragging.delete(view),
  drop(event, view) {
    const { state } = view;
    const text = cleanText(event.dataTransfer?.getData("text/plain") ?? "");
    const at = view.posAtCoords({ x: event.clientX, y: event.clientY }, false);
    const source = state.selection.main;
    const moves = dragging.delete(view) && !(isMac ? event.altKey : event.ctrlKey) && state.sliceDoc(source.from, source.to) === text;
    if (state.readOnly) return false;
    const isHandled = dispatch(view, transferRows(state, { from: at, to: at }, text, moves ? source : null), moves ? "move.drop.table" : "input.drop.table");
    if (isHandled) view.focus();
    return isHandled;
  },
});

function dispatch(view: EditorView, spec: TransactionSpec | null, userEvent: string): boolean {
  if (spec) view.dispatch({ ...spec, scrollIntoView: true, userEvent });
  return spec !== null;
}

/** Returns the edit that puts rows at `range` and removes them from `source`, or null if these are not rows going into a table. */
export function transferRows(state: EditorState, range: TextRange, text: string, source: TextRange | null = null): TransactionSpec | null {
  const insertion = insertRows(state, range, text);
  if (!insertion) return null;
  const { at } = insertion;
  const removed = source && (selectsRows(state, source) ? wholeLines(state, source) : source);
  // Rows that are dropped on themselves stay.
  if (removed && at.to > removed.from && at.from <= removed.to) return {};
  const changes = state.changes([...insertion.changes, ...(removed ? [{ from: removed.from, to: removed.to }] : [])]);
  return { changes, selection: { anchor: changes.mapPos(at.to, 1) - at.after } };
}

/** Includes the line break before them, because an empty line would end their table. */
function wholeLines({ doc }: EditorState, { from, to }: TextRange): TextRange {
  const [first, last] = [doc.lineAt(from), doc.lineAt(to - 1)];
  return first.from > 0 ? { from: first.from - 1, to: last.to } : { from: 0, to: Math.min(last.to + 1, doc.length) };
}
