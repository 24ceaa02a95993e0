/** Dropped text goes in as pasted text does. */
import type { EditorState, TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { cleanText } from "../basics/clean-text.ts";
import { isLive } from "../basics/is-live.ts";
import { selectsRows } from "../table/actions/insert-rows.ts";
import { selectedGrid } from "../../markdown/table/grid.ts";
import { isMac } from "../../base/dom/platform.ts";
import { type Copied, readCopied } from "./copy.ts";
import { transferRows, wholeLines } from "./paste-rows.ts";
import { otherReading, textEdit } from "./paste-text.ts";

/** The views whose own selection is being dragged. */
const dragging = new WeakSet<EditorView>();

/** Returns the edit that drops text at a position, and removes the selection if that `moves`. Null leaves it to CodeMirror. */
export function dropEdit(state: EditorState, at: number, text: string, own: Copied | null, moves: boolean): TransactionSpec | null {
  const source = state.selection.main;
  const userEvent = moves ? "move.drop" : "input.drop";
  const rows = own?.kind === "words" ? null : transferRows(state, { from: at, to: at }, own?.markdown ?? text, moves ? source : null);
  if (rows) return { ...rows, userEvent: `${userEvent}.table` };
  if (!state.facet(isLive)) return null;
  if (moves && source.from <= at && at <= source.to) return {};
  const isRows = selectedGrid(state) && source.to > state.doc.lineAt(source.from).to && selectsRows(state, source);
  const removal = isRows ? { changes: wholeLines(state, source), userEvent: "delete.table" } : { changes: source, userEvent: "delete.cut" };
  // The filters see a cut and a paste, so their results need no more filtering.
  const cut = state.update(moves ? removal : {});
  const aimed = cut.state.update({ selection: { anchor: cut.changes.mapPos(at) }, userEvent: "select" }).state;
  const paste = aimed.update(textEdit(aimed, text, { own }));
  const selection = { anchor: paste.changes.mapPos(aimed.selection.main.head, -1), head: paste.newSelection.main.head };
  return {
    changes: cut.changes.compose(paste.changes),
    selection,
    effects: paste.effects.filter((effect) => !effect.is(otherReading)),
    userEvent,
    filter: false,
  };
}

export const dropping = EditorView.domEventHandlers({
  dragstart(event, view): void {
    if (!(event.target as HTMLElement).draggable) dragging.add(view);
  },
  dragend: (_, view) => void dragging.delete(view),
  drop(event, view): boolean {
    const data = event.dataTransfer;
    const text = cleanText(data?.getData("text/plain") ?? "");
    const moves = dragging.delete(view) && !(isMac ? event.altKey : event.ctrlKey);
    if (!data || data.files.length > 0 || text === "" || view.state.readOnly) return false;
    const edit = dropEdit(view.state, view.posAtCoords({ x: event.clientX, y: event.clientY }, false), text, readCopied(data), moves);
    if (!edit) return false;
    view.focus();
    view.dispatch({ ...edit, scrollIntoView: true });
    return true;
  },
});
