/** Scrolls while something is dragged near an edge. */
import { releaseHold } from "./place/pin.ts";
import { readingBand } from "./screen.ts";

/** How near an edge scrolling begins, in px. */
const ZONE = 40;
/** In px per ms, for each px that the pointer is into that zone or beyond it. */
const SPEED = 0.02;

function distance(at: number, start: number, end: number, ms: number): number {
  return Math.round((Math.min(0, at - start - ZONE) + Math.max(0, at - end + ZONE)) * SPEED * ms);
}

/** Scrolls a wide table for `ms` with the pointer at `x`. */
export function scrollAtSides(box: Element, x: number, ms: number): void {
  const { left, right } = box.getBoundingClientRect();
  box.scrollBy({ left: distance(x, left, right, ms), behavior: "instant" });
}

/** Scrolls the page for `ms` with the pointer at `y`, until the element's end is in the window. */
export function scrollAtEnds(element: Element, y: number, ms: number): void {
  const [band, box] = [readingBand(), element.getBoundingClientRect()];
  const [least, most] = [Math.min(0, box.top - band.top - ZONE), Math.max(0, box.bottom - band.bottom + ZONE)];
  const top = Math.max(least, Math.min(most, distance(y, band.top, band.bottom, ms)));
  if (top === 0) return;
  releaseHold();
  scrollBy({ top, behavior: "instant" });
}
