/** The tables of designs and of other files, with a search and a filter for both. */
import { createEl, setAttrs } from "../../ui/dom.ts";
import { isDesign, type Plan, type Row, warningsOf } from "../rows.ts";
import { focusAndReveal } from "../../viewport/focus.ts";
import { box } from "./elements.ts";
import { showMistakes } from "./fields.ts";
import { PagedTable } from "./paged-table.ts";
import { designRow, otherRow, type RowContext } from "./row.ts";

const FILTERS: Record<string, (row: Row) => boolean> = {
  "All files": () => true,
  "With warnings": (row) => warningsOf(row).length > 0,
  "With errors": (row) => row.failure !== undefined || Object.keys(row.mistakes).length > 0,
};

/** Both tables. They call `onChange` after each correction. */
export class Tables implements RowContext {
  readonly element: HTMLElement;
  isLocked = false;
  readonly #designs = new PagedTable("Designs", ["File", "Number", "Title", "State", "Authors", "Date"], (row) => designRow(row, this));
  readonly #others = new PagedTable("Other files", ["File", "Reason"], (row) => otherRow(row, this));
  readonly #search = createEl("input", "input compact");
  readonly #filter = box("select", "input compact", ...Object.keys(FILTERS).map((name) => new Option(name)));
  readonly #none = createEl("p", "muted");

  constructor(
    readonly team: string,
    readonly plan: Plan,
    readonly onChange: () => void,
  ) {
    setAttrs(this.#search, { type: "search", placeholder: "Find a file or title", "aria-label": "Find a file or title" });
    this.#filter.setAttribute("aria-label", "Show");
    this.#none.setAttribute("role", "status");
    const tools = box("div", "line import-tools", this.#search, this.#filter, this.#none);
    tools.addEventListener("input", () => this.draw());
    this.element = box("div", "stack", tools, this.#designs.element, this.#others.element);
  }

  /** Draws the rows that pass the search and the filter, on the page that has `wanted`. */
  draw(wanted?: Row): void {
    const words = this.#search.value.trim().toLowerCase();
    const isFound = ({ file, fields }: Row): boolean => `${file} ${fields.number} ${fields.title}`.toLowerCase().includes(words);
    const rows = this.plan.rows.filter(FILTERS[this.#filter.value]!).filter(isFound);
    this.#designs.show(rows.filter(isDesign), wanted);
    this.#others.show(rows.filter((row) => !isDesign(row)));
    this.#none.textContent = rows.length === 0 ? "No file matches." : "";
  }

  /** Draws one row again. */
  redraw(row: Row): void {
    (isDesign(row) ? this.#designs : this.#others).redraw(row);
  }

  /** Nothing can be corrected while an import runs. */
  lock(isLocked: boolean): void {
    this.isLocked = isLocked;
    this.draw();
  }

  /** Updates the mistakes in place, so that typing goes on. */
  showMistakes(): void {
    for (const [row, element] of this.#designs.shown) showMistakes(row, element);
  }

  /** Moves the focus to a row's first field with a mistake. */
  focusMistake(row: Row): void {
    this.#reveal(row, '[aria-invalid="true"]');
  }

  include(row: Row, isIncluded: boolean): void {
    row.isIncluded = isIncluded;
    const appendices = this.plan.rows.filter(({ action, planned }) => action === "keep" && planned.parent === row.planned.path);
    for (const appendix of row.action === "create" ? appendices : []) {
      appendix.isIncluded = isIncluded;
      this.redraw(appendix);
    }
    this.onChange();
  }

  makeDesign(row: Row): void {
    Object.assign(row, { action: "create", isIncluded: true, failure: undefined });
    if (!this.plan.mayAccept) row.fields.state = "proposed";
    this.onChange();
    this.#reveal(row, '[name="title"]');
  }

  #reveal(row: Row, field: string): void {
    this.draw(row);
    if (!this.#designs.shown.has(row)) {
      this.#search.value = "";
      this.#filter.selectedIndex = 0;
      this.draw(row);
    }
    focusAndReveal(this.#designs.shown.get(row)?.querySelector<HTMLElement>(field));
  }
}
