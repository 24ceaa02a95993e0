/** Toasts and screen reader announcements, matching the Rust toast component. */
import { createEl, setAttrs } from "./dom.ts";

/** Long enough to read two short sentences. */
const DURATION_MS = 6_000;
/** A live region is only announced if it exists before its text does. */
const REGION_DELAY_MS = 100;

let region: HTMLElement | null = null;

/** Shows a toast. An "aside" is only announced to screen readers. */
export function announce(text: string, kind: "toast" | "aside" = "toast"): void {
  const sentence = createEl("div", kind, text);
  showToast(sentence);
  setTimeout(() => sentence.remove(), REGION_DELAY_MS + DURATION_MS);
}

/** Shows an element among the toasts until it is removed. */
export function showToast(element: HTMLElement): void {
  const place = (region ??= document.body.appendChild(createRegion()));
  setTimeout(() => place.append(element), REGION_DELAY_MS);
}

function createRegion(): HTMLElement {
  const place = createEl("div", "toasts");
  setAttrs(place, { role: "status", "aria-live": "polite", "aria-atomic": "false" });
  return place;
}
