/** An editable display formula. Loaded with KaTeX when a text has one. */
import { Debouncer, type CreateDrawing } from "../diagrams/live-element.ts";
import { draw } from "./maths.ts";

/** If the source is invalid, shows the last valid formula with the error. */
export const formulaElement: CreateDrawing = (source, drawn, last) => {
  const element = document.createElement("div");
  const show = () => {
    const next = document.createElement("div");
    draw(next, source, true);
    const reason = next.querySelector(".maths-reason");
    if (!reason) {
      last.source = source;
    } else if (last.source !== "") {
      draw(next, last.source, true);
      next.append(reason);
    }
    element.replaceChildren(...next.childNodes);
    drawn(source);
  };
  show();
  const debouncer = new Debouncer(show);
  const redraw = (next: string) => {
    source = next;
    debouncer.schedule();
  };
  return { element, redraw, stop: () => debouncer.stop() };
};
