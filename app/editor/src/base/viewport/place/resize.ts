/** Keeps the reading position when the window changes its width, where browsers suspend their own scroll anchoring. */
import type { Position } from "../../contract/contract.ts";
import { isHolding } from "./pin.ts";

/** Calls `measure` whenever scrolling pauses, because the text has already wrapped anew when `resize` fires. Returns a function that stops. */
export function keepOnResize(measure: () => Position | null, restore: (position: Position) => void): () => void {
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
  noteAtPause();
  return () => {
    abort.abort();
    cancelAnimationFrame(frame);
  };
}
