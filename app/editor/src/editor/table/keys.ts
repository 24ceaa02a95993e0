/** Table keys, in the grid and in Source: Tab and Enter move between cells and add rows at the end. */
import type { EditorState, StateCommand } from "@codemirror/state";
import type { KeyBinding } from "@codemirror/view";

import { SHORTCUTS } from "../../base/keys/registry.ts";
import { type TableAction, tableCommand } from "./actions/actions.ts";
import { deleteRow, insertRow } from "./actions/rows.ts";
import { caretCell, drawnGridAt } from "./caret.ts";
import { type Grid, selectedGrid } from "../../markdown/table/grid.ts";
import { moveRow } from "./actions/moves.ts";

type Target = Parameters<StateCommand>[0];

/** Goes to the next or previous cell, adding a row after the last. */
export function stepCell(by: 1 | -1): StateCommand {
  return tableCommand((grid, { row, column }, state) => {
    const at = Math.max(0, row * grid.width + Math.min(column, grid.width - 1) + by);
    const position = { row: Math.floor(at / grid.width), column: at % grid.width };
    return position.row < grid.height ? { changes: [], position } : insertRow(1, 0)(grid, { row, column }, state);
  }, "all");
}

/** Must take precedence over the keys of other blocks. */
export const tableKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.nextCell.keys[0], run: stepCell(1) },
  { key: SHORTCUTS.previousCell.keys[0], run: stepCell(-1) },
  { key: SHORTCUTS.cellBelow.keys[0], run: stepDown },
  { key: SHORTCUTS.lineBreak.keys[0], run: insertLineBreak },
];

/** The editor's commands for lines would tear a grid apart. */
export const rowKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.moveUp.keys[0], run: inGrid(moveRow(-1)) },
  { key: SHORTCUTS.moveDown.keys[0], run: inGrid(moveRow(1)) },
  { key: "Shift-Mod-k", run: inGrid(deleteRow) },
  { key: "Shift-Alt-ArrowUp", run: inGrid(copyRow(0)) },
  { key: "Shift-Alt-ArrowDown", run: inGrid(copyRow(1)) },
  { key: "Mod-Enter", run: inGrid(insertRow(1, 0)) },
];

function inGrid(action: TableAction): StateCommand {
  return (target) => drawnGridAt(target.state, target.state.selection.main.head) !== null && tableCommand(action)(target);
}

/** Repeats the row, with the caret in the upper (0) or lower (1) one. */
function copyRow(side: 0 | 1): TableAction {
  return (grid, { row, column }) => {
    const { to, text } = grid.line(row);
    return row === 0 ? null : { changes: { from: to, insert: `\n${text}` }, position: { row: row + side, column } };
  };
}

/** Moves down, adding a row at the bottom or after a row's last pipe. An empty last row exits the table, as in a list. */
function stepDown(target: Target): boolean {
  const { state } = target;
  const grid = writableGrid(state);
  if (!grid) return false;
  const { row, column } = caretCell(state, grid);
  if (row === grid.height - 1 && row > 0 && grid.row(row).cells.every(({ from, to }) => from === to)) return exitTable(grid, target);
  const { head } = state.selection.main;
  const isAfterRow = !drawnGridAt(state, head) && head === state.doc.lineAt(head).to && state.sliceDoc(head - 1, head) === "|";
  const below = { changes: [], position: { row: row + 1, column: Math.min(column, grid.width - 1) } };
  return tableCommand(row + 1 < grid.height && !isAfterRow ? () => below : insertRow(1, 0), "all")(target);
}

function exitTable(grid: Grid, { state, dispatch }: Target): boolean {
  const { from, to } = grid.line(grid.height - 1);
  const insert = `${grid.margin.trimEnd()}\n${grid.margin}`;
  dispatch(
    state.update({
      changes: { from, to, insert },
      selection: { anchor: from + insert.length },
      scrollIntoView: true,
      userEvent: "input.table",
    }),
  );
  return true;
}

function insertLineBreak({ state, dispatch }: Target): boolean {
  if (!writableGrid(state)) return false;
  const { from } = state.selection.main;
  // A backslash would escape the tag.
  dispatch(
    state.update(state.replaceSelection(state.sliceDoc(from - 1, from) === "\\" ? " <br>" : "<br>"), {
      scrollIntoView: true,
      userEvent: "input",
    }),
  );
  return true;
}

function writableGrid(state: EditorState): Grid | null {
  return state.readOnly ? null : selectedGrid(state);
}
