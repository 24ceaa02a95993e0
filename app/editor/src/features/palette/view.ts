/** Renders the palette's results, status message and key hints. */
import { createEl, setAttrs, createIcon } from "../../base/dom/dom.ts";
import { isMac } from "../../base/dom/platform.ts";
import { formatShortcut } from "../../base/keys/keycaps.ts";
import { revealInList, scrollList } from "../../base/viewport/scroll.ts";
import { searchText, type SearchHit, type PaletteItem, type Section } from "./item.ts";
import type { Span } from "../../base/matching/match.ts";
import { renderResult } from "./result-row.ts";

type Hint = readonly [keys: string, what: string];

const KEY_HINTS: readonly Hint[] = [["↑ ↓", "choose"], [isMac ? "↩" : "Enter", "open"], [isMac ? "⌘↩" : "Ctrl+Enter", "new tab"]];
const PREFIX_HINTS: readonly Hint[] = [[">", "actions"], ["#", "headings"], ["@", "people"]];

export interface ViewHandlers {
  onHover(item: PaletteItem): void;
  onChoose(item: PaletteItem, event: MouseEvent): void;
}

/** The words that the server searched for instead, and the row that undoes this. */
export interface Correction {
  used: string;
  undo: PaletteItem;
}

export interface PaletteRows {
  correction: Correction | null;
  sections: readonly Section[];
  /** The rows that open all results. */
  all: readonly PaletteItem[];
}

export class PaletteView {
  readonly #dialog: HTMLDialogElement;
  readonly #input: HTMLInputElement;
  readonly #handlers: ViewHandlers;
  readonly #list = createEl("div", "palette-list");
  readonly #message = createEl("p", "palette-said");
  readonly #count = createEl("p", "aside");
  readonly #footer = renderFooter();
  #options = new Map<string, HTMLElement>();
  /** What the list shows, as JSON. */
  #drawn = "";
  #items = new Map<string, PaletteItem>();
  /** Never reset, because screen readers announce the active row only when its id changes. */
  #lastId = 0;

