/** Gives a drawing the room that its labels need, and says under the drawing what it leaves out. */
import { createEl, createIcon, setAttrs } from "../../base/dom/dom.ts";
import type { Drawn } from "./mermaid.ts";

/** A narrower `host` scrolls sideways (`diagram.css`), and a frame around it may use the room beside the text. */
export function fitDrawing(host: HTMLElement, { width, leastWidth }: Pick<Drawn, "width" | "leastWidth">): void {
  host.style.setProperty("--least-width", `${leastWidth}px`);
  // The keyboard must be able to scroll the drawing.
  setAttrs(host, { tabindex: "0", role: "group", "aria-label": host.ariaLabel ?? "Drawing" });
  const frame = host.closest<HTMLElement>(".diagram-frame");
  frame?.style.setProperty("--wanted-width", `${Math.max(width, leastWidth)}px`);
}

/** Returns nothing if all is drawn. */
export function missingNotice(missing: readonly string[]): HTMLElement[] {
  if (missing.length === 0) return [];
  const [notice, words] = [
    createEl("div", "diagram-missing"),
    createEl("div", "", "The source also says what the drawing does not show whole:"),
  ];
  words.appendChild(createEl("ul")).append(...missing.map((label) => createEl("li", "", label)));
  notice.role = "note";
  notice.append(createIcon("triangle-alert"), words);
  return [notice];
}
