/** The toolbar that adds, moves, aligns and deletes table rows and columns. */
import type { EditorState, Extension } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { alignColumn, deleteColumn, deleteRow, moveColumn, moveRow, insertColumn, insertRowAbove, insertRowBelow } from "../table/actions.ts";
import { tableAt } from "../table/grid.ts";
import { tableCommand } from "../table/keys.ts";
import { floatingToolbar, type ToolbarButton } from "./toolbar.ts";

const ROW: readonly ToolbarButton[] = [
  { name: "Insert a row above", icon: "panel-top", run: tableCommand(insertRowAbove) },
  { name: "Insert a row below", icon: "panel-bottom", run: tableCommand(insertRowBelow) },
  { name: "Move the row up", icon: "arrow-up", run: tableCommand(moveRow(-1)) },
  { name: "Move the row down", icon: "arrow-down", run: tableCommand(moveRow(1)) },
  { name: "Delete the row", icon: "x", run: tableCommand(deleteRow) },
];

const COLUMN: readonly ToolbarButton[] = [
  { name: "Insert a column to the left", icon: "panel-left", run: tableCommand(insertColumn(0)) },
  { name: "Insert a column to the right", icon: "panel-right", run: tableCommand(insertColumn(1)) },
  { name: "Move the column to the left", icon: "arrow-left", run: tableCommand(moveColumn(-1)) },
  { name: "Move the column to the right", icon: "arrow-right", run: tableCommand(moveColumn(1)) },
  { name: "Delete the column", icon: "x", run: tableCommand(deleteColumn) },
];

const ALIGN: readonly ToolbarButton[] = [
  { name: "Align the column to the left", icon: "text-align-start", run: tableCommand(alignColumn("left")) },
  { name: "Centre the column", icon: "text-align-center", run: tableCommand(alignColumn("centre")) },
  { name: "Align the column to the right", icon: "text-align-end", run: tableCommand(alignColumn("right")) },
];

/** Returns the table that contains the whole selection. */
export function selectedTable(state: EditorState): SyntaxNode | null {
  const { from, to } = state.selection.main;
  const found = tableAt(state, from);
  return found && to <= found.to ? found : null;
}

/** The toolbar with one extra button. */
export const tableBar = (extra: ToolbarButton[]): Extension =>
  floatingToolbar({
    name: "Rows and columns",
    gap: 2,
    place: (state) => {
      const table = state.readOnly ? null : selectedTable(state);
      return table && { pos: table.from, above: true, variant: "" };
    },
    groups: () => [{ name: "Row", buttons: ROW }, { name: "Column", buttons: [...COLUMN, ...ALIGN] }, { buttons: extra }],
  });
