/** Shared types and debouncing for diagrams and formulas that re-render while being edited. */
import type { Drawing } from "./mermaid.ts";

export interface LiveDrawing {
  element: HTMLElement;
  /** Sets a new source, which is rendered when typing pauses. */
  redraw(source: string): void;
  stop(): void;
}

/** The last source that rendered, or "". It stays visible while the current source is invalid. */
export interface LastValid {
  source: string;
}

/** Creates a drawing. `drawn` is called with the source whenever its size may have changed. */
export type CreateDrawing = (source: string, drawn: (source: string, drawing?: Drawing) => void, last: LastValid) => LiveDrawing;

/** Waits for a pause, so that rendering never delays a keystroke. */
const DEBOUNCE_MS = 120;
/** Upper bound on the delay, because several people typing may never pause. */
const MAX_DELAY_MS = 1_000;

export class Debouncer {
  readonly #action: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #deadline = 0;

  constructor(action: () => void) {
    this.#action = action;
  }

  schedule(): void {
    const now = performance.now();
    if (this.#timer === undefined) this.#deadline = now + MAX_DELAY_MS;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#action();
    }, Math.min(DEBOUNCE_MS, this.#deadline - now));
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}