  constructor(dialog: HTMLDialogElement, input: HTMLInputElement, handlers: ViewHandlers) {
    this.#dialog = dialog;
    this.#input = input;
    this.#handlers = handlers;
    this.#list.id = "palette-list";
    setAttrs(this.#list, { role: "listbox", "aria-label": "Results" });
    setAttrs(input, { role: "combobox", "aria-autocomplete": "list", "aria-controls": this.#list.id });
    setAttrs(this.#message, { role: "status" });
    setAttrs(this.#count, { role: "status" });
    // Focus stays in the input.
    this.#list.addEventListener("mousedown", (event) => event.preventDefault());
    input.before(createIcon("search"));
    input.after(this.#closeButton());
    dialog.append(this.#list, this.#message, this.#count, this.#footer);
  }

  /** Renders the results. `busy` means that more may arrive. */
  show(rows: PaletteRows, status: { words: string; busy: boolean }): void {
    const { correction, sections, all } = rows;
    const items = sections.flatMap(({ hits }) => hits.map(({ item }) => item));
    this.#items = new Map([...items, ...all, ...(correction ? [correction.undo] : [])].map((item) => [item.id, item]));
    this.#draw(rows);
    const count = items.length;
    this.#footer.hidden = all.length > 0;
    this.#list.hidden = count === 0;
    setAttrs(this.#input, { "aria-expanded": String(count > 0) });
    setAttrs(this.#dialog, { "aria-busy": String(status.busy) });
    setTextIfChanged(this.#message, status.words);
    this.#message.hidden = status.words === "";
    setTextIfChanged(this.#count, count === 0 || status.busy ? "" : `${count} found${correction ? `. Showing results for ${correction.used}` : ""}`);
  }

  /** Leaves unchanged rows alone, because a click that begins on a replaced row is lost. */
  #draw(rows: PaletteRows): void {
    const drawn = JSON.stringify([rows, this.#input.value.length < 2]);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.#options = new Map();
    const { correction, sections, all } = rows;
    this.#list.replaceChildren(
      ...(correction ? [this.#correction(correction)] : []),
      ...sections.map((section, index) => this.#group(section, index === 0 && section.hits[0]?.item.found !== undefined)),
      ...(all.length > 0 ? [this.#allResults(all)] : []),
    );
  }

  #correction({ used, undo }: Correction): HTMLElement {
    const option = this.#emptyOption(undo, "palette-correction");
    option.append("Showing results for ", createEl("b", "", used), ". ", createEl("span", "", undo.label));
    return option;
  }

  #allResults(all: readonly PaletteItem[]): HTMLElement {
    const element = createEl("div", "palette-all");
    setAttrs(element, { role: "group", "aria-label": "All results" });
    element.append(...all.map((item) => this.#option({ item, marks: [] })), renderFooter(PREFIX_HINTS));
    return element;
  }

  /** Highlights the item that Enter chooses, and scrolls to it if `reveal` is set. */
  activate(item: PaletteItem | null, reveal = false): void {
    for (const [id, option] of this.#options) setAttrs(option, { "aria-selected": String(id === item?.id) });
    const option = item ? this.#options.get(item.id) : undefined;
    if (!option) return this.#input.removeAttribute("aria-activedescendant");
    setAttrs(this.#input, { "aria-activedescendant": option.id });
    if (!reveal) return;
    // For the first item, also show what stands above it. The last rows are always in view.
    if (option === this.#list.querySelector(".palette-option")) scrollList(this.#list, -this.#list.scrollTop);
    else if (!option.closest(".palette-all")) revealInList(option, this.#list.querySelector<HTMLElement>(".palette-all")?.offsetHeight);
  }

  #closeButton(): HTMLElement {
    const button = createEl("button", "button quiet square");
    setAttrs(button, { type: "button", "aria-label": "Close" });
    button.append(createIcon("x"));
    button.addEventListener("click", () => this.#dialog.close());
    return button;
  }

  #group({ group, hits }: Section, isNameHidden: boolean): HTMLElement {
    const element = createEl("div", "palette-group");
    const name = element.appendChild(createEl("div", isNameHidden ? "aside" : "palette-name", group));
    name.id = `palette-${group.toLowerCase().replace(" ", "-")}`;
    setAttrs(element, { role: "group", "aria-labelledby": name.id });
    setAttrs(name, { role: "presentation" });
    element.append(...hits.map((one) => this.#option(one)));
    return element;
  }

  #option({ item, marks }: SearchHit): HTMLElement {
    const option = this.#emptyOption(item, "palette-option");
    const text = searchText(item);
    const label = highlight(text, marks, text.length - item.label.length, text.length);
    option.append(createIcon(item.icon));
    if (item.before !== undefined) {
      option.classList.add("found");
      option.append(...renderResult(item, label));
      return option;
    }
    // Indentation is capped so that deep headings stay readable.
    if (this.#input.value.length < 2 && item.depth) option.dataset["depth"] = String(Math.min(3, item.depth));
    option.appendChild(createEl("span", "palette-words")).append(...label);
    if (item.detail) option.append(createEl("span", "palette-detail", item.detail));
    if (item.keys) option.append(createEl("kbd", "", formatShortcut(item.keys, isMac)));
    return option;
  }

  #emptyOption({ id }: PaletteItem, className: string): HTMLElement {
    const option = createEl("div", className);
    option.id = `palette-option-${++this.#lastId}`;
    setAttrs(option, { role: "option", "aria-selected": "false" });
    option.addEventListener("pointermove", () => this.#handlers.onHover(this.#items.get(id)!));
    option.addEventListener("click", (event) => this.#handlers.onChoose(this.#items.get(id)!, event));
    this.#options.set(id, option);
    return option;
  }
}

function highlight(text: string, marks: readonly Span[], from: number, to: number): Node[] {
  const nodes: Node[] = [];
  let at = from;
  for (const [start, end] of marks) {
    const [first, last] = [Math.max(start, from), Math.min(end, to)];
    if (first >= last) continue;
    nodes.push(document.createTextNode(text.slice(at, first)), createEl("mark", "", text.slice(first, last)));
    at = last;
  }
  return [...nodes, document.createTextNode(text.slice(at, to))];
}

/** Visual key hints. Screen readers already explain how a combobox works. */
function renderFooter(hints: readonly Hint[] = [...KEY_HINTS, ...PREFIX_HINTS]): HTMLElement {
  const element = createEl("div", "palette-foot");
  setAttrs(element, { "aria-hidden": "true" });
  for (const [keys, what] of hints) element.appendChild(createEl("span", "")).append(createEl("kbd", "", keys), ` ${what}`);
  return element;
}

/** Writes only on change, so that it is not announced again. */
function setTextIfChanged(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
