/** Actions on the table at the caret. Each action writes only what it must, and never realigns other cells. */
import type { ChangeSet, ChangeSpec, EditorState, StateCommand } from "@codemirror/state";

import { repairs } from "../../../sync/undo/undo-steps.ts";
import { intent } from "../../basics/intent.ts";
import { caretCell, enterCell } from "../caret.ts";
import { type CellPosition, Grid, selectedGrid } from "../../../markdown/table/grid.ts";

export interface TableChange {
  /** An edit of its own before `changes`, so that a move only has to report text that has moved. */
  frames?: ChangeSet;
  changes: ChangeSpec;
  /** The caret's new cell, or null if the table is gone. */
  position: CellPosition | null;
  intent?: "move" | "cells";
}

/** Returns null where the action does not apply. */
export type TableAction = (grid: Grid, position: CellPosition, state: EditorState) => TableChange | null;

/** Makes a command that applies an action to the table at the caret. The caret goes to the end of its new cell, or selects all of it. */
export function tableCommand(action: TableAction, where: "to" | "all" = "to", { scrolls = true } = {}): StateCommand {
  return ({ state, dispatch }) => {
    let grid = state.readOnly ? null : selectedGrid(state);
    if (!grid) return false;
    const change = action(grid, caretCell(state, grid), state);
    if (!change) return true;
    const framing =
      change.frames?.empty === false
        ? state.update({ changes: change.frames, annotations: intent.of("frame"), userEvent: "input.table" })
        : null;
    if (framing) {
      dispatch(framing);
      [state, grid] = [framing.state, gridAfter(grid, framing.changes)];
    }
    const changes = state.changes(change.changes);
    const caret = change.position ? enterCell(state, gridAfter(grid, changes), change.position, where) : {};
    const annotations = [intent.of(change.intent ?? null), ...(framing ? [repairs.of(true)] : [])];
    dispatch(state.update({ changes, annotations, scrollIntoView: scrolls, userEvent: "input.table" }, { ...caret, sequential: true }));
    return true;
  };
}

export function gridAfter(grid: Grid, changes: ChangeSet): Grid {
  return new Grid(changes.apply(grid.doc), grid.from, changes.mapPos(grid.to, 1));
}

export const deleteTable: TableAction = ({ from, to }) => ({ changes: { from, to }, position: null });
