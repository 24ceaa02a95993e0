/** Takes a keyboard or a screen reader from a passage to its card, and back. */
import type { Emit } from "../../base/contract/contract.ts";
import { focusById } from "../../base/viewport/focus.ts";

let visit: AbortController | null = null;

/** Opens and focuses a thread's card. Escape on the card calls `leave`, unless a form or a menu needs that key. */
export function visitCard(thread: string, emit: Emit, leave: () => void): void {
  const id = `thread-${thread}`;
  emit({ type: "thread", thread });
  focusById(id);
  leaveOnEscape(`[id="${id}"]`, leave);
}

/** Makes the next Escape on a card that matches call `leave`. */
export function leaveOnEscape(card: string, leave: () => void): void {
  visit?.abort();
  const current = new AbortController();
  visit = current;
  const onKey = ({ key, target }: KeyboardEvent): void => {
    if (key !== "Escape" || !(target instanceof Element) || !target.closest(card)) return;
    if (target.closest("textarea, input, dialog") || document.querySelector(":popover-open")) return;
    current.abort();
    // The page handles the same key, and may move the focus when the card closes.
    requestAnimationFrame(leave);
  };
  addEventListener("pointerdown", () => current.abort(), { signal: current.signal });
  addEventListener("keydown", onKey, { capture: true, signal: current.signal });
}
