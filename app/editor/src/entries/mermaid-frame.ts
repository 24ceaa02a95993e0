/** The entry point of the sandboxed frame, bundled with Mermaid. It renders diagrams on request and replies with the SVG. */
import mermaid, { type MermaidConfig } from "mermaid";

import { errorLine } from "../embeds/diagrams/mermaid-frame/error-line.ts";
import { findParts } from "../embeds/diagrams/mermaid-frame/parts.ts";
import { outlineChange } from "../embeds/diagrams/mermaid-frame/signs.ts";
import type { DrawRequest } from "../embeds/diagrams/mermaid.ts";
import { keysOf, measure, type Shape, type Sign } from "../embeds/diagrams/shapes.ts";

const FONT = "system-ui, sans-serif";

/** A fill without a colour for its label. Such fills are pale, and the dark theme's labels would vanish on them. */
const BARE_FILL = /^(?!.*\bcolor\s*:).*\bfill\s*:\s*(?!none|transparent)\S/im;

const LIGHT = {
  background: "#ffffff",
  primaryColor: "#eef1fb",
  primaryBorderColor: "#8794c7",
  primaryTextColor: "#1d2230",
  secondaryColor: "#e9f4ee",
  tertiaryColor: "#fbf4e6",
  lineColor: "#5b6478",
  textColor: "#1d2230",
  noteBkgColor: "#fff6d8",
  noteTextColor: "#3a3320",
  edgeLabelBackground: "#ffffff",
};

const DARK = {
  darkMode: true,
  background: "#15181f",
  primaryColor: "#262d42",
  primaryBorderColor: "#6f7db3",
  primaryTextColor: "#e8eaf1",
  secondaryColor: "#22352c",
  tertiaryColor: "#3a3222",
  lineColor: "#9aa3b8",
  textColor: "#e8eaf1",
  noteBkgColor: "#3d3620",
  noteTextColor: "#f2e9cc",
  edgeLabelBackground: "#15181f",
};

function configuration(dark: boolean): MermaidConfig {
  return {
    startOnLoad: false,
    securityLevel: "strict",
    suppressErrorRendering: true,
    // Labels must be SVG text, because <img> does not render embedded HTML.
    htmlLabels: false,
    flowchart: { htmlLabels: false },
    fontFamily: FONT,
    theme: "base",
    themeVariables: { ...(dark ? DARK : LIGHT), fontFamily: FONT },
  };
}

async function draw({ id, source, dark, signs, isCheck }: DrawRequest): Promise<object> {
  try {
    const isOnPaper = dark && BARE_FILL.test(source);
    mermaid.initialize(configuration(dark && !isOnPaper));
    if (isCheck) return await mermaid.parse(source).then(() => ({ id, svg: "", width: 1, height: 1 }));
    const { svg } = await mermaid.render(`diagram-${id}`, source);
    const root = new DOMParser().parseFromString(svg, "text/html").querySelector("svg");
    if (!root) return { id, error: "This diagram could not be drawn." };
    const facts = withSize(root, isOnPaper);
    // A drawing without parts is still a drawing.
    const shapes = signs ? await markParts(root, source, signs, dark && !isOnPaper).catch(() => []) : [];
    root.remove();
    return { id, ...facts, shapes, svg: new XMLSerializer().serializeToString(root) };
  } catch (error) {
    return { id, error: firstLine(error), line: errorLine(source, error) };
  }
}

/** Measures the parts, and outlines those that have a sign. */
async function markParts(root: SVGSVGElement, source: string, signs: Record<string, Sign>, isDark: boolean): Promise<Shape[]> {
  const parts = await findParts(root, source);
  document.body.append(root);
  const shapes = parts.map(({ areas, paths, ...ids }) => ({ ...ids, label: areas.map((area) => area.textContent).join(" "), ...measure(root, areas, paths) }));
  for (const [index, key] of keysOf(parts).entries()) if (signs[key]) outlineChange(root, parts[index]!, signs[key], isDark);
  return shapes;
}

/** An SVG in <img> needs an explicit size, and Mermaid only sets 100%. */
function withSize(root: SVGSVGElement, isOnPaper: boolean): object {
  const [, , width = 600, height = 400] = root.getAttribute("viewBox")?.split(/[\s,]+/).map(Number) ?? [];
  root.setAttribute("width", String(Math.ceil(width)));
  root.setAttribute("height", String(Math.ceil(height)));
  if (isOnPaper) root.setAttribute("style", `background: ${LIGHT.background}`);
  root.setAttribute("xmlns", "http://www.w3.org/2000/svg");
  const title = root.querySelector("title")?.textContent ?? "";
  const description = root.querySelector("desc")?.textContent ?? "";
  return {
    width: Math.ceil(width),
    height: Math.ceil(height),
    title: [title, description].filter((text) => text !== "").join(". "),
  };
}

function firstLine(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return message.split("\n", 1)[0] ?? message;
}

addEventListener("message", (event: MessageEvent<DrawRequest>) => {
  if (event.source !== parent) return;
  void draw(event.data).then((response) => parent.postMessage(response, "*"));
});
parent.postMessage("ready", "*");
