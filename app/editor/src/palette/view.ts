/** Renders the palette's results, status message and key hints. */
import { createEl, setAttrs, createIcon } from "../ui/dom.ts";
import { isMac } from "../ui/platform.ts";
import { formatShortcut } from "../shortcuts/keycaps.ts";
import { revealInList, scrollList } from "../viewport/scroll.ts";
import { searchText, type SearchHit, type PaletteItem, type Segment, type Section } from "./item.ts";
import type { Span } from "./match.ts";

export interface ViewHandlers {
  onHover(item: PaletteItem): void;
  onChoose(item: PaletteItem, event: MouseEvent): void;
}

export class PaletteView {
  readonly #dialog: HTMLDialogElement;
  readonly #input: HTMLInputElement;
  readonly #handlers: ViewHandlers;
  readonly #list = createEl("div", "palette-list");
  readonly #message = createEl("p", "palette-said");
  readonly #count = createEl("p", "aside");
  #options = new Map<string, HTMLElement>();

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
    dialog.append(this.#list, this.#message, this.#count, renderFooter());
  }

  /** Renders the results. `busy` means that more may arrive. */
  show(sections: readonly Section[], status: { words: string; busy: boolean }): void {
    this.#options = new Map();
    this.#list.replaceChildren(...sections.map((section) => this.#group(section)));
    const count = this.#options.size;
    this.#list.hidden = count === 0;
    setAttrs(this.#input, { "aria-expanded": String(count > 0) });
    setAttrs(this.#dialog, { "aria-busy": String(status.busy) });
    setTextIfChanged(this.#message, status.words);
    this.#message.hidden = status.words === "";
    setTextIfChanged(this.#count, count === 0 || status.busy ? "" : `${count} found`);
  }

  /** Highlights the item that Enter chooses, and scrolls to it if `reveal` is set. */
  activate(item: PaletteItem | null, reveal = false): void {
    for (const [id, option] of this.#options) setAttrs(option, { "aria-selected": String(id === item?.id) });
    const option = item ? this.#options.get(item.id) : undefined;
    if (!option) return this.#input.removeAttribute("aria-activedescendant");
    setAttrs(this.#input, { "aria-activedescendant": option.id });
    if (!reveal) return;
    // For the first item, also show its group heading.
    if (option === this.#options.values().next().value) scrollList(this.#list, -this.#list.scrollTop);
    else revealInList(option);
  }

  #closeButton(): HTMLElement {
    const button = createEl("button", "button quiet square");
    setAttrs(button, { type: "button", "aria-label": "Close" });
    button.append(createIcon("x"));
    button.addEventListener("click", () => this.#dialog.close());
    return button;
  }

  #group({ group, hits }: Section): HTMLElement {
    const element = createEl("div", "palette-group");
    const name = element.appendChild(createEl("div", "palette-name", group));
    name.id = `palette-${group.toLowerCase().replace(" ", "-")}`;
    setAttrs(element, { role: "group", "aria-labelledby": name.id });
    setAttrs(name, { role: "presentation" });
    element.append(...hits.map((one) => this.#option(one)));
    return element;
  }

  #option({ item, marks }: SearchHit): HTMLElement {
    const option = createEl("div", "palette-option");
    option.id = `palette-option-${this.#options.size}`;
    setAttrs(option, { role: "option", "aria-selected": "false" });
    // Indentation is capped so that deep headings stay readable.
    if (this.#input.value.length < 2 && item.depth) option.dataset["depth"] = String(Math.min(3, item.depth));
    const text = createEl("span", "palette-words");
    text.append(...renderLabel(item, marks));
    if (item.snippet && marks.length === 0) text.append(renderSnippet(item.snippet));
    option.append(createIcon(item.icon), text);
    if (item.detail) option.append(createEl("span", "palette-detail", item.detail));
    if (item.keys) option.append(createEl("kbd", "", formatShortcut(item.keys, isMac)));
    option.addEventListener("pointermove", () => this.#handlers.onHover(item));
    option.addEventListener("click", (event) => this.#handlers.onChoose(item, event));
    this.#options.set(item.id, option);
    return option;
  }
}

/** Renders the label with highlighted matches, and any design number separately. */
function renderLabel(item: PaletteItem, marks: readonly Span[]): Node[] {
  const text = searchText(item);
  const start = text.length - item.label.length;
  const label = createEl("span", "palette-label");
  label.append(...highlight(text, marks, start, text.length));
  if (start === 0) return [label];
  const number = createEl("span", "palette-number");
  number.append(...highlight(text, marks, 0, start - 1));
  return [number, " ", label].map((node) => (typeof node === "string" ? document.createTextNode(node) : node));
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

function renderSnippet(pieces: readonly Segment[]): HTMLElement {
  const passage = createEl("span", "palette-passage");
  passage.append(...pieces.map(({ text, marked }) => (marked ? createEl("mark", "", text) : document.createTextNode(text))));
  return passage;
}

/** Visual key hints. Screen readers already explain how a combobox works. */
function renderFooter(): HTMLElement {
  const element = createEl("div", "palette-foot");
  setAttrs(element, { "aria-hidden": "true" });
  const hints: [string, string][] = [["↑ ↓", "choose"], [isMac ? "↩" : "Enter", "open"], [isMac ? "⌘↩" : "Ctrl+Enter", "new tab"], [">", "actions"], ["#", "headings"], ["@", "people"]];
  for (const [keys, what] of hints) element.appendChild(createEl("span", "")).append(createEl("kbd", "", keys), ` ${what}`);
  return element;
}

/** Writes only on change, so that it is not announced again. */
function setTextIfChanged(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
