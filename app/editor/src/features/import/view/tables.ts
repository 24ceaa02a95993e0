/** The tables of designs and of other files, with a search and a filter for both. */
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { isDesign, type Plan, type Row, warningsOf } from "../rows.ts";
import { isGuessed, statusWordOf } from "../statuses.ts";
import { focusAndReveal } from "../../../base/viewport/focus.ts";
import { box } from "./elements.ts";
import { showGuess, showMistakes } from "./fields.ts";
import { PagedTable } from "./paged-table.ts";
import { designRow, otherRow, type RowContext } from "./row.ts";
import { type GroupContext, groupLabel, StatusGroups } from "./status-groups.ts";

const FILTERS: Record<string, (row: Row) => boolean> = {
  "All files": () => true,
  "With a guessed state": isGuessed,
  "With warnings": (row) => warningsOf(row).length > 0,
  "With errors": (row) => row.failure !== undefined || Object.keys(row.mistakes).length > 0,
};

/** Both tables. They call `onChange` after each correction. */
export class Tables implements RowContext, GroupContext {
  readonly element: HTMLElement;
  isLocked = false;
  readonly #designs = new PagedTable("Designs", ["File", "Number", "Title", "State", "Authors", "Date"], (row) => designRow(row, this));
  readonly #others = new PagedTable("Other files", ["File", "Reason"], (row) => otherRow(row, this));
  readonly #search = createEl("input", "input compact");
  readonly #groups = new StatusGroups(this);
  readonly #words = Object.assign(createEl("optgroup"), { label: "By status" });
  readonly #filter = box("select", "input compact", ...Object.keys(FILTERS).map((name) => new Option(name)), this.#words);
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
    this.element = box("div", "stack", this.#groups.element, tools, this.#designs.element, this.#others.element);
    this.#drawGroups();
  }

  /** Draws the rows that pass the search and the filter, on the page that has `wanted`. */
  draw(wanted?: Row): void {
    const words = this.#search.value.trim().toLowerCase();
    const isFound = ({ file, fields }: Row): boolean => `${file} ${fields.number} ${fields.title}`.toLowerCase().includes(words);
    const { value } = this.#filter;
    const passes = Object.hasOwn(FILTERS, value) ? FILTERS[value]! : (row: Row): boolean => statusWordOf(row) === value;
    const rows = this.plan.rows.filter(passes).filter(isFound);
    // The plan has each successor before the design that it supersedes.
    const position = ({ planned }: Row): number => planned.number ?? Number.MAX_SAFE_INTEGER;
    const designs = rows.filter(isDesign).sort((one, other) => position(one) - position(other));
    this.#designs.show(designs, wanted);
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
    this.#drawGroups();
    this.draw();
  }

  /** Updates the mistakes, guesses and groups in place, so that typing goes on. */
  update(): void {
    for (const [row, element] of this.#designs.shown) {
      showMistakes(row, element);
      showGuess(row, element);
    }
    this.#groups.update();
  }

  onAnswer(): void {
    this.draw();
    this.onChange();
  }

  showOnly(word: string): void {
    this.#search.value = "";
    this.#filter.value = word;
    this.draw(this.plan.rows.find((row) => statusWordOf(row) === word));
    focusAndReveal(this.#filter);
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
    this.#drawGroups();
    this.onChange();
    this.#reveal(row, '[name="title"]');
  }

  #drawGroups(): void {
    const words = this.#groups.draw(this.isLocked ? [] : this.plan.rows);
    this.#words.replaceChildren(...words.map((word) => new Option(groupLabel(word), word)));
    this.#words.hidden = words.length === 0;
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
