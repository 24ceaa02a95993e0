/** Marks the boxes, arrows and messages that threads are on, in a Mermaid diagram that the editor has drawn. */
import { rpc } from "../../../base/net/rpc.ts";
import { matchParts } from "../../../reader/blocks/diagrams/match.ts";
import { Overlay } from "../../../reader/blocks/diagrams/overlay.ts";
import { STYLE } from "../../../reader/blocks/diagrams/style.ts";
import { type Part, smallestAround } from "../../../reader/text/parts.ts";
import { draw } from "../../../embeds/diagrams/mermaid.ts";
import { frameDrawing, type Look } from "../../../embeds/marks/highlights.ts";
import { isDark } from "../../../base/dom/color-scheme.ts";
import { adoptStyles } from "../../../base/dom/style-sheet.ts";

/** By picture, so that the server is asked once for each drawing and not for each key. */
const overlays = new WeakMap<Element, { block: string; overlay: Promise<Overlay | null> }>();

/** The marks' offsets count from the start of `block`, which has its fences. */
export async function markParts(
  proposal: string,
  image: Element,
  block: string,
  marks: { look: Look; from: number; to: number }[],
): Promise<void> {
  const known = overlays.get(image) ?? { block, overlay: load(proposal, image, block).catch(() => null) };
  overlays.set(image, known);
  const overlay = await known.overlay;
  if (!overlay || known.block !== block) return;
  for (const element of overlay.elements.values()) frameDrawing(element, null);
  for (const { look, from, to } of marks) {
    const part = smallestAround(overlay.parts, from, to);
    if (part) frameDrawing(overlay.elementOf(part), look);
  }
}

async function load(proposal: string, image: Element, block: string): Promise<Overlay | null> {
  const listed = await rpc("architectures/diagram_parts", { proposal, block });
  const drawn = await draw(block.split("\n").slice(1, -1).join("\n"), isDark(), {});
  if ("error" in drawn) return null;
  const parts = matchParts(JSON.parse(listed.parts) as Part[], drawn.shapes);
  const overlay = parts && new Overlay(parts, drawn);
  adoptStyles("diagram-parts", STYLE);
  if (overlay) image.after(overlay.element);
  return overlay;
}
