/** The guide's card. Its buttons and rows stay in place while the steps change, so that the focus is never lost. */
import { createEl, createIcon, setAttrs } from "../../base/dom/dom.ts";
import type { Step } from "./steps.ts";

export interface CardEvents {
  close(): void;
  /** A link of the last step was followed. */
  startDesign(): void;
}

/** Windows in which the whole card would cover too much. The width is that of `style/pages/guide.css`. */
const SMALL = "(width < 1100px), (height < 760px)";
const SPOKEN = { done: "Done: ", skipped: "Skipped: ", current: "", open: "" };

export class GuideCard {
  readonly element = createEl("section", "guide");
  readonly #intro = createEl("p", "guide-intro", "In this sample you reviewed Mira’s design, and she has answered.");
  readonly #list = createEl("ol", "plain");
  readonly #fold = iconButton("chevron-down", "All steps");
  readonly #small = matchMedia(SMALL);
  /** Each row's step when it was drawn, as JSON. */
  readonly #drawn: string[] = [];
  /** What the visitor chose with the fold's button, until the next step or page. */
  #chosen: boolean | null = null;
  #isAway = false;
  #place = "";

  constructor(events: CardEvents) {
    const [header, close] = [createEl("header"), iconButton("x", "Close the guide")];
    header.append(createEl("h2", "", "Your first review"), createEl("span", "muted", "About 3 minutes"), this.#fold, close);
    setAttrs(this.element, { "aria-label": "Your first review" });
    this.element.append(header, this.#intro, this.#list);
    close.addEventListener("click", () => events.close());
    this.#fold.addEventListener("click", () => {
      this.#chosen = this.element.hasAttribute("data-folded");
      this.#arrange();
    });
    this.#list.addEventListener("click", ({ target }) => {
      if (target instanceof Element && target.closest("li:last-child a")) events.startDesign();
    });
    this.#small.addEventListener("change", () => this.#arrange());
    // The rail, the sheets and the page's end keep clear of the card.
    new ResizeObserver(() => document.documentElement.style.setProperty("--guide-height", `${this.element.offsetHeight}px`)).observe(
      this.element,
    );
  }

  /** `isAway` on any page but the review's. */
  show(steps: Step[], isAway: boolean): void {
    const place = `${isAway} ${steps.findIndex(({ state }) => state === "current")}`;
    if (place !== this.#place) this.#chosen = null;
    [this.#place, this.#isAway] = [place, isAway];
    this.#intro.hidden = steps[0]?.state !== "current";
    for (const [index, step] of steps.entries()) {
      const row = this.#list.children[index] ?? this.#list.appendChild(createEl("li"));
      if (this.#drawn[index] !== JSON.stringify(step)) this.#draw(row, step, index + 1);
      this.#drawn[index] = JSON.stringify(step);
    }
    this.#arrange();
    if (!this.element.isConnected) document.body.append(this.element);
  }

  /** Folded, the card shows only the current step. */
  #arrange(): void {
    const isOpen = !this.#list.querySelector("[aria-current]") || (this.#chosen ?? !(this.#isAway || this.#small.matches));
    this.element.toggleAttribute("data-folded", !isOpen);
    this.#fold.setAttribute("aria-expanded", String(isOpen));
  }

  #draw(row: Element, { state, title, hint, link, otherLink, shortcut, href }: Step, number: number): void {
    const mark = createEl("span", "guide-mark");
    mark.setAttribute("aria-hidden", "true");
    mark.append(state === "done" ? createIcon("check") : state === "skipped" ? "–" : String(number));
    const name = href ? createLink(title, href) : createEl("span", "", title);
    name.className = "guide-title";
    row.setAttribute("data-state", state);
    row.replaceChildren(mark, createEl("span", "aside", SPOKEN[state]), name);
    row.removeAttribute("aria-current");
    if (state !== "current") return;
    row.setAttribute("aria-current", "step");
    const advice = createEl("p", "", hint);
    if (link) advice.append(" ", createLink(link.label, link.href));
    if (otherLink) advice.append(", or ", createLink(otherLink.label, otherLink.href), ".");
    if (shortcut) advice.append(" ", createShortcut(shortcut.label, shortcut.presses));
    row.append(advice);
  }
}

function createLink(label: string, href: string): HTMLElement {
  return Object.assign(createEl("a", "", label), { href });
}

function createShortcut(label: string, presses: string): HTMLElement {
  const button = createEl("button", "guide-shortcut", label);
  button.addEventListener("click", () => document.querySelector<HTMLElement>(presses)?.click());
  return button;
}

function iconButton(icon: string, label: string): HTMLElement {
  const button = createEl("button", "button quiet square compact");
  setAttrs(button, { type: "button", "aria-label": label, title: label });
  button.append(createIcon(icon));
  return button;
}
