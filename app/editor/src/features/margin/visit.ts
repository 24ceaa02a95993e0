/** Scrolls the text to a thread's passage, and a list to that thread's card. */
import type { ReaderHandle, Visit } from "../../base/contract/contract.ts";
import { revealCard } from "../../base/viewport/cards.ts";
import { isReturning } from "../../base/viewport/place/return.ts";
import { revealNearest } from "../../base/viewport/scroll.ts";

/** As in `style/components/rail.css`. */
const DRAWER = "(width < 1100px)";

/** Room for the margin's head, which stays over the cards, in px. */
const RAIL_HEAD = 56;

/** A return, a link to a passage and a user who has scrolled already each have a place of their own. */
export function mayVisit(why: Visit): boolean {
  if (why === "opening") return location.hash === "" && !isReturning() && scrollY < 1;
  return why !== "link" || !isReturning();
}

/** Call once the card has opened. In a list the passage comes level with the card. */
export function showPassage(text: ReaderHandle, thread: string, why: Visit): void {
  // In the margin, a point without a passage stands above the text's first line.
  const card = document.querySelector(`.rail.margin #thread-${thread}`);
  if (card && !card.closest(".margin-cards") && why !== "opening" && !matchMedia(DRAWER).matches) {
    revealNearest(card, RAIL_HEAD);
    return;
  }
  // A drawer may be about to cover the passage.
  if ((why === "list" || why === "opening") && !matchMedia(DRAWER).matches) {
    const before = scrollY;
    text.scrollToThread(thread, -1);
    if (scrollY === before) return;
  }
  text.scrollToThread(thread, document.querySelector(".rail.list") ? revealCard(`thread-${thread}`, -1) : -1);
}
