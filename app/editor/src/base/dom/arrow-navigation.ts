/** Arrow-key navigation within a group of buttons or links that has a single tab stop. */
import { focusAndReveal } from "../viewport/focus.ts";

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Moves focus with the arrow keys, and back to the text with Escape. */
export function handleArrowKeys(leave: () => void, element: HTMLElement, event: KeyboardEvent): void {
  if (event.key === "Escape") {
    leave();
  } else if (event.key in STEPS) {
    const buttons = [...element.querySelectorAll<HTMLElement | SVGElement>("button, a")].filter((button) => button.checkVisibility());
    const at = buttons.findIndex((button) => button === document.activeElement) + STEPS[event.key]!;
    focusAndReveal(buttons[(at + buttons.length) % buttons.length]);
  } else {
    return;
  }
  event.preventDefault();
  event.stopPropagation();
}
