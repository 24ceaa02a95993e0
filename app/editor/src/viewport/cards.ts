/** Brings the cards beside the text into the window without moving the text. */
import { isOnScreen, readingBand, sheetTop } from "./screen.ts";
import { scrollList } from "./scroll.ts";

/** How much of the neighbouring cards stays visible, in px. */
const PEEK = 48;
/** The least distance between a card and the rail's edges, in px. */
const GAP = 8;

/**
 * Scrolls the rail so that a card is wholly visible, with its top near `y`, or no further than needed if `y` is negative. Returns the height at
 * which its passage should stand, or -1 if the card is not shown.
 */
export function revealCard(id: string, y: number): number {
  const card = document.getElementById(id);
  if (!card?.checkVisibility({ visibilityProperty: true })) return -1;
  const list = card.closest(".rail-body");
  if (list) {
    const [{ top, height }, shown] = [card.getBoundingClientRect(), list.getBoundingClientRect()];
    const [first, last] = [Math.max(shown.top, 0), Math.min(shown.bottom, innerHeight) - height];
    const margin = Math.max(0, Math.min(y < 0 ? PEEK : GAP, (last - first) / 2));
    scrollList(list, top - Math.max(first + margin, Math.min(y < 0 ? top : y, last - margin)));
  }
  const { top, bottom } = readingBand();
  if (sheetTop() !== null) return Math.round(top + Math.max(0, bottom - top) / 5);
  return isOnScreen(topOf(card)) ? topOf(card) : -1;
}

/** Returns an element's distance from the viewport's top, in whole px. */
export function topOf(element: Element): number {
  return Math.round(element.getBoundingClientRect().top);
}
