/** Renders a formula on the rendered page. */
import { drawMaths } from "../../embeds/formulas/maths-element.ts";
import { TEX } from "../text/runs.ts";

/** Renders a server-generated `.maths` element and then calls `drawn`, possibly synchronously. */
export function drawFormula(element: HTMLElement, drawn: () => void): void {
  // A drawn formula would lose the labels of its hidden characters.
  if (element.querySelector(".invisible")) return;
  // Renders into the existing text run, which preserves its source mapping and any change marks.
  let run = element;
  while (run.dataset[TEX] === undefined && run.firstElementChild instanceof HTMLElement) run = run.firstElementChild;
  const source = (run.dataset[TEX] ??= run.textContent ?? "");
  drawMaths(run, source, element.matches(".display"), () => {
    element.classList.add("drawn");
    drawn();
  });
}
