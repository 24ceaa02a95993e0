/** A diagram element. It renders when it scrolls into view, again when its source, the colour scheme or the network changes, and shows errors in place. */
import { isDark, watchScheme } from "../ui/color-scheme.ts";
import { Debouncer, type LastValid, type LiveDrawing } from "./live-element.ts";
import { draw, type Drawing } from "./mermaid.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import { holdBelow } from "../viewport/place-keeper.ts";

/** How far outside the viewport rendering starts. */
const PRELOAD_MARGIN = "400px";

/** Creates a diagram. `show` renders it even off screen, and `drawn` is called with the source whenever its size may have changed. */
export function diagramElement(source: string, drawn: (source: string) => void, last: LastValid = { source: "" }): LiveDrawing & { show: () => Promise<void> } {
  adoptStyles("diagram", STYLE);
  const element = document.createElement("div");
  element.className = "diagram";
  element.setAttribute("aria-busy", "true");
  let isSeen = false;
  let requested = 0;
  let shown = 0;
  const show = async () => {
    const request = ++requested;
    const now = source;
    const dark = isDark();
    const drawing = await draw(now, dark);
    if ("svg" in drawing) last.source = now;
    const good = "svg" in drawing || last.source === "" ? drawing : await draw(last.source, dark);
    const parts = "svg" in good ? [await loadImage(good, now)] : [];
    // A newer render has finished, or the element was stopped.
    if (request < shown) return;
    shown = request;
    holdBelow(element);
    element.removeAttribute("aria-busy");
    element.replaceChildren(...parts, ...("error" in drawing ? [errorElement(drawing.error)] : []));
    drawn(now);
  };
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      isSeen = true;
      void show();
    },
    { rootMargin: PRELOAD_MARGIN },
  );
  observer.observe(element);
  const rerender = () => isSeen && void show();
  const debouncer = new Debouncer(rerender);
  const unwatch = watchScheme(rerender);
  addEventListener("online", rerender);
  const redraw = (next: string) => {
    source = next;
    debouncer.schedule();
  };
  const stop = () => {
    shown = Infinity;
    debouncer.stop();
    observer.disconnect();
    unwatch();
    removeEventListener("online", rerender);
  };
  return { element, show, redraw, stop };
}

/** Waits for the image to load, so that the previous one stays until then. */
async function loadImage(drawing: Extract<Drawing, { svg: string }>, source: string): Promise<HTMLImageElement> {
  const image = document.createElement("img");
  image.alt = drawing.title === "" ? `Diagram: ${firstLine(source)}` : drawing.title;
  image.width = drawing.width;
  image.height = drawing.height;
  image.decoding = "sync";
  const loaded = new Promise<unknown>((done) => (image.onload = image.onerror = done));
  // As an image, an SVG cannot run scripts, load resources or style the page.
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(drawing.svg)}`;
  await loaded;
  return image;
}

function errorElement(error: string): HTMLElement {
  const line = document.createElement("p");
  line.className = "diagram-error";
  line.setAttribute("role", "status");
  line.textContent = error;
  return line;
}

function firstLine(source: string): string {
  const line = source.split("\n").find((text) => text.trim() !== "" && !text.trim().startsWith("%%"));
  return line?.trim() ?? "empty";
}

const STYLE = `
.diagram { min-block-size: 3rem; overflow-x: auto; text-align: center }
.diagram img { max-inline-size: 100%; block-size: auto; display: inline-block }
.diagram-error { margin: .5rem 0 0; text-align: start; white-space: pre-wrap; font: .8125rem/1.5 var(--font-mono, monospace); color: var(--danger, light-dark(oklch(.5 .19 25), oklch(.78 .13 25))) }
`;
