/** Matches single keys and two-key sequences. */

/** The longest gap between the keys of a sequence. */
const TIMEOUT_MS = 1_500;

export class KeySequence {
  readonly #handlers: ReadonlyMap<string, () => unknown>;
  #previousKey = "";
  #pressedAt = 0;

  /** Takes handlers keyed in the registry's notation. */
  constructor(handlers: ReadonlyMap<string, () => unknown>) {
    this.#handlers = handlers;
  }

  /** Handles a key pressed at a time in ms. Returns whether it matched or may start a sequence. */
  press(key: string, at: number): boolean {
    const typed = this.#previousKey !== "" && at - this.#pressedAt <= TIMEOUT_MS ? `${this.#previousKey} ${key}` : key;
    this.#previousKey = "";
    const handler = this.#handlers.get(typed);
    if (handler) {
      handler();
      return true;
    }
    const begins = [...this.#handlers.keys()].some((keys) => keys.startsWith(`${key} `));
    if (begins) [this.#previousKey, this.#pressedAt] = [key, at];
    return begins;
  }
}
