/** Shows words within a block, which may be taller or wider than the window. */
import { focusInPlace } from "./focus.ts";
import { hold } from "./place/pin.ts";
import { readingBand } from "./screen.ts";
import { revealSideways } from "./scroll.ts";

/** The words stand this far down the window, which leaves room for the heading above them and the rest of the passage below. */
const SHARE_ABOVE = 0.4;

/** Focuses a block, and keeps its words in view while pictures and diagrams load. `words` is asked anew, because nodes get replaced. */
export function goToWords(block: HTMLElement, words: () => Range | null): void {
  if (block.tabIndex < 0) block.tabIndex = -1;
  focusInPlace(block);
  const measure = (): number | null => {
    const box = words()?.getClientRects()[0] ?? (block.checkVisibility() ? block.getBoundingClientRect() : null);
    return box?.top ?? null;
  };
  const { top, bottom } = readingBand();
  hold({ root: block, measure, y: Math.round(top + (bottom - top) * SHARE_ABOVE), mayGrow: false });
  const range = words();
  for (let row = range?.startContainer.parentElement; range && row?.closest(".prose"); row = row.parentElement) {
    if (row.scrollWidth > row.clientWidth) revealSideways(range, row);
  }
}
