/** Renders maths, showing its source until KaTeX has loaded. */
import { whenLoaded } from "../../base/net/chunks.ts";

type Draw = (element: HTMLElement, source: string, display: boolean) => void;

let draw: Draw | null = null;
/** Shared, so that an element's older source is never drawn after its newer one. */
let loading: Promise<{ draw: Draw }> | null = null;

/** Renders into an element and then calls `drawn`, possibly synchronously. Until KaTeX has loaded, the element is unchanged. */
export function drawMaths(element: HTMLElement, source: string, display: boolean, drawn: () => void): void {
  if (draw) {
    draw(element, source, display);
    drawn();
    return;
  }
  loading ??= whenLoaded(() => import("./maths.ts"));
  void loading.then((code) => {
    draw = code.draw;
    drawMaths(element, source, display, drawn);
  });
}
