/** The entry point of the sandboxed frame, bundled with Mermaid. It renders diagrams on request and replies with the SVG. */
import mermaid, { type MermaidConfig } from "mermaid";

import type { DrawRequest } from "./render/mermaid.ts";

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

async function draw({ id, source, dark }: DrawRequest): Promise<object> {
  try {
    const isOnPaper = dark && BARE_FILL.test(source);
    mermaid.initialize(configuration(dark && !isOnPaper));
    const { svg } = await mermaid.render(`diagram-${id}`, source);
    return { id, ...withSize(svg, isOnPaper) };
  } catch (error) {
    return { id, error: firstLine(error) };
  }
}

/** An SVG in <img> needs an explicit size, and Mermaid only sets 100%. */
function withSize(svg: string, isOnPaper: boolean): object {
  const root = new DOMParser().parseFromString(svg, "text/html").querySelector("svg");
  const box = root?.getAttribute("viewBox")?.split(/[\s,]+/).map(Number) ?? [];
  const [, , width = 600, height = 400] = box;
  if (!root) return { error: "This diagram could not be drawn." };
  root.setAttribute("width", String(Math.ceil(width)));
  root.setAttribute("height", String(Math.ceil(height)));
  if (isOnPaper) root.setAttribute("style", `background: ${LIGHT.background}`);
  root.setAttribute("xmlns", "http://www.w3.org/2000/svg");
  const title = root.querySelector("title")?.textContent ?? "";
  const description = root.querySelector("desc")?.textContent ?? "";
  return {
    svg: new XMLSerializer().serializeToString(root),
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
