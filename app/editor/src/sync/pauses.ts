/** Tells when the text has come to rest and the server has it. */
import type { PageEvent } from "../base/contract/contract.ts";

/** Longer than the gaps in fluent typing. */
const PAUSE_MS = 1_000;

export class Pauses {
  readonly #onPause: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isDue = false;
  #isSaved = true;

  constructor(onPause: () => void) {
    this.#onPause = onPause;
  }

  /** Call when the text has first arrived. */
  onReady(): void {
    this.stop();
    this.#onPause();
  }

  onChange(): void {
    this.stop();
    this.#timer = setTimeout(() => {
      this.#isDue = true;
      this.#tell();
    }, PAUSE_MS);
  }

  onStatus({ status, pending }: Extract<PageEvent, { type: "status" }>): void {
    // While saving, the count is not kept up to date.
    this.#isSaved = status !== "saving" && pending === 0;
    this.#tell();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#isDue = false;
  }

  #tell(): void {
    if (!this.#isDue || !this.#isSaved) return;
    this.#isDue = false;
    this.#onPause();
  }
}
