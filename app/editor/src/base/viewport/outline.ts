/** Keeps the outline's current entry in view. */
import { revealInList } from "./scroll.ts";

/** How much of a scrolling outline stays visible around the current entry, in px. */
const MARGIN = 40;

/** Follows the entry that the page marks. Returns a cleanup function. */
export function followOutline(): () => void {
  const marked = new MutationObserver(scrollOutline);
  marked.observe(document.body, { subtree: true, attributeFilter: ["aria-current"] });
  return () => marked.disconnect();
}

function scrollOutline(): void {
  const entry = document.querySelector(":is(#outline, .outline) .outline-list [aria-current]");
  if (entry) revealInList(entry, MARGIN);
}
