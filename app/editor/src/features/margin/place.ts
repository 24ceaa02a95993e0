/** Measures the rail's cards and pins, and moves them level with their passages. */
import { fitCard, lowestTopOf, topOf } from "../../base/viewport/cards.ts";
import { type Card, type Pinned, stack } from "./stack.ts";

/** With the gap between cards, this keeps pins of 22 px apart. */
const PIN_HEIGHT = 16;

export interface Passages {
  /** The text's distance from the window's top. */
  origin: number;
  /** By thread, in px from the top of the text. */
  tops: Record<string, number>;
  /** The same for the form of a new thread. */
  draft: number | undefined;
  /** Where each passage was last marked. A failed comment loses its mark when somebody edits the text, and its card must stay in sight. */
  formerTops: Record<string, number>;
  active: string | undefined;
}

type Measured = Card & { element: HTMLElement };

/** What was last written, because writing the same again would have the browser restyle every card. */
const written = new WeakMap<Element, { top: number; wanted: number }>();

export const threadOf = (card: Element): string => card.id.replace("thread-", "");
export const cardOf = (thread: string | undefined): HTMLElement | null => document.getElementById(`thread-${thread}`);

export function placeCards(container: HTMLElement, { origin, tops, draft, formerTops, active }: Passages): void {
  const own = topOf(container);
  const measure = (element: HTMLElement): Measured[] => {
    const former = element.matches(".failed") ? formerTops[threadOf(element)] : undefined;
    const top = element.matches(".composer") ? draft : (tops[threadOf(element)] ?? former);
    // A new or failed comment whose passage was never marked in this text stands at the top.
    if (top === undefined && !element.matches(".composer, .failed")) return [];
    return [{ element, wanted: top === undefined ? 0 : top + origin - own, height: element.offsetHeight }];
  };
  const cards = [...container.querySelectorAll<HTMLElement>(":scope > .thread")].flatMap(measure);
  cards.sort((a, b) => a.wanted - b.wanted || rankOf(a) - rankOf(b));
  // The form is the open card until the user turns to a thread.
  const open = cards.find(({ element }) => threadOf(element) === active) ?? cards.find(({ element }) => element.matches(".composer"));
  if (!open) fitCard(null, 0);
  const pinned = open ? { index: cards.indexOf(open), ...fitIntoWindow(open, own) } : null;
  // While the open card is in the window, the margin must not end any higher in the window, or the browser would scroll the text.
  const held = pinned && pinned.lowest < Infinity ? Math.min(endOf(container), innerHeight - own) : 0;
  container.style.setProperty("--end", `${Math.max(move(cards, pinned), held)}px`);
}

export function placePins(gutter: HTMLElement, { origin, tops, active }: Passages): void {
  const above = origin - topOf(gutter);
  const pins = [...gutter.querySelectorAll<HTMLElement>("[data-pin]")].flatMap((element) => {
    const thread = element.dataset["pin"] ?? "";
    const top = tops[thread];
    element.toggleAttribute("data-active", thread === active);
    if (top !== undefined) return [{ element, wanted: top + above, height: PIN_HEIGHT }];
    element.removeAttribute("data-placed");
    written.delete(element);
    return [];
  });
  // The pins come in the order of the list, which begins with the blocking comments.
  pins.sort((a, b) => a.wanted - b.wanted);
  move(pins, null);
}

/** Returns the height that the cards were last given. */
function endOf(container: HTMLElement): number {
  return Number.parseFloat(container.style.getPropertyValue("--end")) || 0;
}

/** Orders the cards of one line of the text. */
function rankOf({ element }: Measured): number {
  return [".conflict", ".why-card", "article", ".failed", ".composer"].findIndex((kind) => element.matches(kind));
}

/** The open card moves into the window, because the text must not move for a card. */
function fitIntoWindow({ element, wanted, height }: Measured, origin: number): Omit<Pinned, "index"> {
  const top = wanted + fitCard(element, origin + wanted);
  const lowest = lowestTopOf(element) - origin;
  const isInWindow = top <= lowest + height && origin + top + height > 0;
  return { top, lowest: isInWindow ? Math.max(lowest, top) : Infinity };
}

/** Returns where the lowest card ends. */
function move(cards: Measured[], pinned: Pinned | null): number {
  const tops = stack(cards, pinned);
  let end = 0;
  for (const [index, { element, wanted, height }] of cards.entries()) {
    const [top = 0, before] = [tops[index], written.get(element)];
    end = Math.max(end, top + height);
    written.set(element, { top, wanted });
    if (before?.top === top) continue;
    element.style.setProperty("--top", `${top}px`);
    // A card glides to make room for another, but follows its own passage at once.
    element.toggleAttribute("data-glides", before?.wanted === wanted);
    if (!before) element.dataset["placed"] = "true";
  }
  return end;
}
