/** When a diagram is drawn: once it nears the window, and again when the colour scheme or the network changes. */
import { watchScheme } from "../../base/dom/color-scheme.ts";

/** How far outside the viewport drawing starts. */
const PRELOAD_MARGIN = "400px";

/** `again` draws only if the element has been near. */
export function whenNear(element: Element, draw: () => unknown): { again: () => void; stop: () => void } {
  let wasNear = false;
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      wasNear = true;
      draw();
    },
    { rootMargin: PRELOAD_MARGIN },
  );
  observer.observe(element);
  const again = (): void => void (wasNear && draw());
  const unwatch = watchScheme(again);
  addEventListener("online", again);
  const stop = (): void => {
    observer.disconnect();
    unwatch();
    removeEventListener("online", again);
  };
  return { again, stop };
}
