/** A table that shows its rows a page at a time, so that thousands of them stay quick and the keyboard gets past them. */
import { createEl } from "../../../base/dom/dom.ts";
import type { Row } from "../rows.ts";
import { focusAndReveal } from "../../../base/viewport/focus.ts";
import { box, button } from "./elements.ts";

/** A page has five fields a row, and drawing more would be felt. */
const PAGE_SIZE = 50;

/** A section with a heading, a table and buttons that turn its pages. */
export class PagedTable {
  readonly element: HTMLElement;
  /** The rows of the current page. */
  readonly shown = new Map<Row, HTMLElement>();
  readonly #heading = createEl("h3");
  readonly #table = createEl("table");
  readonly #range = createEl("span", "muted");
  readonly #previous = button("button compact", "Previous", () => this.#turn(-1));
  readonly #next = button("button compact", "Next", () => this.#turn(1));
  readonly #pager = box("div", "line import-pager", this.#range, this.#previous, this.#next);
  #rows: readonly Row[] = [];
  #page = 0;

  constructor(
    readonly title: string,
    columns: readonly string[],
    readonly drawRow: (row: Row) => HTMLElement,
  ) {
    const heads = columns.map((column) => createEl("th", `of-${column.toLowerCase()}`, column));
    this.#table.append(box("thead", "", box("tr", "", ...heads)));
    this.#table.setAttribute("aria-label", title);
    this.#heading.tabIndex = -1;
    this.element = box("section", "stack tight", this.#heading, this.#table, this.#pager);
  }

  /** Shows these rows: the page with `wanted` if it is among them, else the same page as before. */
  show(rows: readonly Row[], wanted?: Row): void {
    this.#rows = rows;
    const last = Math.max(0, Math.ceil(rows.length / PAGE_SIZE) - 1);
    this.#page = wanted && rows.includes(wanted) ? Math.floor(rows.indexOf(wanted) / PAGE_SIZE) : Math.min(this.#page, last);
    const start = this.#page * PAGE_SIZE;
    this.shown.clear();
    for (const row of rows.slice(start, start + PAGE_SIZE)) this.shown.set(row, this.drawRow(row));
    this.#table.replaceChildren(this.#table.tHead!, ...this.shown.values());
    const [from, to, total] = [start + 1, start + this.shown.size, rows.length].map((count) => count.toLocaleString("en"));
    this.#heading.textContent = `${this.title} (${total})`;
    this.#range.textContent = `${from}–${to} of ${total}`;
    this.#previous.disabled = this.#page === 0;
    this.#next.disabled = this.#page === last;
    this.#pager.hidden = last === 0;
    this.element.hidden = rows.length === 0;
  }

  /** Draws a row again if it is on the current page. */
  redraw(row: Row): void {
    const old = this.shown.get(row);
    if (!old) return;
    this.shown.set(row, this.drawRow(row));
    old.replaceWith(this.shown.get(row)!);
  }

  #turn(by: number): void {
    this.#page += by;
    this.show(this.#rows);
    focusAndReveal(this.#heading);
  }
}
