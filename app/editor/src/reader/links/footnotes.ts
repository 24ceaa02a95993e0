/** Hover cards for footnotes and glossary terms. */
import { createEl } from "../../base/dom/dom.ts";
import { HoverCard } from "../../base/dom/hover-card.ts";
import { drawFormula } from "../blocks/formula.ts";

/** Enables the cards under `root`. Returns a cleanup function. */
export function showFootnoteCards(root: HTMLElement): () => void {
  if (!root.querySelector(".footnote, a.term")) return () => undefined;
  const card = new HoverCard(root, {
    find: (element) => element.closest('sup > a[href^="#n-"], a.term'),
    fill: (link, content, place) => {
      const note = root.querySelector(`#${CSS.escape(link.getAttribute("href")!.slice(1))}`);
      if (!note) return false;
      content.className = "prose comment";
      content.append(...cloneEntry(note));
      for (const copy of content.querySelectorAll("[id]")) copy.removeAttribute("id");
      for (const formula of content.querySelectorAll<HTMLElement>(".maths:not(.drawn)")) drawFormula(formula, place);
      return true;
    },
  });
  return () => card.destroy();
}

/** Clones an entry without its number. A table row's cells are stacked, term first. */
function cloneEntry(entry: Element): Node[] {
  if (entry instanceof HTMLTableRowElement) {
    return [...entry.cells].map((cell, index) => {
      const line = createEl(index === 0 ? "strong" : "p");
      line.append(...cell.cloneNode(true).childNodes);
      return line;
    });
  }
  const isNumber = (node: Node) => entry.matches(".footnote") && node.nodeName === "SUP";
  return [...entry.childNodes].filter((node) => !isNumber(node)).map((node) => node.cloneNode(true));
}
