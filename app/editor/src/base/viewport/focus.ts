/** The ways to move the focus. A browser would scroll to whatever takes the focus, so each way says whether the page may move. */
import { reveal, revealInList } from "./scroll.ts";

type Focusable = HTMLElement | SVGElement;

/** Long enough for a lazily loaded card to appear. */
const FOCUS_FRAMES = 30;

let waitingFrame = 0;

/** Moves the focus and leaves the page where it is. A list scrolls to a control, and to a field with its form's buttons. */
export function focusInPlace(element: Focusable | null | undefined): void {
  cancelAnimationFrame(waitingFrame);
  element?.focus({ preventScroll: true });
  if (element !== document.activeElement || !element || element.tabIndex < 0) return;
  revealInList(element.closest(".thread-form") ?? element);
  revealInList(element);
}

/** Focuses the element with an id in place, as soon as the element exists. Any later move of the focus ends the wait. */
export function focusById(id: string, framesLeft = FOCUS_FRAMES): void {
  const element = document.getElementById(id);
  focusInPlace(element);
  if (element !== document.activeElement && framesLeft > 0) waitingFrame = requestAnimationFrame(() => focusById(id, framesLeft - 1));
}

/** Moves the focus to where the user goes next. The page follows as far as needed. */
export function focusAndReveal(element: Focusable | null | undefined): void {
  focusInPlace(element);
  if (element) reveal(element, "nearest");
}

/** Shows the target of a link or a search. Reading and keyboard navigation continue from there. */
export function goTo(element: HTMLElement, block: ScrollLogicalPosition): void {
  if (element.tabIndex < 0) element.tabIndex = -1;
  focusInPlace(element);
  reveal(element, block);
}
