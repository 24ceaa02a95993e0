/** A card that previews a reference in the text on hover or focus. */
import { createEl } from "./dom.ts";
import { adoptStyles } from "./style-sheet.ts";

/** Avoids opening the card when the pointer only passes over. */
const SHOW_DELAY_MS = 150;
/** Leaves time to move the pointer onto the card. */
const HIDE_DELAY_MS = 250;
/** Distance from the reference and from the window's edges, in px. */
const GAP = 8;

export interface HoverCardSource {
  /** Returns the reference at or around an element, or null. */
  find(element: Element): Element | null;
  /** Fills the card, or returns false if there is nothing to show. Call `place` to reposition the card if its size changes later. */
  fill(reference: Element, card: HTMLElement, place: () => void): boolean | Promise<boolean>;
}

export class HoverCard {
  readonly element = document.createElement("div");
  readonly #source: HoverCardSource;
  readonly #abort = new AbortController();
  #reference: Element | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** While the reference has focus, moving the pointer elsewhere does not close the card. */
  #focused = false;

  constructor(area: HTMLElement | Document, source: HoverCardSource) {
    adoptStyles("hover-card", STYLE);
    this.#source = source;
    this.element.className = "hover-card";
    this.element.id = `card-${++count}`;
    this.element.popover = "manual";
    this.element.setAttribute("role", "tooltip");
    this.#listen(area);
    // No event fires for an element that is already hovered or focused.
    if (matchMedia("(hover: hover)").matches) this.#onHover([...area.querySelectorAll(":hover")].at(-1) ?? null);
    const focused = area.querySelector(":focus-visible");
    if (focused && source.find(focused)) this.#onFocus(focused, 0);
  }

  /** Shows the card for a target, or hides it, after a delay. */
  #schedule(target: EventTarget | null, delay: number): void {
    const reference = target instanceof Element ? this.#source.find(target) : null;
    clearTimeout(this.#timer);
    if (reference !== this.#reference) this.#timer = setTimeout(() => void this.#show(reference), delay);
  }

  destroy(): void {
    clearTimeout(this.#timer);
    this.#abort.abort();
    this.#reference?.removeAttribute("aria-describedby");
    this.#reference = null;
    this.element.remove();
  }

  #listen(area: HTMLElement | Document): void {
    const { signal } = this.#abort;
    const on = (target: EventTarget, type: string, listener: (event: never) => void) => target.addEventListener(type, listener as EventListener, { signal });
    const isMouse = (event: PointerEvent) => event.pointerType === "mouse";
    on(area, "pointerover", (event: PointerEvent) => isMouse(event) && !this.element.contains(event.target as Node) && this.#onHover(event.target));
    // A click also focuses, but should not open the card.
    on(area, "focusin", (event: FocusEvent) => event.target instanceof Element && event.target.matches(":focus-visible") && this.#onFocus(event.target, 0));
    on(area, "focusout", () => this.#onFocus(null, HIDE_DELAY_MS));
    document.addEventListener("click", (event) => this.#onClick(event), { capture: true, signal });
    on(this.element, "pointerover", () => clearTimeout(this.#timer));
    on(this.element, "pointerleave", () => this.#onHover(null));
    on(window, "keydown", (event: KeyboardEvent) => event.key === "Escape" && this.#onFocus(null, 0));
  }

  /** Touch has no hover, so the first tap shows the card and the second follows the link. */
  #onClick(event: MouseEvent): void {
    const reference = event.target instanceof Element ? this.#source.find(event.target) : null;
    const isTouch = event instanceof PointerEvent && event.pointerType === "touch";
    if (!isTouch || !reference || (this.#reference === reference && this.element.matches(":popover-open"))) return this.#schedule(null, 0);
    if (reference.matches("a")) {
      event.preventDefault();
      event.stopPropagation();
    }
    this.#schedule(reference, 0);
  }

  #onFocus(target: Element | null, delay: number): void {
    this.#focused = target !== null && this.#source.find(target) !== null;
    this.#schedule(target, delay);
  }

  #onHover(target: EventTarget | null): void {
    if (this.#focused && !(target instanceof Element && this.#source.find(target))) return;
    this.#focused = false;
    this.#schedule(target, this.#reference ? HIDE_DELAY_MS : SHOW_DELAY_MS);
  }

  async #show(reference: Element | null): Promise<void> {
    this.#reference?.removeAttribute("aria-describedby");
    this.#reference = reference;
    if (this.element.matches(":popover-open")) this.element.hidePopover();
    if (!reference) return;
    const content = document.createElement("div");
    const place = () => this.#reference === reference && this.#position(reference.getBoundingClientRect());
    const filled = this.#source.fill(reference, content, place);
    // A synchronous result is shown without waiting.
    if (!(typeof filled === "boolean" ? filled : await filled) || this.#reference !== reference || !reference.isConnected) return;
    this.element.replaceChildren(content);
    if (reference.matches("a")) this.element.append(createEl("p", "muted small by-finger", "Tap again to go there."));
    // Placed outside the text, whose selections are mapped to the source.
    const home = reference.closest("main") ?? document.body;
    if (this.element.parentElement !== home) home.append(this.element);
    this.element.showPopover();
    reference.setAttribute("aria-describedby", this.element.id);
    place();
  }

  #position(reference: DOMRect): void {
    const { offsetWidth: width, offsetHeight: height, style } = this.element;
    const below = reference.bottom + GAP;
    const top = below + height <= innerHeight - GAP ? below : Math.max(GAP, reference.top - GAP - height);
    style.top = `${top}px`;
    style.left = `${Math.max(GAP, Math.min(reference.left - GAP, document.documentElement.clientWidth - width - GAP))}px`;
  }
}

let count = 0;

const STYLE = `
.hover-card { position: fixed; inset: auto; margin: 0; max-inline-size: min(26rem, calc(100vw - 16px)); max-block-size: 40vh; overflow-y: auto; padding: var(--space-3, 12px) var(--space-4, 16px); border: 1px solid var(--border); border-radius: var(--radius, 10px); background: var(--surface-raised); color: var(--text); box-shadow: var(--shadow-high, 0 8px 24px oklch(0 0 0 / .16)) }
.hover-card .by-finger { display: none; margin-block-start: .25rem }
@media (hover: none) { .hover-card .by-finger { display: block } }
@media print { .hover-card { display: none } }
`;
