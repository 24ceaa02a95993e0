/** One version of a diagram with its parts: drawn by Mermaid, or an architecture that the server has drawn. */
import { fitDrawing } from "../../../embeds/diagrams/fit.ts";
import { diagramElement } from "../../../embeds/diagrams/diagram-element.ts";
import type { Drawing } from "../../../embeds/diagrams/mermaid.ts";
import { measure } from "../../../embeds/diagrams/shapes.ts";
import { whenNear } from "../../../embeds/diagrams/when-near.ts";
import { isDark } from "../../../base/dom/color-scheme.ts";
import { frameDiagram } from "../../pictures/enlarge.ts";
import { partsOf } from "../../text/parts.ts";
import { matchParts } from "./match.ts";
import { type DiagramActions, Pointing } from "./pointing.ts";

export interface ShownDiagram {
  /** What stands in its place until it is drawn. */
  source: HTMLElement;
  /** Draws it even off screen, unless it is drawn. */
  show(): unknown;
  stop(): void;
}

/** Inserts the diagram before its source, which stays visible only on error. */
export function drawInPlace(pre: HTMLElement, actions: DiagramActions): ShownDiagram {
  let pointing: Pointing | null = null;
  const onDrawn = (_source: string, drawing: Drawing): void => {
    pre.hidden = "svg" in drawing;
    frame.toggleAttribute("data-dark", isDark());
    pointing?.stop();
    if ("svg" in drawing) {
      const parts = matchParts(partsOf(pre), drawing.shapes);
      pointing = parts && new Pointing(diagram.element, parts, drawing, actions);
    }
    actions.changed();
  };
  const diagram = diagramElement(pre.textContent, onDrawn, { source: "" }, pre.hasAttribute("data-parts"));
  const frame = frameDiagram(diagram.element);
  pre.before(frame);
  const stop = (): void => {
    diagram.stop();
    pointing?.stop();
    frame.remove();
    pre.hidden = false;
  };
  return { source: pre, show: () => diagram.element.ariaBusy !== null && diagram.show(), stop };
}

/** The server numbers an architecture's boxes and arrows in the order of its parts. */
export function offerModelParts(host: HTMLElement, actions: DiagramActions): { stop(): void } {
  let pointing: Pointing | undefined;
  // Its smallest labels have the least size already.
  const { width } = host.querySelector("svg")!.viewBox.baseVal;
  fitDrawing(host, { width, leastWidth: width });
  const near = whenNear(host, () => {
    near.stop();
    const [svg, listed] = [host.querySelector("svg")!, partsOf(host)];
    const boxes = listed.filter(({ target }) => target === null).length;
    const find = (selector: string): SVGGeometryElement[] => [...svg.querySelectorAll<SVGGeometryElement>(selector)];
    const parts = listed.map((part, index) => {
      const arrow = `[data-arrow="${index - boxes}"]`;
      return {
        ...part,
        ...measure(svg, find(`[data-box="${index}"] > path, ${arrow} > rect`).slice(0, 1), find(`${arrow} > path[fill=none]`)),
      };
    });
    pointing = new Pointing(
      host,
      parts.filter(({ rect, lines }) => rect || lines.length > 0),
      svg.viewBox.baseVal,
      actions,
    );
    actions.changed();
  });
  return {
    stop(): void {
      near.stop();
      pointing?.stop();
    },
  };
}
