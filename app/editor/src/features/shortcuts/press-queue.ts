/** Runs quick key presses one after another, so that each meets the page as the one before left it. */

/** The page renders what a press changed within a frame. */
const RENDER_MS = 20;
/** How long a field may take to get the focus. Letters typed meanwhile are meant for it. */
const FIELD_MS = 300;
/** How long after a press the next one waits for its button, which may depend on the server's answer. */
const PATIENCE_MS = 2_000;

export interface KeyTarget {
  /** Returns false if there is nothing for the key to act on. */
  act(key: string): boolean;
  isTyping(): boolean;
  opensField(key: string): boolean;
}

export class PressQueue {
  readonly #target: KeyTarget;
  readonly #keys: string[] = [];
  #isWaiting = false;
  #actedAt = -Infinity;

  constructor(target: KeyTarget) {
    this.#target = target;
  }

  /** Acts at once unless earlier presses are still under way. */
  press(key: string): void {
    this.#keys.push(key);
    if (!this.#isWaiting) this.#next();
  }

  readonly #next = (): void => {
    this.#isWaiting = false;
    if (this.#target.isTyping()) this.#keys.length = 0;
    for (let key = this.#keys[0]; key !== undefined && !this.#isWaiting; key = this.#keys[0]) {
      const acted = this.#target.act(key);
      if (acted) this.#actedAt = Date.now();
      this.#isWaiting = Date.now() - this.#actedAt < PATIENCE_MS;
      if (acted || !this.#isWaiting) this.#keys.shift();
      if (this.#isWaiting) setTimeout(this.#next, acted && this.#target.opensField(key) ? FIELD_MS : RENDER_MS);
    }
  };
}
