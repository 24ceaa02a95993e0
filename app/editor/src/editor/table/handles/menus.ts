/** The menus of a row's and a column's handle. */
import type { EditorView } from "@codemirror/view";

import { createEl, createIcon, setAttrs } from "../../../base/dom/dom.ts";
import { deleteTable, type TableAction, tableCommand } from "../actions/actions.ts";
import { alignColumn, deleteColumn, insertColumn } from "../actions/columns.ts";
import { deleteRow, insertRow } from "../actions/rows.ts";
import { caretCell } from "../caret.ts";
import { cellElement } from "../drawing/elements.ts";
import type { CellPosition, Grid } from "../../../markdown/table/grid.ts";
import { moveColumn, moveRow } from "../actions/moves.ts";

export type MenuKind = "Row" | "Column";

const ALIGNMENTS = [
  ["", "Align left", "text-align-start"],
  ["centre", "Centre", "text-align-center"],
  ["right", "Align right", "text-align-end"],
] as const;

/** Returns a menu's content for the caret's cell. */
export function menuItems(view: EditorView, grid: Grid, kind: MenuKind): HTMLElement[] {
  const position = caretCell(view.state, grid);
  const groups = kind === "Row" ? rowItems(view, grid, position) : columnItems(view, grid, position);
  return groups.flatMap((items, at) => (at === 0 ? items : [createEl("hr"), ...items]));
}

function rowItems(view: EditorView, grid: Grid, { row }: CellPosition): HTMLElement[][] {
  return [
    [item(view, "Insert above", "plus", insertRow(0), row > 0), item(view, "Insert below", "plus", insertRow(1))],
    [
      item(view, "Move up", "arrow-up", moveRow(-1), row > 1),
      item(view, "Move down", "arrow-down", moveRow(1), row > 0 && row < grid.height - 1),
    ],
    [item(view, "Delete row", "trash-2", deleteRow), item(view, "Delete table", "trash-2", deleteTable)],
  ];
}

function columnItems(view: EditorView, grid: Grid, position: CellPosition): HTMLElement[][] {
  const { column } = position;
  const left = cellElement(view, grid, position)?.closest("[dir=rtl]") ? 1 : -1;
  const move = (name: string, icon: string, by: 1 | -1): HTMLElement =>
    item(view, name, icon, moveColumn(by), column + by >= 0 && Math.max(column, column + by) < grid.width);
  return [
    [item(view, "Insert left", "plus", insertColumn(left < 0 ? 0 : 1)), item(view, "Insert right", "plus", insertColumn(left < 0 ? 1 : 0))],
    [move("Move left", "arrow-left", left), move("Move right", "arrow-right", left < 0 ? 1 : -1)],
    [alignments(view, grid, column)],
    [item(view, "Delete column", "trash-2", deleteColumn)],
  ];
}

function alignments(view: EditorView, grid: Grid, column: number): HTMLElement {
  const line = createEl("div", "cm-grid-align", "Align");
  const choices = line.appendChild(createEl("span", "segments"));
  for (const [align, name, icon] of ALIGNMENTS) {
    const button = choices.appendChild(item(view, "", icon, alignColumn(align), column < grid.width));
    setAttrs(button, { "aria-label": name, title: name, "aria-pressed": String(grid.aligns[column]?.replace("left", "") === align) });
  }
  return line;
}

function item(view: EditorView, name: string, icon: string, action: TableAction, isEnabled = true): HTMLButtonElement {
  const button = createEl("button");
  button.type = "button";
  button.append(createIcon(icon), name);
  if (!isEnabled) button.setAttribute("aria-disabled", "true");
  button.addEventListener("click", () => {
    if (!isEnabled) return;
    button.closest<HTMLElement>(":popover-open")?.hidePopover();
    tableCommand(action)(view);
    view.focus();
  });
  return button;
}
