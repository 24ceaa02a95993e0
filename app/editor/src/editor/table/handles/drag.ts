/** Dragging the caret's row or column by its handle. Nothing changes until the drop, and the caret keeps hold of the cells while colleagues edit. */
import type { EditorView, ViewUpdate } from "@codemirror/view";

import { createEl } from "../../../base/dom/dom.ts";
import { scrollAtEnds, scrollAtSides } from "../../../base/viewport/edge-scroll.ts";
import { tableCommand } from "../actions/actions.ts";
import { caretCell, drawnGridAt } from "../caret.ts";
import { type Box, columnPlace, type DropPlace, rowPlace, shownTable } from "./drop-place.ts";
import type { CellPosition, Grid } from "../../../markdown/table/grid.ts";
import type { MenuKind } from "./menus.ts";
import { moveColumn, moveRow } from "../actions/moves.ts";

/** A press that moves less than this many px is a click. */
const SLACK = 4;
/** A slow frame scrolls no further than one of this many ms. */
const LONGEST_FRAME = 50;

/** The header stays on top, and a cell beyond the header is in no column. */
export function canDrag(grid: Grid, { row, column }: CellPosition, kind: MenuKind): boolean {
  return kind === "Row" ? row > 0 && grid.height > 2 : column < grid.width && grid.width > 1;
}

export class Drag {
  /** Covers the window, so that the release is no click on the handle and selects no text. */
  readonly #cover = createEl("div", "cm-grid-drag");
  readonly #source = this.#cover.appendChild(createEl("div", "cm-grid-source"));
  readonly #line = this.#cover.appendChild(createEl("div", "cm-grid-drop"));
  readonly #abort = new AbortController();
  #pointer: PointerEvent;
  #frame = 0;
  #isCancelled = false;

  constructor(
    private readonly view: EditorView,
    private readonly kind: MenuKind,
    private readonly press: PointerEvent,
  ) {
    this.#pointer = press;
    const options = { capture: true, signal: this.#abort.signal };
    addEventListener("pointermove", this.#onMove, options);
    addEventListener("pointerup", this.#onRelease, options);
    addEventListener("pointercancel", () => this.end(), options);
    addEventListener("keydown", this.#onKey, options);
    addEventListener("blur", () => this.end(), { signal: this.#abort.signal });
  }

  /** Lets go if somebody removes the dragged cells, because the caret is then in their neighbour. */
  update({ startState, changes, docChanged }: ViewUpdate): void {
    const grid = docChanged && this.#cover.isConnected ? drawnGridAt(startState, startState.selection.main.head) : null;
    if (!grid) return;
    const { row, column } = caretCell(startState, grid);
    const cell = grid.row(row).cells[column]?.outer ?? grid.row(row);
    if (cell.from < cell.to && changes.mapPos(cell.from, 1) >= changes.mapPos(cell.to, -1)) this.#cancel();
  }

  end(): void {
    this.#abort.abort();
    cancelAnimationFrame(this.#frame);
    this.#cover.remove();
  }

  /** The cover stays until the release. */
  #cancel(): void {
    this.#isCancelled = true;
    this.#cover.replaceChildren();
    this.#cover.style.cursor = "default";
  }

  readonly #onMove = (event: PointerEvent): void => {
    this.#pointer = event;
    if (this.#cover.isConnected || Math.hypot(event.x - this.press.x, event.y - this.press.y) < SLACK) return;
    this.view.dom.querySelector<HTMLElement>(".cm-grid-tools :popover-open")?.hidePopover();
    this.view.dom.append(this.#cover);
    this.#draw(0, performance.now());
  };

  readonly #onRelease = (event: PointerEvent): void => {
    this.#pointer = event;
    const isDragged = this.#cover.isConnected;
    const by = isDragged ? (this.#place(0)?.by ?? 0) : 0;
    this.end();
    if (by !== 0) tableCommand(this.kind === "Row" ? moveRow(by) : moveColumn(by), "to", { scrolls: this.kind === "Row" })(this.view);
    if (isDragged) this.view.focus();
  };

  /** Other keys would move the caret away from the dragged cells. */
  readonly #onKey = (event: KeyboardEvent): void => {
    if (!this.#cover.isConnected) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Escape") this.#cancel();
  };

  /** Scrolls for `ms` if the pointer is near an edge, and returns where the cells would land. */
  #place(ms: number): DropPlace | null {
    const { state } = this.view;
    const grid = this.#isCancelled || state.readOnly ? null : drawnGridAt(state, state.selection.main.head);
    const position = grid && caretCell(state, grid);
    const table = grid && position && canDrag(grid, position, this.kind) && shownTable(this.view, grid);
    if (!table) return null;
    const place = (this.kind === "Row" ? rowPlace : columnPlace)(table, position, this.#pointer);
    if (this.kind === "Row") scrollAtEnds(table.element, this.#pointer.y, ms);
    else scrollAtSides(table.element, this.#pointer.x, ms);
    return place;
  }

  #draw(ms: number, now: number): void {
    const place = this.#place(Math.min(ms, LONGEST_FRAME));
    put(this.#source, place?.source ?? null);
    put(this.#line, place && place.by !== 0 ? place.line : null);
    this.#frame = requestAnimationFrame((next) => this.#draw(Math.max(0, next - now), next));
  }
}

function put(element: HTMLElement, box: Box | null): void {
  element.hidden = !box;
  if (box)
    element.style.cssText = `left: ${box.left}px; top: ${box.top}px; width: ${box.right - box.left}px; height: ${box.bottom - box.top}px`;
}
