/** The current block, with which a keyboard chooses a passage where there is no caret. */
import { readingBand } from "../../base/viewport/screen.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { revealNearest } from "../../base/viewport/scroll.ts";
import { foldOver, FRAME, outerBlockOf, rangeAround } from "../text/geometry.ts";

/** Summaries are stops too, so that Enter can open a fold on the way. */
const STOPS = `p:not(.alert-title), h1, h2, h3, h4, h5, h6, pre, summary, div.raw, div${FRAME}, li:not(:has(> p, > :is(ins, del) > p)), tr:has([data-s])`;
const ATTRIBUTE = "data-cursor";
/** The room kept around the block when it is scrolled to, in px. */
const MARGIN = 56;

export class BlockCursor {
  readonly #root: HTMLElement;
  readonly #abort = new AbortController();
  #stops: HTMLElement[] | null = null;
  #block: HTMLElement | null = null;
  /** Whether the block is focusable only for as long as it is current. */
  #isLent = false;

  constructor(root: HTMLElement) {
    this.#root = root;
    const { signal } = this.#abort;
    root.addEventListener("pointerdown", () => this.#mark(null), { signal });
    root.addEventListener("keydown", ({ key }) => key === "Escape" && this.#mark(null), { signal });
  }

  /** Goes on from the current block. If that is not on the screen, starts at `near` or else at the first block that is. */
  step(by: 1 | -1, near: Element | null): void {
    this.#stops ??= [...this.#root.querySelectorAll<HTMLElement>(STOPS)];
    const stops = this.#stops;
    const from = this.#visible();
    let at = from ? stops.indexOf(from) + by : this.#start(stops, near);
    while (stops[at] && !isShown(stops[at]!)) at += from ? by : 1;
    const block = stops[at] ?? from;
    if (!block) return;
    document.getSelection()?.removeAllRanges();
    this.#mark(block);
    focusInPlace(block);
    revealNearest(block, MARGIN);
  }

  /** The content of the current block if it is on the screen, without an item's sublists. */
  get range(): Range | null {
    const block = this.#visible();
    if (!block) return null;
    const range = rangeAround(block);
    const sublist = block.matches("li") ? block.querySelector("ul, ol") : null;
    if (sublist) range.setEndBefore(sublist);
    return range;
  }

  destroy(): void {
    this.#abort.abort();
    this.#mark(null);
  }

  #visible(): HTMLElement | null {
    return this.#block && isShown(this.#block) && isInBand(this.#block) ? this.#block : null;
  }

  #start(stops: HTMLElement[], near: Element | null): number {
    const wanted = near?.closest<HTMLElement>(STOPS);
    if (wanted && isInBand(wanted)) return stops.indexOf(wanted);
    const { top } = readingBand();
    const reaches = (element: Element): boolean => element.getBoundingClientRect().bottom > top;
    return stops.findIndex((stop) => reaches(outerBlockOf(this.#root, stop)) && isShown(stop) && reaches(stop));
  }

  #mark(block: HTMLElement | null): void {
    this.#block?.removeAttribute(ATTRIBUTE);
    if (this.#isLent && block !== this.#block) this.#block?.removeAttribute("tabindex");
    if (block !== this.#block) this.#isLent = block !== null && block.tabIndex < 0;
    this.#block = block;
    if (!block) return;
    adoptStyles("block-cursor", STYLE);
    block.setAttribute(ATTRIBUTE, "");
    if (this.#isLent) block.tabIndex = -1;
  }
}

function isShown(block: Element): boolean {
  return !foldOver(block) && block.getClientRects().length > 0;
}

function isInBand(block: Element): boolean {
  const [box, { top, bottom }] = [block.getBoundingClientRect(), readingBand()];
  return box.bottom > top && box.top < bottom;
}

/** Not tied to the focus, because the keys also act on the block from the rail. */
const STYLE = `@media screen {
[${ATTRIBUTE}][${ATTRIBUTE}] { border-radius: 4px; outline: 2px solid var(--focus); outline-offset: 3px }
:is(tr, .long li)[${ATTRIBUTE}][${ATTRIBUTE}] { outline-offset: -2px }
}`;
