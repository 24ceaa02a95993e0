/** Where a form stands, given the box that the form belongs to. All lengths are in px. */
import type { Rect } from "@codemirror/view";

interface Size {
  width: number;
  height: number;
}

/** The distance to the box and to the window's edges. */
const GAP = 8;

/** Returns the form's corner: below the box, or above if only that has room, and always inside the window. */
export function placeAt(box: Rect, form: Size, screen: Size): { left: number; top: number } {
  const [below, above] = [box.bottom + GAP, box.top - GAP - form.height];
  const top = below + form.height + GAP > screen.height && above >= GAP ? above : below;
  const clamp = (start: number, room: number): number => Math.max(GAP, Math.min(start, room - GAP));
  return { left: clamp(box.left, screen.width - form.width), top: clamp(top, screen.height - form.height) };
}

/** Keeps a form at its box until `signal` aborts. The form stays where it is while the box is not drawn. */
export function followBox(form: HTMLElement, findBox: () => Rect | null, signal: AbortSignal): void {
  let box: Rect = { left: 0, right: 0, top: 0, bottom: 0 };
  const place = (): void => {
    box = findBox() ?? box;
    const { left, top } = placeAt(box, form.getBoundingClientRect(), { width: document.documentElement.clientWidth, height: innerHeight });
    form.style.inset = `${top}px auto auto ${left}px`;
  };
  place();
  for (const type of ["scroll", "resize"]) addEventListener(type, place, { signal, capture: true, passive: true });
  const sizes = new ResizeObserver(place);
  sizes.observe(form);
  signal.addEventListener("abort", () => sizes.disconnect());
}
