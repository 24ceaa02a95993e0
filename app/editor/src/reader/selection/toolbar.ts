/** The toolbar over a selection in the rendered text. Tab or Alt+F10 reaches it, and arrow keys move within it. */
import { passageButtons, TOOLBAR_NAME, type PassageActions } from "../../embeds/passage/actions.ts";
import { readingBand } from "../../base/viewport/screen.ts";
import { handleArrowKeys } from "../../base/dom/arrow-navigation.ts";
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";

/** The distance from the selection and from the window's edges, in px. */
const GAP = 6;
/** On a touch screen the system's own menu is above the selection, and its handles hang this far below, in px. */
const HANDLES = 22;

export class SelectionToolbar {
  readonly #element = createEl("div", "selection-bar");
  readonly #root: HTMLElement;
  #range: Range | null = null;
  #names = "";

  /** `leave` returns the focus to the text. */
  constructor(root: HTMLElement, leave: () => void) {
    this.#root = root;
    setAttrs(this.#element, { role: "toolbar", "aria-label": TOOLBAR_NAME });
    // Pressing a button must not clear the selection.
    this.#element.addEventListener("mousedown", (event) => event.preventDefault());
    this.#element.addEventListener("keydown", (event) => handleArrowKeys(leave, this.#element, event));
  }

  show(range: Range, actions: PassageActions): void {
    adoptStyles("selection-bar", STYLE);
    const buttons = passageButtons(this.#root, actions);
    const names = buttons.map(({ textContent }) => textContent).join();
    // The same buttons stay, because one of them may have the focus.
    if (names !== this.#names) this.#element.replaceChildren(...buttons);
    this.#names = names;
    buttons[0]!.tabIndex = 0;
    // Outside the text, whose selections are mapped to the source, and after the markers that hydration expects there.
    if (!this.#element.isConnected) this.#root.parentElement?.insertBefore(this.#element, this.#root.nextElementSibling);
    if (!this.#range) addEventListener("keydown", this.#onKey);
    this.#range = range;
    this.place();
  }

  hide(): void {
    this.#range = null;
    this.#element.remove();
    removeEventListener("keydown", this.#onKey);
  }

  get hasFocus(): boolean {
    return this.#element.contains(document.activeElement);
  }

  /** Moves it to the selection, after the text has moved. */
  place(): void {
    const lines = [...(this.#range?.getClientRects() ?? [])].filter(({ width }) => width > 0);
    const [first, last] = [lines[0], lines.at(-1)];
    if (!first || !last) return;
    const { style } = this.#element;
    style.translate = "";
    const [own, band] = [this.#element.getBoundingClientRect(), readingBand()];
    const isTouch = matchMedia("(pointer: coarse)").matches;
    const above = first.top - GAP - own.height;
    const isAbove = !isTouch && above >= band.top;
    const wanted = isAbove ? above : last.bottom + (isTouch ? HANDLES : GAP);
    // A selection that runs off the screen keeps its toolbar on it.
    const top = first.top < band.bottom ? Math.min(wanted, band.bottom - GAP - own.height) : wanted;
    const level = lines.filter((line) => Math.abs(line.top - (isAbove ? first : last).top) < line.height / 2);
    const middle = (Math.min(...level.map(({ left }) => left)) + Math.max(...level.map(({ right }) => right))) / 2;
    const left = Math.max(GAP, Math.min(middle - own.width / 2, document.documentElement.clientWidth - GAP - own.width));
    style.translate = `${Math.round(left - own.left)}px ${Math.round(top - own.top)}px`;
  }

  /** In the page it follows the whole text, so Tab would first visit every link after the selection. */
  readonly #onKey = (event: KeyboardEvent): void => {
    const isInText = document.activeElement?.contains(this.#root) || this.#root.contains(document.activeElement);
    const isTab = event.key === "Tab" && !event.shiftKey && isInText;
    if (!isTab && !(event.key === "F10" && event.altKey)) return;
    event.preventDefault();
    focusInPlace(this.#element.querySelector("button"));
  };
}

const STYLE = `
.selection-bar { position: absolute; inset-block-start: 0; inset-inline-start: 0; z-index: 4; display: flex; margin: 0; padding: 3px; border: 1px solid var(--border); border-radius: 9px; background: var(--surface-raised); box-shadow: var(--shadow-high) }
:active + .selection-bar { pointer-events: none }
@media print { .selection-bar { display: none } }
`;
