/** Keeps the outline's current entry in view. */

/** How much of a scrolling outline stays visible around the current entry, in px. */
const MARGIN = 40;

/** Follows the entry that the page marks. Returns a cleanup function. */
export function followOutline(): () => void {
  const marked = new MutationObserver(scrollOutline);
  marked.observe(document.body, { subtree: true, attributeFilter: ["aria-current"] });
  return () => marked.disconnect();
}

/** Scrolls only the outline, not the page. */
function scrollOutline(): void {
  const entry = document.querySelector(":is(#outline, .outline) [aria-current]");
  const list = entry?.closest(".outline-list");
  if (!entry || !list) return;
  const [at, shown] = [entry.getBoundingClientRect(), list.getBoundingClientRect()];
  const [above, below] = [at.top - MARGIN - shown.top, at.bottom + MARGIN - shown.bottom];
  if (above < 0) list.scrollTop += above;
  else if (below > 0) list.scrollTop += below;
}
