/** A diagram element. It renders when it scrolls into view, again when its source, the colour scheme or the network changes, and shows errors in place. */
import { isDark } from "../../base/dom/color-scheme.ts";
import { fitDrawing, missingNotice } from "./fit.ts";
import { Debouncer, type LastValid, type LiveDrawing } from "./live-element.ts";
import { draw, type Drawing, type Drawn, type Failure } from "./mermaid.ts";
import { whenNear } from "./when-near.ts";
import { createEl, createIcon } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { holdBelow } from "../../base/viewport/place/place-keeper.ts";

/** Creates a diagram. `show` renders it even off screen, and `drawn` is called with the source whenever its size may have changed. */
export function diagramElement(
  source: string,
  drawn: (source: string, drawing: Drawing) => void,
  last: LastValid = { source: "" },
  hasParts = false,
): LiveDrawing & { show: () => Promise<void> } {
  adoptStyles("diagram", STYLE);
  const element = document.createElement("div");
  element.className = "diagram";
  element.setAttribute("aria-busy", "true");
  let requested = 0;
  let shown = 0;
  let notice: HTMLElement | undefined;
  const show = async () => {
    const request = ++requested;
    const now = source;
    const dark = isDark();
    const drawing = await draw(now, dark, hasParts ? {} : undefined);
    if ("svg" in drawing) last.source = now;
    const good = "svg" in drawing || last.source === "" ? drawing : await draw(last.source, dark);
    const parts = "svg" in good ? [await loadImage(good, now)] : [];
    // A newer render has finished, or the element was stopped.
    if (request < shown) return;
    shown = request;
    holdBelow(element);
    element.removeAttribute("aria-busy");
    element.replaceChildren(...("error" in drawing ? [errorElement(drawing, now, parts.length > 0)] : []), ...parts);
    if ("svg" in good) fitDrawing(element, good);
    notice?.remove();
    [notice] = missingNotice("svg" in drawing ? drawing.missing : []);
    if (notice) element.after(notice);
    drawn(now, drawing);
  };
  const near = whenNear(element, show);
  const debouncer = new Debouncer(near.again);
  const redraw = (next: string) => {
    source = next;
    debouncer.schedule();
  };
  const stop = () => {
    shown = Infinity;
    notice?.remove();
    debouncer.stop();
    near.stop();
  };
  return { element, show, redraw, stop };
}

/** Waits for the image to load, so that the previous one stays until then. */
export async function loadImage(drawing: Drawn, source: string): Promise<HTMLImageElement> {
  adoptStyles("diagram", STYLE);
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

function errorElement({ error, line }: Failure, source: string, hasDrawing: boolean): HTMLElement {
  const [row, text] = [createEl("p", "diagram-error"), line ? source.split("\n")[line - 1] : undefined];
  row.setAttribute("role", "status");
  const words = createEl("span", "", text === undefined ? error : `Line ${line} cannot be drawn: ${text.trim()}`);
  row.append(createIcon("circle-alert"), words, hasDrawing ? createEl("small", "", "The drawing is the last that worked") : "");
  return row;
}

function firstLine(source: string): string {
  const line = source.replace(/^\s*---\n.*?\n---/s, "").split("\n").find((text) => text.trim() !== "" && !text.trim().startsWith("%%"));
  return line?.trim() ?? "empty";
}

const STYLE = `
.diagram { min-block-size: 3rem; text-align: center }
.diagram img { max-inline-size: 100%; block-size: auto; display: inline-block }
.diagram-error { display: flex; align-items: center; gap: .5rem; margin: 0; padding: .25rem .75rem; border-radius: var(--radius-small); text-align: start;
  background: var(--danger-soft); color: var(--danger); font: var(--size-sm)/1.25rem var(--font-ui); overflow-wrap: anywhere }
.diagram-error > span { flex: 1; min-inline-size: 0; overflow: hidden; text-overflow: ellipsis }
.diagram-error > small { color: var(--text); font: inherit }
.diagram-error + img { opacity: .35 }
@media (max-width: 40rem) { .diagram-error > small { display: none } }
`;
