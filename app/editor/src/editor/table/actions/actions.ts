/** Actions on the table at the caret. Each action writes only what it must, and never realigns other cells. */
import { Annotation, type ChangeSet, type ChangeSpec, type EditorState, type StateCommand } from "@codemirror/state";

import { colleagueCarets } from "../../../sync/presence/carets.ts";
import { caretCell, enterCell } from "../caret.ts";
import { type CellPosition, Grid, selectedGrid } from "../../../markdown/table/grid.ts";

export interface TableChange {
  changes: ChangeSpec;
  /** The caret's new cell, or null if the table is gone. */
  position: CellPosition | null;
  isMove?: true;
}

/** Marks the transaction that moves a row or a column. */
export const movesCells = Annotation.define<boolean>();

/** Returns null where the action does not apply. */
export type TableAction = (grid: Grid, position: CellPosition, state: EditorState) => TableChange | null;

/** Makes a command that applies an action to the table at the caret. The caret goes to the end of its new cell, or selects all of it. */
export function tableCommand(action: TableAction, where: "to" | "all" = "to", { scrolls = true } = {}): StateCommand {
  return ({ state, dispatch }) => {
    const grid = state.readOnly ? null : selectedGrid(state);
    if (!grid) return false;
    const change = action(grid, caretCell(state, grid), state);
    if (!change) return true;
    const changes = state.changes(change.changes);
    const caret = change.position ? enterCell(state, gridAfter(grid, changes), change.position, where) : {};
    const annotations = movesCells.of(change.isMove ?? false);
    dispatch(state.update({ changes, annotations, scrollIntoView: scrolls, userEvent: "input.table" }, { ...caret, sequential: true }));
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
