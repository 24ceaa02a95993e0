/** Arrows, Home and End in a grid. The editor's own keys would treat a row as one line. */
import { EditorSelection, type SelectionRange, type TransactionSpec } from "@codemirror/state";
import { type Command, Direction, type EditorView, type KeyBinding } from "@codemirror/view";

import { caretCell, cursorIn, drawnGridAt, enterCell, shownRange } from "./caret.ts";
import { type Cell, clamp } from "../../markdown/table/cells.ts";
import { cellElement } from "./drawing/elements.ts";
import type { CellPosition, Grid } from "../../markdown/table/grid.ts";

interface Caret extends CellPosition {
  view: EditorView;
  grid: Grid;
  /** Absent if the row ends before the caret's column. */
  cell: Cell | undefined;
}

/** Returns where the caret goes, or null to leave the key to the editor. */
type Move = (caret: Caret, extend: boolean) => TransactionSpec | null;

const select = (range: SelectionRange): TransactionSpec => ({ selection: EditorSelection.create([range]) });

function command(move: Move, extend: boolean): Command {
  return (view) => {
    const { state } = view;
    const grid = drawnGridAt(state, state.selection.main.head);
    if (!grid) return false;
    const position = caretCell(state, grid);
    const spec = move({ view, grid, ...position, cell: grid.row(position.row).cells[position.column] }, extend);
    if (!spec) return false;
    if (!extend) view.dispatch({ scrollIntoView: true, userEvent: "select", ...spec });
    else if (spec.selection && !spec.changes) {
      const { head, goalColumn } = (spec.selection as EditorSelection).main;
      view.dispatch({
        ...select(EditorSelection.range(state.selection.main.anchor, head, goalColumn)),
        scrollIntoView: true,
        userEvent: "select",
      });
    }
    return true;
  };
}

/** Goes to the line above or below the table, which is added if the text has none. */
function leave({ view: { state }, grid }: Caret, forward: boolean): TransactionSpec {
  const at = forward ? grid.to + 1 : grid.line(0).from - 1;
  if (at >= 0 && at <= state.doc.length) return select(EditorSelection.cursor(at));
  if (state.readOnly) return {};
  return { changes: { from: forward ? grid.to : 0, insert: "\n" }, selection: { anchor: Math.max(0, at) }, userEvent: "input.table" };
}

/** Whether the selection began in another cell of the table, so that it grows and shrinks by whole cells. */
function selectsCells({ view, grid }: Caret, cell: Cell): boolean {
  const { anchor } = view.state.selection.main;
  return anchor === clamp(anchor, grid) && anchor !== clamp(anchor, cell.outer);
}

function sideways(right: boolean): Move {
  return (caret, extend) => {
    const { view, grid, row, column, cell } = caret;
    const { main } = view.state.selection;
    if (!main.empty && !extend) return null;
    const forward = right === (view.textDirectionAt(main.head) === Direction.LTR);
    if (extend && grid.from <= main.from && main.to <= grid.to && grid.rowAt(main.from) !== grid.rowAt(main.to))
      return vertically(forward)(caret, extend);
    if (cell && !(extend && selectsCells(caret, cell))) {
      const next = view.moveByChar(EditorSelection.cursor(main.head, main.assoc), forward).head;
      if (next !== main.head && next === clamp(next, shownRange(view.state, cell))) return null;
    }
    const columns = (number: number): number => Math.max(extend ? 0 : grid.width, grid.row(number).cells.length);
    const [nextColumn, nextRow] = forward ? [column + 1, row + 1] : [column - 1, row - 1];
    const where = forward ? "from" : "to";
    if (nextColumn >= 0 && nextColumn < columns(row)) return enterCell(view.state, grid, { row, column: nextColumn }, where);
    if (nextRow < 0 || nextRow >= grid.height) return leave(caret, forward);
    return enterCell(view.state, grid, { row: nextRow, column: forward ? 0 : columns(nextRow) - 1 }, where);
  };
}

/** Returns the caret nearest to a point, within a cell. */
function cursorAt({ view }: Caret, cell: Cell, box: DOMRect, x: number, y: number): SelectionRange {
  const point = { x: clamp(x, { from: box.left + 2, to: box.right - 2 }), y: clamp(y, { from: box.top + 2, to: box.bottom - 2 }) };
  const { pos, assoc } = view.posAndSideAtCoords(point, false);
  return cursorIn(cell, clamp(pos, cell), assoc);
}

function vertically(down: boolean): Move {
  return (caret, extend) => {
    const { view, grid, cell } = caret;
    const { head, assoc, goalColumn } = view.state.selection.main;
    const [here, box] = [cell && view.coordsAtPos(head, assoc || 1), cellElement(view, grid, caret)?.getBoundingClientRect()];
    const { left } = view.contentDOM.getBoundingClientRect();
    const x = goalColumn === undefined ? (here?.left ?? box?.left ?? left) : left + goalColumn;
    const withGoal = (to: SelectionRange): TransactionSpec => select(EditorSelection.cursor(to.head, to.assoc, undefined, x - left));
    if (cell && here && box && !(extend && selectsCells(caret, cell))) {
      const half = (here.bottom - here.top) / 2;
      const next = cursorAt(caret, cell, box, x, down ? here.bottom + 1.5 * half : here.top - 1.5 * half);
      const top = view.coordsAtPos(next.head, next.assoc || 1)?.top ?? here.top;
      if ((down ? top - here.top : here.top - top) > half) return withGoal(next);
    }
    const position = { row: caret.row + (down ? 1 : -1), column: Math.min(caret.column, grid.width - 1) };
    if (position.row < 0 || position.row >= grid.height) return leave(caret, down);
    const [target, targetBox] = [grid.row(position.row).cells[position.column], cellElement(view, grid, position)?.getBoundingClientRect()];
    if (!target || !targetBox) return enterCell(view.state, grid, position, "from");
    return withGoal(cursorAt(caret, target, targetBox, x, down ? targetBox.top : targetBox.bottom));
  };
}

const toEdge =
  (where: "from" | "to"): Move =>
  (caret) =>
    enterCell(caret.view.state, caret.grid, caret, where);

const bind = (keys: KeyBinding, move: Move): KeyBinding => ({ ...keys, run: command(move, false), shift: command(move, true) });

export const gridArrows: readonly KeyBinding[] = [
  bind({ key: "ArrowLeft" }, sideways(false)),
  bind({ key: "ArrowRight" }, sideways(true)),
  bind({ key: "Mod-ArrowLeft", mac: "Alt-ArrowLeft" }, sideways(false)),
  bind({ key: "Mod-ArrowRight", mac: "Alt-ArrowRight" }, sideways(true)),
  bind({ key: "ArrowUp" }, vertically(false)),
  bind({ key: "ArrowDown" }, vertically(true)),
  bind({ key: "Home" }, toEdge("from")),
  bind({ key: "End" }, toEdge("to")),
  bind({ mac: "Cmd-ArrowLeft" }, toEdge("from")),
  bind({ mac: "Cmd-ArrowRight" }, toEdge("to")),
];
