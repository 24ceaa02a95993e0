/** Draws `$$…$$` in labels as MathML. Mermaid's own plugin would add MathJax, which is seven times the size of KaTeX. */
import katex, { type KatexOptions } from "katex";
import type { ExtensionPlugin } from "mermaid";

/** The source is untrusted, so it may not load resources, link or expand without limit. */
const OPTIONS: KatexOptions = { output: "mathml", displayMode: true, trust: false, strict: "ignore", maxSize: 20, maxExpand: 200 };

type Provider = NonNullable<ExtensionPlugin["inline"]>[number];

/** Mermaid writes only SVG of its own, so this keeps a formula's room with a text that `placeFormulas` replaces. */
const box: Provider["box"] = (tex, { font, metrics }): ReturnType<Provider["box"]> => {
  const formula = typeset(tex, font.size);
  if (!formula) return undefined;
  const size = document.body.appendChild(formula).getBoundingClientRect();
  formula.remove();
  const [width, height] = [Math.ceil(size.width), Math.ceil(size.height)];
  const room = { tag: "rect", attrs: { width, height } } as const;
  const words = { tag: "text", attrs: { "font-size": font.size }, children: [tex] } as const;
  const baseline = metrics.ascent + (height - metrics.lineHeight) / 2;
  return { width, height, baseline, node: { tag: "g", attrs: { class: "formula" }, children: [room, words] } };
};

/** The plugin to register with Mermaid. */
export const formulas: ExtensionPlugin = { kind: "extension", id: "formulas", inline: [{ open: "$$", close: "$$", box }] };

/** Needs a drawing that is laid out, because a formula takes the colour of its label. */
export function placeFormulas(svg: SVGSVGElement): void {
  for (const words of svg.querySelectorAll(".formula > rect + text")) {
    const [room, { fill, fontSize }] = [words.previousElementSibling!, getComputedStyle(words)];
    const holder = document.createElementNS("http://www.w3.org/2000/svg", "foreignObject");
    for (const side of ["width", "height"]) holder.setAttribute(side, room.getAttribute(side)!);
    Object.assign(holder.style, { color: fill, overflow: "visible" });
    holder.append(typeset(words.textContent, Number.parseFloat(fontSize)) ?? "");
    words.parentElement!.replaceChildren(holder);
  }
}

/** Returns null for TeX that KaTeX refuses, which is then drawn as written. */
function typeset(tex: string, size: number): HTMLElement | null {
  const formula = document.createElement("div");
  Object.assign(formula.style, { inlineSize: "max-content", paddingBlock: "0.25em", fontSize: `${size}px` });
  try {
    katex.render(tex, formula, OPTIONS);
    return formula;
  } catch {
    return null;
  }
}
