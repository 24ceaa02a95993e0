/** Actions on the table at the caret. Each action writes only what it must, and never realigns other cells. */
import { ChangeSet, type ChangeSpec, type EditorState, type StateCommand } from "@codemirror/state";

import { colleagueCarets } from "../presence/carets.ts";
import { caretCell, enterCell } from "./caret.ts";
import { type CellPosition, Grid, selectedGrid } from "./grid.ts";

export interface TableChange {
  changes: ChangeSpec;
  /** The caret's new cell, or null if the table is gone. */
  position: CellPosition | null;
}

/** Returns null where the action does not apply. */
export type TableAction = (grid: Grid, position: CellPosition, state: EditorState) => TableChange | null;

/** Makes a command that applies an action to the table at the caret. The caret goes to the end of its new cell, or selects all of it. */
export function tableCommand(action: TableAction, where: "to" | "all" = "to"): StateCommand {
  return ({ state, dispatch }) => {
    const grid = state.readOnly ? null : selectedGrid(state);
    if (!grid) return false;
    const change = action(grid, caretCell(state, grid), state);
    if (!change) return true;
    const changes = yieldHeaderEnd(state, grid, state.changes(change.changes));
    const caret = change.position ? enterCell(state, gridAfter(grid, changes), change.position, where) : {};
    dispatch(state.update({ changes, scrollIntoView: true, userEvent: "input.table" }, { ...caret, sequential: true }));
    return true;
  };
}

export function gridAfter(grid: Grid, changes: ChangeSet): Grid {
  return new Grid(changes.apply(grid.doc), grid.from, changes.mapPos(grid.to, 1));
}

export const deleteTable: TableAction = ({ from, to }) => ({ changes: { from, to }, position: null });

export function otherCarets(state: EditorState): number[] {
  return state.facet(colleagueCarets).flatMap((read) => read());
}

/** In a header without a last pipe, new cells are written with the line break, so that a colleague's next letters stay before the new cells. */
function yieldHeaderEnd(state: EditorState, grid: Grid, changes: ChangeSet): ChangeSet {
  const { to, isClosed } = grid.row(0);
  if (isClosed || !changes.touchesRange(to) || changes.touchesRange(to, to + 1) === "cover" || !otherCarets(state).includes(to))
    return changes;
  const at = changes.mapPos(to, 1);
  return changes.compose(ChangeSet.of({ from: at, to: at + 1, insert: "\n" }, changes.newLength));
}
