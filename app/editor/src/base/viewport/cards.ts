/** Brings the cards beside the text into the window without moving the text. */
import { isHolding } from "./place/pin.ts";
import { type Band, guideTop, isOnScreen, readingBand, sheetTop } from "./screen.ts";
import { revealInList, scrollList } from "./scroll.ts";

/** How much of the neighbouring cards stays visible, in px. */
const PEEK = 48;
/** The least distance between a card and the rail's edges, in px. */
const GAP = 8;

/** The card that was open when the user scrolled the list, until the next click or key. */
let scrolledFrom: Element | null | undefined;

/** Notes when the user scrolls the list, so that other people's changes do not pull the list back to the open card. */
export function trackListScrolling(): void {
  const note = ({ target }: Event): void => {
    if (target instanceof Element) scrolledFrom = target.closest(".rail-body")?.querySelector(".thread[data-active=true]");
  };
  for (const type of ["wheel", "touchmove"]) addEventListener(type, note, { passive: true });
  for (const type of ["click", "keydown"]) addEventListener(type, () => (scrolledFrom = null), { capture: true });
}

/**
 * Scrolls the rail so that a card is wholly visible, with its top near `y`, or no further than needed if `y` is negative. Returns the height at
 * which its passage should stand, or -1 if the card is not shown.
 */
export function revealCard(id: string, y: number): number {
  const card = document.getElementById(id);
  if (!card?.checkVisibility({ visibilityProperty: true })) return -1;
  const list = card.closest(".rail-body");
  if (list && card !== scrolledFrom) {
    scrolledFrom = null;
    const [{ top, height }, shown] = [card.getBoundingClientRect(), list.getBoundingClientRect()];
    const [first, last] = [Math.max(shown.top, 0), Math.min(shown.bottom, innerHeight) - height];
    const margin = Math.max(0, Math.min(y < 0 ? PEEK : GAP, (last - first) / 2));
    scrollList(list, top - Math.max(first + margin, Math.min(y < 0 ? top : y, last - margin)));
  }
  const { top, bottom } = readingBand();
  if (sheetTop() !== null) return Math.round(top + Math.max(0, bottom - top) / 5);
  return isOnScreen(topOf(card)) ? topOf(card) : -1;
}

/** The card that was last fitted into the window, its height then, and how far that moved the card. */
let fitted: { card: HTMLElement; height: number; shift: number } | null = null;

/**
 * Returns how many px a card must move from `top`, the height of its passage, to be wholly in the window. A card keeps its shift until it
 * changes its height, so that it scrolls with the text. Null forgets the last card.
 */
export function fitCard(card: HTMLElement | null | undefined, top: number): number {
  const before = fitted?.card === card && !isHolding() ? fitted : null;
  fitted = card ? { card, height: card.offsetHeight, shift: before?.shift ?? 0 } : null;
  if (!card || !fitted) return 0;
  const [room, at, { height }] = [roomFor(card), top + fitted.shift, fitted];
  const hasFocus = card.contains(document.activeElement);
  const isSeen = at < room.bottom && at + height > room.top;
  const isTypedIn = hasFocus && document.activeElement?.matches("textarea") === true;
  const mustFit = before ? isSeen && (before.height !== height || isTypedIn) : isSeen || card.matches("#new-thread");
  if (!mustFit) return fitted.shift;
  // Of a card that is taller than the window, the end has the field and its buttons.
  const [first, last] = [room.top, room.bottom - height];
  fitted.shift = Math.round((last < first && isTypedIn ? last : Math.max(first, Math.min(at, last))) - top);
  card.toggleAttribute("data-apart", !isOnScreen(top) && Math.abs(fitted.shift) > height);
  return fitted.shift;
}

/** Returns the lowest top at which a card is wholly in the window. */
export function lowestTopOf(card: HTMLElement): number {
  return Math.round(roomFor(card).bottom - card.offsetHeight);
}

/** The margin's head and foot stay in the window, over the cards. */
function roomFor(card: Element): Band {
  const { top, bottom: bandBottom } = readingBand();
  const bottom = Math.min(bandBottom, guideTop(card.getBoundingClientRect().right));
  const [head, foot] = [".rail-head", ".rail-foot"].map((part) => card.closest(".rail")?.querySelector(part)?.getBoundingClientRect());
  return { top: Math.max(top, head?.bottom ?? 0) + GAP, bottom: (foot?.height ? Math.min(bottom, foot.top) : bottom) - GAP };
}

/** Keeps the buttons of a growing field in view: in the rail's list, and in the card beside an accepted text. */
export function keepFormsInView(): void {
  const resized = new ResizeObserver(([entry]) => entry && fitDebate(entry.target as HTMLElement));
  addEventListener("focusin", ({ target }) => {
    const debate = target instanceof Element ? target.closest<HTMLElement>(".debate") : null;
    if (!debate) return;
    resized.disconnect();
    resized.observe(debate);
  });
  addEventListener("input", ({ target }) => {
    const form = target instanceof Element ? target.closest(".thread-form") : null;
    if (form) revealInList(form, GAP);
  });
}

function fitDebate(card: HTMLElement): void {
  card.style.translate = "";
  if (getComputedStyle(card).position === "absolute") card.style.translate = `0 ${fitCard(card, topOf(card))}px`;
}

/** Returns an element's distance from the viewport's top, in whole px. */
export function topOf(element: Element): number {
  return Math.round(element.getBoundingClientRect().top);
}
