/** Outlines a changed part as an architecture's difference does: solid if added, dotted if removed, and dashed if changed. */
import type { Sign } from "../shapes.ts";
import type { PartElements } from "./parts.ts";

const LOOKS = {
  "+": { light: "#1c6b45", dark: "#6fcf97", dashes: "none" },
  "−": { light: "#b3261e", dark: "#f7948a", dashes: "2 4" },
  "~": { light: "#7a5200", dark: "#e5b85c", dashes: "7 4" },
};

/** An arrow keeps its own dashes, which have a meaning. */
export function outlineChange({ target, areas, paths }: PartElements, sign: Sign, isDark: boolean): void {
  const stroke = LOOKS[sign][isDark ? "dark" : "light"];
  const inAreas = (selector: string): SVGElement[] =>
    areas.flatMap((area) => (area.matches(selector) ? area : [...area.querySelectorAll<SVGElement>(selector)]));
  for (const outline of target === null ? inAreas(":is(rect, polygon, path, circle, ellipse, line)") : []) {
    restyle(outline, { stroke, "stroke-width": "2.5px", "stroke-dasharray": LOOKS[sign].dashes });
  }
  for (const words of sign === "−" ? inAreas("text") : []) restyle(words, { "text-decoration": "line-through" });
  for (const path of paths) {
    restyle(path, path.closest(".edge-thickness-thick") || sign === "−" ? { stroke } : { stroke, "stroke-width": "2px" });
    colourHeads(path, stroke);
  }
}

/** A head is drawn beside its line, either filled or as strokes. */
function colourHeads(path: SVGElement, colour: string): void {
  for (const head of path.parentElement!.querySelectorAll<SVGElement>(".marker, .arrowhead"))
    for (const paint of ["fill", "stroke"]) if ((head.getAttribute(paint) ?? "none") !== "none") restyle(head, { [paint]: colour });
}

function restyle(element: SVGElement, style: Record<string, string>): void {
  for (const [name, value] of Object.entries(style)) element.style.setProperty(name, value);
}
