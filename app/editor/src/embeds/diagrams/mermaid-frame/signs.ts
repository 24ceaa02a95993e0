/** Outlines a changed part as an architecture's difference does: solid if added, dotted if removed, and dashed if changed. */
import type { Sign } from "../shapes.ts";
import type { PartElements } from "./parts.ts";

const LOOKS = {
  "+": { light: "#1c6b45", dark: "#6fcf97", dashes: "none" },
  "−": { light: "#b3261e", dark: "#f7948a", dashes: "2 4" },
  "~": { light: "#7a5200", dark: "#e5b85c", dashes: "7 4" },
};

/** An arrow keeps its own dashes, which have a meaning. */
export function outlineChange(svg: SVGSVGElement, { target, areas, paths }: PartElements, sign: Sign, isDark: boolean): void {
  const stroke = LOOKS[sign][isDark ? "dark" : "light"];
  const inAreas = (selector: string): SVGElement[] =>
    areas.flatMap((area) => (area.matches(selector) ? area : [...area.querySelectorAll<SVGElement>(selector)]));
  for (const outline of target === null ? inAreas(":is(rect, polygon, path, circle, ellipse, line):not(.label *, marker *)") : []) {
    restyle(outline, { stroke, "stroke-width": "2.5px", "stroke-dasharray": LOOKS[sign].dashes });
  }
  for (const words of sign === "−" ? inAreas("text") : []) restyle(words, { "text-decoration": "line-through" });
  for (const path of paths) {
    restyle(path, path.matches(".edge-thickness-thick") || sign === "−" ? { stroke } : { stroke, "stroke-width": "2px" });
    for (const end of ["marker-start", "marker-end"]) colourHead(svg, path, end, stroke);
  }
}

/** All arrows share their heads, so this arrow gets a copy. */
function colourHead(svg: SVGSVGElement, path: SVGElement, end: string, colour: string): void {
  const shared = svg.getElementById(/#(.*)\)/.exec(path.getAttribute(end) ?? "")?.[1] ?? "");
  if (!shared) return;
  const head = shared.cloneNode(true) as Element;
  head.id = `c${colour.slice(1)}-${shared.id}`;
  for (const part of head.querySelectorAll<SVGElement>("*"))
    restyle(part, { stroke: colour, fill: part.getAttribute("fill") === "none" ? "none" : colour });
  if (!svg.getElementById(head.id)) shared.after(head);
  path.setAttribute(end, `url(#${head.id})`);
}

/** Important, as the diagram's own styles are. */
function restyle(element: SVGElement, style: Record<string, string>): void {
  for (const [name, value] of Object.entries(style)) element.style.setProperty(name, value, "important");
}
