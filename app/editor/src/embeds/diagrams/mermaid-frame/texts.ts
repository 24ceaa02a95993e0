/** Reads the text that a drawing shows, once the drawing is laid out. */

export interface DrawnText {
  text: string;
  /** The smallest font at the drawing's natural size, in px. */
  smallest: number;
}

export function drawnText(svg: SVGSVGElement): DrawnText {
  const found = { text: "", smallest: Infinity };
  const [walker, natural] = [document.createTreeWalker(svg, NodeFilter.SHOW_TEXT), svg.getScreenCTM()?.a ?? 1];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const holder = node.parentElement!.closest<SVGGraphicsElement>("text, foreignObject");
    if (!holder || node.nodeValue!.trim() === "" || holder.getBoundingClientRect().width === 0) continue;
    const { a = 1, b = 0 } = holder.getScreenCTM() ?? {};
    found.text += node.nodeValue;
    found.smallest = Math.min(
      found.smallest,
      (Number.parseFloat(getComputedStyle(node.parentElement!).fontSize) * Math.hypot(a, b)) / natural,
    );
  }
  return found;
}

/** Returns a part's words without its tooltip, and a formula as its source. */
export function labelText(area: SVGElement): string {
  const holders = area.matches("text") ? [area] : [...area.querySelectorAll("text, annotation")];
  return holders.map(({ textContent }) => textContent).join(" ");
}
