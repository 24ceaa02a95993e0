/** Keeps the reading position when the window changes its width, where browsers suspend their own scroll anchoring. */
import type { Position } from "../../contract/contract.ts";
import { isHolding } from "./pin.ts";

/** Calls `measure` whenever the text comes to rest, because lines have already wrapped anew when `resize` fires. Returns a function that stops. */
export function keepOnResize(root: Element, measure: () => Position | null, restore: (position: Position) => void): () => void {
  const abort = new AbortController();
  const options = { passive: true, signal: abort.signal };
  let position: Position | null = null;
  let width: number | undefined;
  let notedY = scrollY;
  let frame = 0;

  const note = (): void => {
    notedY = scrollY;
    width = innerWidth;
    position = measure();
  };
  const noteAtPause = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => (frame = requestAnimationFrame(note)));
  };
  const onResize = (): void => {
    // A phone's keyboard and address bar change only the height.
    const hasRewrapped = innerWidth !== width;
    if (hasRewrapped && position && position.y < innerHeight && !isHolding()) restore(position);
    noteAtPause();
  };

  addEventListener("scroll", noteAtPause, options);
  addEventListener("resize", onResize, options);
  // The next page can arrive before scrolling pauses, and Back would then return to an older position.
  addEventListener("pagehide", () => scrollY !== notedY && note(), options);
  // A diagram that is drawn late moves the passages below without any scrolling.
  const resized = new ResizeObserver(noteAtPause);
  resized.observe(root);
  noteAtPause();
  return () => {
    abort.abort();
    resized.disconnect();
    cancelAnimationFrame(frame);
  };
}
