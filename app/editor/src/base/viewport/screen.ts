/** The part of the window in which the text can be seen. */

/** What sticks to the top of the window, from the top down. Browsers find single classes much faster than a list of selectors. */
const BARS = [".sample-strip", ".frame > .bar", ".review-bar", ".desk-bar", ".diff-head"];
/** Narrower windows show the rail as a bottom sheet. In px. */
const SHEET_WIDTH = 720;

/** Distances from the viewport's top, in px. */
export interface Band {
  top: number;
  bottom: number;
}

/** Returns the band between the bar and the sheet, or the window's edges where there are none. */
export function readingBand(): Band {
  let top = 0;
  for (const bar of BARS.flatMap((selector) => [...document.querySelectorAll(selector)])) {
    const box = bar.getBoundingClientRect();
    // A bar that has not reached the top yet covers nothing.
    if (box.top <= top + 1) top = Math.max(top, box.bottom);
  }
  return { top, bottom: sheetTop() ?? guideTop(0) };
}

/** Returns the top of the sample's guide if it stands at the bottom and reaches as far left as `x`, or else the window's bottom. */
export function guideTop(x: number): number {
  const box = document.querySelector(".guide")?.getBoundingClientRect();
  return box?.height && box.left <= x && innerHeight - box.bottom < box.top ? box.top : innerHeight;
}

/** Returns the top of the rail if it is shown as a bottom sheet. */
export function sheetTop(): number | null {
  const rail = innerWidth < SHEET_WIDTH ? document.getElementById("threads") : null;
  if (!rail?.checkVisibility({ visibilityProperty: true }) || getComputedStyle(rail).position !== "fixed") return null;
  return Math.min(innerHeight, rail.getBoundingClientRect().top);
}

/** Whether a line that begins at `y` can be seen. */
export function isOnScreen(y: number | null): y is number {
  const { top, bottom } = readingBand();
  return y !== null && y >= top && y < bottom;
}
