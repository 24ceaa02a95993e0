/** The handles of the caret's row and column, and the strips that append. On a phone they are a row above the keyboard. */
import type { Extension } from "@codemirror/state";
import { type Command, type EditorView, keymap, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { EDITOR_PART, hasFocus, syncFocus } from "../../basics/focus.ts";
import { SHORTCUTS } from "../../../base/keys/registry.ts";
import { textCommands } from "../../../base/keys/text-commands.ts";
import { handleArrowKeys } from "../../../base/dom/arrow-navigation.ts";
import { createEl, createIcon, setAttrs } from "../../../base/dom/dom.ts";
import { focusInPlace } from "../../../base/viewport/focus.ts";
import { readingBand } from "../../../base/viewport/screen.ts";
import { revealSideways } from "../../../base/viewport/scroll.ts";
import { tableCommand } from "../actions/actions.ts";
import { appendColumn } from "../actions/columns.ts";
import { appendRow } from "../actions/rows.ts";
import { caretCell, drawnGridAt, enterCell } from "../caret.ts";
import { clamp } from "../../../markdown/table/cells.ts";
import { canDrag, Drag } from "./drag.ts";
import { cellElement } from "../drawing/elements.ts";
import { type Grid, selectedGrid } from "../../../markdown/table/grid.ts";
import { handleStyle } from "./handle-style.ts";
import { stepCell } from "../keys.ts";
import { type MenuKind, menuItems } from "./menus.ts";

/** Keeps a handle clear of the edges that hide its row or column, in px. */
const INSET = 16;

class Handles {
  readonly dom = createEl("div", "cm-grid-tools");
  readonly #view: EditorView;
  readonly #abort = new AbortController();
  /** Whether the caret has moved and its cell has not been scrolled to yet. */
  #hasMoved = false;
  #drag: Drag | null = null;

  constructor(view: EditorView) {
    this.#view = view;
    setAttrs(this.dom, { role: "toolbar", "aria-label": "Table", [EDITOR_PART]: "", hidden: "" });
    this.dom.append(
      ...this.#handle("Row"),
      ...this.#handle("Column"),
      this.#button("cm-grid-strip cm-grid-below", "Add a row", "plus", tableCommand(appendRow)),
      this.#button("cm-grid-strip cm-grid-beside", "Add a column", "plus", tableCommand(appendColumn)),
      this.#button("cm-grid-key cm-grid-comment", "Comment on the cell", "message-square", commentOnCell),
      this.#button("cm-grid-key", "Previous cell", "arrow-left", stepCell(-1)),
      this.#button("cm-grid-key", "Next cell", "arrow-right", stepCell(1)),
      this.#button("cm-grid-key", "Close the keyboard", "x", stopTyping),
    );
    // Pressing a button must leave the caret, and a phone's keyboard, where they are.
    this.dom.addEventListener("mousedown", (event) => event.preventDefault());
    this.dom.addEventListener("keydown", (event) => handleArrowKeys(() => view.focus(), this.dom, event));
    this.dom.addEventListener("focusout", () => syncFocus(view));
    const options = { capture: true, passive: true, signal: this.#abort.signal };
    addEventListener("scroll", this.#schedule, options);
    for (const type of ["resize", "scroll"]) visualViewport?.addEventListener(type, this.#schedule, options);
    view.dom.append(this.dom);
    this.#schedule();
  }

  update(update: ViewUpdate): void {
    const { transactions, geometryChanged } = update;
    this.#drag?.update(update);
    this.#hasMoved ||= transactions.some((tr) => tr.scrollIntoView);
    if (geometryChanged || transactions.length > 0) this.#schedule();
  }

  destroy(): void {
    this.#abort.abort();
    this.#drag?.end();
    this.dom.remove();
  }

  readonly #schedule = (): void => {
    if (this.dom.hidden && !this.#hasMoved && !editedGrid(this.#view)) return;
    this.#view.requestMeasure({ key: this, read: () => this.#measure(), write: (places) => this.#place(places) });
  };

  /** Returns the positions that the styles need, in px from the editor's corner. */
  #measure(): Record<string, number> | null {
    const view = this.#view;
    const grid = drawnGridAt(view.state, view.state.selection.main.head);
    const element = grid && cellElement(view, grid, caretCell(view.state, grid));
    const box = element?.closest(".cm-grid");
    if (element && box && this.#hasMoved) revealSideways(element, box);
    this.#hasMoved = false;
    if (!element || !box || !editedGrid(view)) return null;
    const [origin, cell, shown] = [view.dom.getBoundingClientRect(), element.getBoundingClientRect(), box.getBoundingClientRect()];
    const edges = [...element.parentElement!.querySelectorAll(":scope > :is(.cm-cell, .cm-ghost-cell)")].map((each) =>
      each.getBoundingClientRect(),
    );
    const [left, right] = [
      Math.max(shown.left, Math.min(...edges.map((edge) => edge.left))),
      Math.min(shown.right, Math.max(...edges.map((edge) => edge.right))),
    ];
    const [top, bottom] = [box.firstElementChild!.getBoundingClientRect().top, box.lastElementChild!.getBoundingClientRect().bottom];
    const scrollBar = shown.height - box.clientHeight > 1 ? shown.bottom - bottom : 0;
    return {
      left: left - origin.left,
      right: right - origin.left,
      top: top - origin.top,
      bottom: bottom - origin.top,
      below: bottom + scrollBar - origin.top,
      row: (cell.top + cell.bottom) / 2 - origin.top,
      column: clamp((cell.left + cell.right) / 2, { from: left + INSET, to: right - INSET }) - origin.left,
      // In a long table the column's handle stays in the window.
      head: Math.min(cell.top, Math.max(top, readingBand().top + INSET)) - origin.top,
      keyboard: visualViewport ? Math.max(0, innerHeight - visualViewport.height - visualViewport.offsetTop) : 0,
    };
  }

  #place(places: Record<string, number> | null): void {
    if (!places) this.dom.querySelector<HTMLElement>(":popover-open")?.hidePopover();
    this.dom.hidden = !places;
    for (const [name, px] of Object.entries(places ?? {})) this.dom.style.setProperty(`--grid-${name}`, `${Math.round(px)}px`);
  }

  #handle(kind: MenuKind): HTMLElement[] {
    const view = this.#view;
    const [button, menu] = [createEl("button", `cm-grid-handle cm-grid-${kind.toLowerCase()}`), createEl("div", "menu start")];
    setAttrs(button, {
      type: "button",
      tabindex: "-1",
      "aria-label": kind,
      title: `Drag to move the ${kind.toLowerCase()}, or click for more`,
    });
    button.append(createIcon("ellipsis"), createEl("span", "", kind), createIcon("chevron-down"));
    setAttrs(menu, { popover: "", tabindex: "-1", role: "group", "aria-label": kind });
    button.popoverTargetElement = menu;
    button.addEventListener("pointerdown", (event) => {
      const grid = editedGrid(view);
      // Above a phone's keyboard the handle is far from its cells.
      const isAtCells = getComputedStyle(button).position === "absolute";
      if (event.button !== 0 || !isAtCells || !grid || !canDrag(grid, caretCell(view.state, grid), kind)) return;
      this.#drag?.end();
      this.#drag = new Drag(view, kind, event);
    });
    menu.addEventListener("beforetoggle", ({ newState }) => {
      const grid = editedGrid(view);
      if (grid && newState === "open") menu.replaceChildren(...menuItems(view, grid, kind));
    });
    menu.addEventListener("toggle", ({ newState }) => {
      if (newState !== "open") menu.replaceChildren();
      else if (document.activeElement === button) focusInPlace(menu.querySelector<HTMLElement>("button:not([aria-disabled])"));
      // A touch leaves the focus in the text, or the keyboard would close.
      else if (!matchMedia("(pointer: coarse)").matches) focusInPlace(menu);
    });
    const close = (): void => {
      menu.hidePopover();
      view.focus();
    };
    menu.addEventListener("keydown", (event) => handleArrowKeys(close, menu, event));
    return [button, menu];
  }

  #button(className: string, name: string, icon: string, run: Command): HTMLElement {
    const button = createEl("button", className);
    setAttrs(button, { type: "button", tabindex: "-1", "aria-label": name, title: name });
    button.append(createIcon(icon));
    button.addEventListener("click", () => {
      this.#view.focus();
      run(this.#view);
    });
    return button;
  }
}

function editedGrid({ state }: EditorView): Grid | null {
  return hasFocus(state) && !state.readOnly && drawnGridAt(state, state.selection.main.head) ? selectedGrid(state) : null;
}

function commentOnCell(view: EditorView): boolean {
  const grid = editedGrid(view);
  if (grid && view.state.selection.main.empty) view.dispatch(enterCell(view.state, grid, caretCell(view.state, grid), "all"));
  return textCommands()?.compose(false) ?? false;
}

function stopTyping(view: EditorView): boolean {
  view.contentDOM.blur();
  return true;
}

const handles = ViewPlugin.fromClass(Handles);

/** Leaves the key to the selection's toolbar if that is shown. */
function focusHandles(view: EditorView): boolean {
  const { dom } = view.plugin(handles)!;
  const hasToolbar = !view.state.selection.main.empty && view.dom.querySelector(".cm-tooltip [role=toolbar], .cm-tooltip[role=toolbar]");
  if (hasToolbar || !editedGrid(view)) return false;
  // The key may come before the frame that shows the handles.
  dom.hidden = false;
  focusInPlace(dom.querySelector("button"));
  return true;
}

export const gridHandles: Extension = [handles, handleStyle, keymap.of([{ key: SHORTCUTS.bar.keys[0], run: focusHandles }])];
