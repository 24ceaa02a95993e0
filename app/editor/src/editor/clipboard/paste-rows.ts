/** Pasting and dropping rows into a table. */
import type { EditorState, TransactionSpec } from "@codemirror/state";

import type { TextRange } from "../../markdown/table/cells.ts";
import { insertRows, selectsRows } from "../table/actions/insert-rows.ts";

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
export function wholeLines({ doc }: EditorState, { from, to }: TextRange): TextRange {
  const [first, last] = [doc.lineAt(from), doc.lineAt(to - 1)];
  return first.from > 0 ? { from: first.from - 1, to: last.to } : { from: 0, to: Math.min(last.to + 1, doc.length) };
}
