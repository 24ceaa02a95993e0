/** Shows how far a long step is, with a button that stops it. */
import { createEl } from "../../../base/dom/dom.ts";
import type { Work } from "../work.ts";
import { box, button, counted } from "./elements.ts";

/** The progress bar of one piece of work. */
export class Progress implements Work {
  readonly element: HTMLElement;
  readonly stop: HTMLButtonElement;
  readonly signal: AbortSignal;
  /** Only the step is announced, because the count changes many times a second. */
  readonly #step = createEl("strong");
  readonly #count = createEl("span", "muted");
  readonly #bar = createEl("progress");

  /** The work also stops when `leaving` is aborted. */
  constructor(
    readonly team: string,
    leaving: AbortSignal,
  ) {
    const controller = new AbortController();
    leaving.addEventListener("abort", () => controller.abort());
    this.signal = controller.signal;
    this.stop = button("button", "Stop", () => controller.abort());
    this.#step.setAttribute("role", "status");
    this.#bar.setAttribute("aria-label", "Progress");
    this.element = box("div", "import-progress", box("p", "line", this.#step, this.#count), this.#bar, this.stop);
  }

  progress(step: string, done: number, total: number): void {
    if (this.#step.textContent !== step) this.#step.textContent = step;
    this.#count.textContent = total > 0 ? `${Math.floor(done).toLocaleString("en")} of ${total.toLocaleString("en")}` : "";
    if (total > 0) this.#bar.value = done / total;
    else this.#bar.removeAttribute("value");
  }

  waiting(seconds: number): void {
    this.#step.textContent = `Waiting ${counted(seconds, "second")}, as the server asks`;
  }
}
