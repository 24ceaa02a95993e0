/** Renders TeX with KaTeX. Loaded with its styles and fonts when a page first shows maths. */
import katex, { type KatexOptions } from "katex";
import style from "katex/dist/katex.css";

import { adoptStyles } from "../../base/dom/style-sheet.ts";

/** The source is untrusted, so it may not load resources, link or expand without limit. */
const OPTIONS: KatexOptions = { output: "htmlAndMathml", throwOnError: true, trust: false, strict: "ignore", maxSize: 20, maxExpand: 200 };

/** Renders into an element, or shows the source with the error. */
export function draw(element: HTMLElement, source: string, display: boolean): void {
  adoptStyles("maths", style);
  try {
    katex.render(source, element, { ...OPTIONS, displayMode: display });
  } catch (error) {
    element.replaceChildren(errorElement(source, error));
  }
}

function errorElement(source: string, error: unknown): HTMLElement {
  const shown = document.createElement("span");
  shown.className = "maths-error";
  const reason = document.createElement("span");
  reason.className = "maths-reason";
  reason.textContent = error instanceof Error ? error.message.replace(/^KaTeX parse error: /, "") : String(error);
  shown.append(source, " ", reason);
  return shown;
}
