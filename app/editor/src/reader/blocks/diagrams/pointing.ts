/** Choosing a part of a drawing in the text, by mouse, keyboard or touch. */
import { loadNow } from "../../../base/net/chunks.ts";
import { mayCompose } from "../../../embeds/passage/actions.ts";
import { setAttrs } from "../../../base/dom/dom.ts";
import { announce } from "../../../base/dom/toast.ts";
import { revealNearest } from "../../../base/viewport/scroll.ts";
import { FRAME } from "../../text/geometry.ts";
import { type Layer, layers, partPassages, revealPart, smallestAround } from "../../text/parts.ts";
import { isRemoved } from "../../text/text-source.ts";
import type { DrawnPart } from "./match.ts";
import { Overlay, type Size } from "./overlay.ts";

/** What the reader does for its diagrams. */
export interface DiagramActions {
  /** Call when a drawing has changed its size or its nodes. */
  changed(): void;
  /** Opens a part's thread, if it has one. `back` asks for the focus on the card, and says where that returns. */
  open(part: Element, back?: HTMLElement): boolean;
  comment(part: Element): boolean;
}

export const SIGN_WORDS = { "+": "Added", "−": "Removed", "~": "Changed" };

/** How far from a part a click may be, in px. */
const REACH = 9;
/** The room kept around a part when it is scrolled to, in px. */
const MARGIN = 56;
const PHONE = "(pointer: coarse) and ((max-width: 700px) or (max-height: 500px))";
const STEPS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1, Home: 1, End: -1 };

/** Lays the parts over the picture that is the first child of `host`. */
export class Pointing implements Layer {
  readonly #overlay: Overlay;
  readonly #host: HTMLElement;
  readonly #actions: DiagramActions;
  readonly #isOldDrawing: boolean;
  readonly #abort = new AbortController();
  /** A first card takes room from the frame, which must not hide the part that the card is about. */
  readonly #resized = new ResizeObserver(() => this.#overlay.selected && revealPart(this.#elementOf(this.#overlay.selected)));

  constructor(host: HTMLElement, parts: DrawnPart[], size: Size, actions: DiagramActions) {
    this.#overlay = new Overlay(parts, size);
    this.#host = host;
    this.#actions = actions;
    this.#isOldDrawing = isRemoved(host);
    const [{ element }, { signal }] = [this.#overlay, this.#abort];
    // The role makes a screen reader pass the arrow keys on.
    setAttrs(element, {
      role: "application",
      tabindex: "0",
      "aria-label": "Parts of the diagram",
      "aria-description": "Arrow keys choose a part, and Enter comments.",
    });
    layers.set(host.appendChild(element), this);
    host.removeAttribute("tabindex");
    this.#resized.observe(host);
    element.addEventListener("keydown", this.#onKey);
    host.addEventListener("click", this.#onClick, { signal });
    for (const type of ["pointermove", "pointerleave"] as const) host.addEventListener(type, this.#onMove, { signal });
    for (const type of ["pointerdown", "focusin"]) addEventListener(type, this.#onElsewhere, { signal });
  }

  find(from: number, to: number, isOld: boolean): Element | null {
    const part = smallestAround(
      this.#overlay.parts.filter((each) => this.#isOld(each) === isOld),
      from,
      to,
    );
    return part ? this.#elementOf(part) : null;
  }

  at(x: number, y: number): Element | null {
    const part = this.#overlay.nearest(x, y, REACH);
    return part ? this.#elementOf(part) : null;
  }

  enlarge(start?: DrawnPart): void {
    const act = (action: "open" | "comment", part: DrawnPart): boolean => this.#actions[action](this.#elementOf(part));
    void loadNow(() => import("./viewer.ts")).then((code) => code?.openViewer(this.#host, this.#overlay, start, act));
  }

  stop(): void {
    this.#abort.abort();
    this.#resized.disconnect();
    this.#overlay.element.remove();
  }

  #isOld({ sign }: DrawnPart): boolean {
    return this.#isOldDrawing || sign === "−";
  }

  #elementOf(part: DrawnPart): HTMLElement {
    const element = this.#overlay.elementOf(part);
    partPassages.set(element, { from: part.span[0], to: part.span[1], quote: part.name, ...(this.#isOld(part) && { old: true }) });
    return element;
  }

  #choose(part: DrawnPart, back?: HTMLElement): boolean {
    const element = this.#elementOf(part);
    // A first card takes room from the frame, and the drawing must not shrink under the pointer.
    this.#host.style.setProperty("--least-width", `${this.#overlay.element.offsetWidth}px`);
    return this.#actions.open(element, back) || this.#actions.comment(element);
  }

  /** Prevents the default of a click that it has used, which the reader then leaves alone. */
  readonly #onClick = (event: MouseEvent): void => {
    if ((event.target as Element).closest(".diagram-caption")) return;
    const isPhone = matchMedia(PHONE).matches;
    const part = this.#overlay.nearest(event.clientX, event.clientY, isPhone ? Infinity : REACH);
    const isChosen = !isPhone && part !== undefined && this.#choose(part);
    this.#overlay.select(isChosen ? part : undefined);
    if (isPhone) this.enlarge(part);
    if (isPhone || isChosen) event.preventDefault();
  };

  readonly #onMove = ({ type, pointerType, clientX, clientY }: PointerEvent): void => {
    const isOver = type === "pointermove" && pointerType === "mouse" && mayCompose(this.#host, false);
    const part = isOver ? this.#overlay.nearest(clientX, clientY, REACH) : undefined;
    this.#overlay.mark("data-hover", part);
    this.#host.toggleAttribute("data-pointing", part !== undefined);
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    const [{ selected, element, parts }, step] = [this.#overlay, STEPS[event.key]];
    if (event.target !== element || event.altKey || event.ctrlKey || event.metaKey) return;
    if (step) {
      if (!event.key.startsWith("Arrow")) this.#overlay.select(undefined);
      const part = this.#overlay.next(step);
      const shown = this.#elementOf(part);
      this.#overlay.select(part);
      revealNearest(shown, MARGIN);
      revealPart(shown);
      const facts = [
        part.name,
        part.sign && SIGN_WORDS[part.sign],
        shown.dataset["marked"] && "Has a comment",
        `${parts.indexOf(part) + 1} of ${parts.length}`,
      ];
      announce(facts.filter(Boolean).join(". "), "aside");
    } else if (event.key === "Enter" && selected) this.#choose(selected, element);
    else if (event.key === "Enter") this.#actions.comment(element.closest(FRAME)!);
    else if (event.key === "Escape" && selected) this.#overlay.select(undefined);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  /** A card or form may take the focus without ending the selection, so that the keyboard returns to the same part. */
  readonly #onElsewhere = ({ type, target }: Event): void => {
    if (!this.#overlay.selected || !(target instanceof Element) || this.#host.closest(FRAME)?.contains(target)) return;
    if (type === "pointerdown" || !target.closest(".thread")) this.#overlay.select(undefined);
  };
}
