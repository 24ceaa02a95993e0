/** The entry point of the sandboxed frame, bundled with Mermaid. It renders diagrams on request and replies with the SVG. */
import { createMermaid, type Mermaid } from "mermaid";

import { restoreSigns, withStandIns } from "../embeds/diagrams/mermaid-frame/as-written.ts";
import { errorLine } from "../embeds/diagrams/mermaid-frame/error-line.ts";
import { formulas, placeFormulas } from "../embeds/diagrams/mermaid-frame/formulas.ts";
import { kindOf } from "../embeds/diagrams/mermaid-frame/labels.ts";
import { missingLabels } from "../embeds/diagrams/mermaid-frame/missing.ts";
import { findParts, type PartElements } from "../embeds/diagrams/mermaid-frame/parts.ts";
import { outlineChange } from "../embeds/diagrams/mermaid-frame/signs.ts";
import { drawnText, labelText } from "../embeds/diagrams/mermaid-frame/texts.ts";
import { themeFor } from "../embeds/diagrams/mermaid-frame/theme.ts";
import type { DrawRequest } from "../embeds/diagrams/mermaid.ts";
import { keysOf, measure, type Shape, type Sign } from "../embeds/diagrams/shapes.ts";

/** Only a sequence diagram draws formulas. In any other, `$$` is drawn as written. */
const [plain, withFormulas] = [createMermaid(), createMermaid()];
const registered = withFormulas.registerPlugins([formulas]);

async function draw({ id, source, dark, signs, isCheck }: DrawRequest): Promise<object> {
  try {
    await registered;
    const mermaid = kindOf(source).startsWith("sequenceDiagram") ? withFormulas : plain;
    const { config, isDark, ground } = themeFor(source, dark);
    mermaid.initialize(config);
    if (isCheck) return await mermaid.parse(source).then(() => ({ id, svg: "", width: 1, height: 1 }));
    const { svg, drawn } = await render(mermaid, `diagram-${id}`, source);
    const root = new DOMParser().parseFromString(svg, "text/html").querySelector("svg");
    if (!root) return { id, error: "This diagram could not be drawn." };
    if (drawn !== source) restoreSigns(root);
    const facts = withSize(root, ground);
    const parts = signs ? findParts(root, await mermaid.prepare(drawn)) : [];
    document.body.append(root);
    placeFormulas(root);
    const [shapes, { text, smallest }] = [markParts(root, parts, signs ?? {}, isDark), drawnText(root)];
    root.remove();
    return { id, ...facts, shapes, smallest, missing: missingLabels(source, text), svg: new XMLSerializer().serializeToString(root) };
  } catch (error) {
    return { id, error: firstLine(error), line: errorLine(source, error) };
  }
}

/** A source that fails with stand-ins is drawn as it is, so that an error is about what its author wrote. */
async function render(mermaid: Mermaid, id: string, source: string): Promise<{ svg: string; drawn: string }> {
  const drawn = withStandIns(source);
  const safe = drawn === source ? null : await mermaid.render(id, drawn).catch(() => null);
  return safe ? { svg: safe.svg, drawn } : { svg: (await mermaid.render(id, source)).svg, drawn: source };
}

/** Measures the parts, and outlines those that have a sign. */
function markParts(root: SVGSVGElement, parts: PartElements[], signs: Record<string, Sign>, isDark: boolean): Shape[] {
  const shapes = parts.map(({ areas, paths, ...ids }) => ({ ...ids, label: areas.map(labelText).join(" "), ...measure(root, areas, paths) }));
  for (const [index, key] of keysOf(parts).entries()) if (signs[key]) outlineChange(parts[index]!, signs[key], isDark);
  return shapes;
}

/** An SVG in <img> needs an explicit size, and Mermaid only sets 100%. */
function withSize(root: SVGSVGElement, ground: string | null): object {
  const [, , width = 600, height = 400] = root.getAttribute("viewBox")?.split(/[\s,]+/).map(Number) ?? [];
  root.setAttribute("width", String(Math.ceil(width)));
  root.setAttribute("height", String(Math.ceil(height)));
  if (ground) root.setAttribute("style", `background: ${ground}`);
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
