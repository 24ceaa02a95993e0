/** The pointer, input methods and the clipboard in a grid. */
import type { EditorState, Extension, TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { INPUT_METHOD, observeComposition } from "../basics/input-method.ts";
import { tableCommand } from "./actions/actions.ts";
import { deleteRow } from "./actions/rows.ts";
import { caretCell, drawnGridAt, enterCell, extendRow } from "./caret.ts";
import { clamp, columnAt } from "../../markdown/table/cells.ts";
import { cellOfEvent } from "./drawing/elements.ts";
import { selectedGrid } from "../../markdown/table/grid.ts";
import { roomAround } from "./guard/repair.ts";
import { fitSelection } from "./selection.ts";

/** Returns the edit that writes the caret's cell, or null if its row has that cell. */
function writeMissingCell(state: EditorState): TransactionSpec | null {
  const grid = drawnGridAt(state, state.selection.main.head);
  if (!grid) return null;
  const { row, column } = caretCell(state, grid);
  if (column < grid.row(row).cells.length) return null;
  const { change, at } = extendRow(grid.row(row), column);
  return { changes: change, selection: { anchor: at }, userEvent: "input.table" };
}

/** Returns what must be written before an input method begins, because an input method gives up if the text around it changes. */
function prepareComposition(state: EditorState): TransactionSpec | null {
  const { main } = state.selection;
  const grid = drawnGridAt(state, main.head);
  if (!grid) {
    const line = state.doc.lineAt(main.head);
    const { before, after } = roomAround(state, line);
    const changes = [
      { from: line.from, insert: before },
      { from: line.to, insert: after },
    ];
    return before + after === "" ? null : { changes, selection: { anchor: main.head + before.length }, userEvent: "input.table" };
  }
  const { row, column } = caretCell(state, grid);
  const cell = grid.row(row).cells[column];
  if (!cell) return writeMissingCell(state);
  if ([main.from, main.to].every((at) => at === clamp(at, cell.outer))) return null;
  return main.empty ? { selection: fitSelection(state, main) } : { ...state.replaceSelection(""), userEvent: "delete.selection" };
}

/** Returns the selected cells of one row as a spreadsheet would copy them, or null if the selection is something else. */
export function selectedCells(state: EditorState): string | null {
  const { from, to } = state.selection.main;
  const grid = drawnGridAt(state, from);
  if (!grid || to > state.doc.lineAt(from).to) return null;
  const row = grid.row(grid.rowAt(from));
  const cells = row.cells.slice(columnAt(row, from), columnAt(row, to) + 1);
  return cells.length < 2 ? null : cells.map((cell) => state.sliceDoc(clamp(from, cell), clamp(to, cell))).join("\t");
}

/** Cutting whole rows removes them. So does cutting without a selection, which takes a line everywhere else. */
function cutRows(event: ClipboardEvent, view: EditorView): boolean {
  const { state } = view;
  const { from, to, empty } = state.selection.main;
  const grid = drawnGridAt(state, from) && selectedGrid(state);
  if (!grid || state.readOnly || !event.clipboardData || (!empty && grid.rowAt(from) === grid.rowAt(to))) return false;
  event.clipboardData.setData("text/plain", state.sliceDoc(grid.row(grid.rowAt(from)).from, grid.row(grid.rowAt(to)).to));
  return tableCommand(deleteRow)(view);
}

export const gridInput: Extension = [
  observeComposition({
    start(view) {
      const spec = view.state.readOnly ? null : prepareComposition(view.state);
      if (spec) view.dispatch(spec);
    },
  }),
  EditorView.domEventObservers({
    // Chromium places the first letter's caret by the text before the composition's start, and doubles the letter if that cell came later.
    keydown({ keyCode }, view) {
      const spec = keyCode === INPUT_METHOD && !view.state.readOnly ? writeMissingCell(view.state) : null;
      if (spec) view.dispatch(spec);
    },
    // Formatted text and pictures arrive later, at a position, and a missing cell has none.
    paste(_, view) {
      const spec = view.state.readOnly ? null : writeMissingCell(view.state);
      if (spec) view.dispatch(spec);
    },
  }),
  EditorView.domEventHandlers({
    cut: cutRows,
    // A missing cell has no position to click, and a third click would select the whole line.
    mousedown(event, view) {
      const pressed = event.button === 0 && !event.shiftKey ? cellOfEvent(view, event) : null;
      if (!pressed || (event.detail < 3 && pressed.grid.row(pressed.position.row).cells[pressed.position.column])) return false;
      view.dispatch({ ...enterCell(view.state, pressed.grid, pressed.position, "all"), userEvent: "select" });
      view.focus();
      return true;
    },
  }),
  EditorView.clipboardOutputFilter.of((text, state) => selectedCells(state) ?? text),
];
