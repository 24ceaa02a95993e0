/** The marks that lie over a drawing. A part gets an element only once something marks it. */
import { cornersOf, type Point, type Rect, rectAround } from "../../../embeds/diagrams/shapes.ts";
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { type DrawnPart, nearestPart } from "./match.ts";

const SVG = "http://www.w3.org/2000/svg";
/** Around a part, in the drawing's px. */
const PADDING = 4;

export interface Size {
  width: number;
  height: number;
}

export class Overlay {
  readonly element = createEl("div", "diagram-parts");
  /** In the order of the source, in which the arrow keys walk them. */
  readonly parts: DrawnPart[];
  readonly size: Size;
  readonly elements = new Map<DrawnPart, HTMLElement>();
  selected: DrawnPart | undefined;

  constructor(parts: readonly DrawnPart[], size: Size) {
    const isRemoved = ({ sign }: DrawnPart): number => Number(sign === "−");
    this.parts = parts.toSorted((a, b) => isRemoved(a) - isRemoved(b) || a.span[0] - b.span[0] || a.span[1] - b.span[1]);
    this.size = size;
    for (const side of ["width", "height"] as const) this.element.style.setProperty(`--${side}`, String(size[side]));
    for (const part of parts) if (part.sign) this.#addSign(part, part.sign);
  }

  elementOf(part: DrawnPart): HTMLElement {
    const element = this.elements.get(part) ?? this.element.appendChild(this.#draw(part));
    this.elements.set(part, element);
    return element;
  }

  /** Takes a point and a distance in the window's px. */
  nearest(x: number, y: number, within: number): DrawnPart | undefined {
    const { left, top, width } = this.element.getBoundingClientRect();
    const scale = this.size.width / width;
    return nearestPart(this.parts, [(x - left) * scale, (y - top) * scale], within * scale);
  }

  /** Gives an attribute to one part, or to none. */
  mark(attribute: string, part: DrawnPart | undefined): void {
    const wanted = part && this.elementOf(part);
    for (const element of this.elements.values()) element.toggleAttribute(attribute, element === wanted);
  }

  select(part: DrawnPart | undefined): void {
    this.selected = part;
    this.mark("data-selected", part);
  }

  /** Returns the part after or before the selected one. */
  next(by: 1 | -1): DrawnPart {
    return this.parts.at(this.selected ? (this.parts.indexOf(this.selected) + by) % this.parts.length : Math.min(by, 0))!;
  }

  #draw({ rect, lines }: DrawnPart): HTMLElement {
    const [x, y, width, height] = rectAround([...lines.flat(), ...(rect ? cornersOf(rect) : [])]);
    const area: Rect = [x - PADDING, y - PADDING, width + 2 * PADDING, height + 2 * PADDING];
    const element = this.#placed(lines.length > 0 ? "diagram-part" : "diagram-part is-box", [area[0], area[1]]);
    Object.assign(element.style, { width: percent(area[2], this.size.width), height: percent(area[3], this.size.height) });
    // A thread's range is the element's content, so that content has the part's size.
    const content = element.appendChild(createEl("i"));
    for (const line of lines) {
      const svg = content.appendChild(document.createElementNS(SVG, "svg"));
      setAttrs(svg, { viewBox: area.join(" "), "aria-hidden": "true" });
      // The mark leaves a gap for the label.
      const isFree = ([px, py]: Point): boolean =>
        !rect || px < rect[0] || py < rect[1] || px > rect[0] + rect[2] || py > rect[1] + rect[3];
      const steps = line.map((point, index) => `${index > 0 && isFree(point) && isFree(line[index - 1]!) ? "L" : "M"}${point}`);
      svg.appendChild(document.createElementNS(SVG, "path")).setAttribute("d", steps.join(""));
    }
    return element;
  }

  /** A sign stands at a box's corner, before a label, or else in the middle of an arrow. */
  #addSign({ rect, lines: [line] }: DrawnPart, sign: string): void {
    const point: Point = rect ? [rect[0], rect[1] + (line ? rect[3] / 2 : 0)] : line![line!.length >> 1]!;
    const element = this.#placed(line ? `diagram-sign ${rect ? "at-label" : "at-line"}` : "diagram-sign", point);
    setAttrs(this.element.appendChild(element), { "data-sign": sign, "aria-hidden": "true" });
  }

  #placed(className: string, [x, y]: Point): HTMLElement {
    const element = createEl("span", className);
    Object.assign(element.style, { left: percent(x, this.size.width), top: percent(y, this.size.height) });
    return element;
  }
}

function percent(part: number, whole: number): string {
  return `${(100 * part) / whole}%`;
}
