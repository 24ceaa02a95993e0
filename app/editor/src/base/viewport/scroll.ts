/**
 * The ways to scroll. The page moves only when somebody asks to see something, and a list never moves the page.
 *
 * All scrolling and focusing goes through this folder, except that CodeMirror follows its own caret. `make check` refuses other calls, and
 * `make prove ONLY=walks` tries random gestures. The rules:
 *
 * - Nothing moves unless the user asks, even when somebody else changes the text or the window changes its width.
 * - A card shifts to fit the window, and the text stays where it is.
 * - A link lands with its passage and card visible, also after pictures have loaded.
 * - A reload, Back and Forward return to the same passage. Each tab stores one position for each URL. Back also closes the picture viewer.
 * - An unfinished review opens where its reviewer stopped on that device, unless the link names a place or there is a newer revision.
 * - A dialog starts in its first field, and gives the focus back when it closes.
 * - Single-key shortcuts are off in a field, a menu or a dialog.
 */
import { hold, releaseHold } from "./place/pin.ts";
import { type Band, readingBand } from "./screen.ts";

/** Shows an element that the user has asked for, and keeps the element there while pictures and diagrams load. */
export function reveal(element: Element, block: ScrollLogicalPosition = "start"): void {
  releaseHold();
  element.scrollIntoView({ block, inline: "nearest", behavior: "instant" });
  if (element.checkVisibility()) holdAt(element, element.getBoundingClientRect().top);
}

/** Keeps a link's target at the top. The position comes from the styles, because the page may still be too short to scroll there. */
export function holdAtTop(element: Element): void {
  const room = [getComputedStyle(document.documentElement).scrollPaddingTop, getComputedStyle(element).scrollMarginTop];
  const y = room.reduce((sum, length) => sum + (Number.parseFloat(length) || 0), 0);
  holdAt(element, y);
}

function holdAt(element: Element, y: number): void {
  hold({ root: element, measure: () => (element.checkVisibility() ? element.getBoundingClientRect().top : null), y, mayGrow: false });
}

/** Scrolls the page no further than an element needs, with `margin` px around. The start of an element taller than the window wins. */
export function revealNearest(element: Element, margin = 0): void {
  releaseHold();
  scrollBy({ top: overhang(element.getBoundingClientRect(), readingBand(), margin), behavior: "instant" });
}

/** Shows as much of a stretch of the page as fits, from its top and with a line above that. */
export function revealSpan({ top, bottom }: Band): void {
  const [band, line] = [readingBand(), 32];
  releaseHold();
  scrollBy({ top: Math.min(top - line - band.top, Math.max(0, bottom + line - band.bottom)), behavior: "instant" });
}

/** Scrolls the lists and panels around an element no further than the element needs. */
export function revealInList(element: Element, margin = 0): void {
  for (let list = element.parentElement; list && list !== document.body; list = list.parentElement) {
    const { overflowY, scrollPaddingTop } = getComputedStyle(list);
    if (!/auto|scroll/.test(overflowY)) continue;
    const { top, bottom } = list.getBoundingClientRect();
    scrollList(list, overhang(element.getBoundingClientRect(), { top: top + (Number.parseFloat(scrollPaddingTop) || 0), bottom }, margin));
  }
}

export function scrollList(list: Element, by: number): void {
  list.scrollBy({ top: by, behavior: "instant" });
}

/** Scrolls a wide table or a row of tabs sideways, if that hides a part of an element or of `margin` px around. */
export function revealSideways(element: Element | Range, row: Element, margin = 0): void {
  const [box, shown] = [element.getBoundingClientRect(), row.getBoundingClientRect()];
  if (box.left - margin >= shown.left && box.right + margin <= shown.right) return;
  row.scrollLeft += box.left - shown.left - Math.max(0, shown.width - box.width) / 2;
}

/** Scrolls a row as far sideways as another row is, in proportion to their widths. */
export function alignSideways(row: Element, other: Element): void {
  row.scrollLeft = (other.scrollLeft / Math.max(1, other.scrollWidth - other.clientWidth)) * (row.scrollWidth - row.clientWidth);
}

/** Returns how far to scroll down for a box to be inside a band. */
function overhang(box: DOMRect, { top, bottom }: Band, margin: number): number {
  const coversBand = box.top <= top && box.bottom >= bottom;
  return coversBand ? 0 : Math.min(box.top - margin - top, Math.max(0, box.bottom + margin - bottom));
}
