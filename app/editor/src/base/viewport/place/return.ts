/** Carries the reading position over a reload, Back and Forward, where the browser's own would point into estimated heights. */
import type { Position } from "../../contract/contract.ts";
import { takeReviewPosition } from "./resume.ts";

/** A fragment names no other text. */
const currentKey = (): string => `position ${location.pathname}${location.search}`;

/** The key of the text on the page. */
let shown: string | null = null;
/** The key of the address that the user has returned to, until its text is there. */
let awaited: string | null = null;
/** Whether a position was restored, until the user's next gesture. */
let isRestored = false;

export function trackReturns(): void {
  const [load] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (load?.type === "reload" || load?.type === "back_forward") awaited = currentKey();
  addEventListener("popstate", () => {
    isRestored = false;
    awaited = currentKey() === shown ? null : currentKey();
  });
  const giveUp = (event: Event): void => {
    if (!isPartOfReturn(event)) [awaited, isRestored] = [null, false];
  };
  for (const type of ["wheel", "touchmove", "click", "keydown"]) addEventListener(type, giveUp, { capture: true, passive: true });
}

/** A trackpad's swipe for Back goes on as a sideways wheel, and the keys for Back and Reload may be pressed again. */
function isPartOfReturn(event: Event): boolean {
  if (event instanceof WheelEvent) return Math.abs(event.deltaX) >= Math.abs(event.deltaY);
  return event instanceof KeyboardEvent && (event.altKey || event.ctrlKey || event.metaKey || event.key === "F5");
}

/** Whether the user has just come back to a position, which then wins over the target of a link. */
export function isReturning(): boolean {
  return isRestored || awaitedPosition() !== null;
}

/** Stores the position at this address, for this browser tab. */
export function storePosition(position: Position | null): void {
  // After Back, the address changes before the text does.
  if (awaited === currentKey()) return;
  shown = currentKey();
  try {
    if (position) sessionStorage.setItem(shown, JSON.stringify(position));
    else sessionStorage.removeItem(shown);
  } catch {
    // Without storage, the browser's own position stays.
  }
}

export function leaveText(): void {
  shown = null;
}

/** Returns the stored position if the user has returned to this address, and has not moved since. */
export function awaitedPosition(): Position | null {
  try {
    return awaited === currentKey() ? (JSON.parse(sessionStorage.getItem(awaited) ?? "null") as Position | null) : null;
  } catch {
    return null;
  }
}

/** Returns that position once, or else where the user left an unfinished review of the text in `root`. */
export function takePosition(root: HTMLElement): Position | null {
  const resumed = takeReviewPosition(root);
  const position = awaitedPosition() ?? resumed;
  isRestored = position !== null;
  awaited = null;
  return position;
}
