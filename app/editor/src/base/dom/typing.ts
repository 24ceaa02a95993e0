/** Tells whether somebody is typing, so that work which can wait does not delay the keys. */

/** Longer than the gap between two keys of a word. */
const PAUSE_MS = 300;

let lastKeyAt = -Infinity;

export function trackTyping(): void {
  addEventListener("keydown", () => (lastKeyAt = performance.now()), { capture: true });
}

export function isTyping(): boolean {
  return performance.now() - lastKeyAt < PAUSE_MS;
}
