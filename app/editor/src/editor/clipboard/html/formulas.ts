/** Finds the TeX of a drawn formula, whose letters alone would say something else: 10⁶ would become 106. */
import type TurndownService from "turndown";

import { inlineFormula, keepFormulaClosed } from "../../../markdown/formatting/formula.ts";
import { mathmlToTex } from "./mathml.ts";

/** The attributes in which Quorum, Notion and Gemini keep a formula's TeX. */
const SOURCES = ["data-tex", "data-notion-inline-equation", "data-notion-equation", "data-math"];
const WITH_SOURCE = "[data-tex], [data-notion-inline-equation], [data-notion-equation], .math-inline[data-math], .math-block[data-math]";
const DISPLAYED = '.katex-display, [data-notion-equation], [display="block"], [display="true"]';
/** Follows a formula within a line until the character after it is known. It is a Unicode noncharacter. */
const END = "\ufded";

/** Matches the element around all that is drawn for a formula: by KaTeX, MathJax, Wikipedia or the browser. */
export const FORMULA = `${WITH_SOURCE}, .katex-display, .katex, mjx-container, .MathJax, .mwe-math-element, math`;

/** Names a formula that `replaceFormula` had to leave. */
export const FORMULA_LOST = "A formula came without its source, so only its letters were kept.";

/** Replaces a drawn formula by an element with its TeX in `data-tex`. Returns false, and leaves its letters, if it has no source. */
export function replaceFormula(drawn: Element): boolean {
  const tex = texOf(drawn).trim();
  if (tex === "") return false;
  const formula = drawn.ownerDocument.createElement("span");
  formula.setAttribute("data-tex", tex);
  if (find(drawn, DISPLAYED)) formula.setAttribute("display", "block");
  // Turndown skips an element without text.
  formula.textContent = tex;
  drawn.replaceWith(formula);
  return true;
}

function texOf(drawn: Element): string {
  const [holder, math] = [find(drawn, WITH_SOURCE), find(drawn, "math")];
  const annotation = Array.from(drawn.querySelectorAll("annotation")).find((one) => /tex/i.test(one.getAttribute("encoding") ?? ""));
  // Browsers do not copy Wikipedia's hidden MathML, but its picture has the TeX too.
  const drawing = math ? mathmlToTex(math) : (drawn.querySelector("img")?.getAttribute("alt") ?? "");
  return SOURCES.map((name) => holder?.getAttribute(name)).find(Boolean) ?? annotation?.textContent ?? drawing;
}

function find(element: Element, selector: string): Element | null {
  return element.matches(selector) ? element : element.querySelector(selector);
}

/** Writes the elements of `replaceFormula`. The result must pass through `closeFormulas`. */
export const formulaRules: TurndownService.Plugin = (service) => {
  service.addRule("formula", {
    filter: (node) => Boolean(node.getAttribute("data-tex")),
    replacement: (_, node) => {
      const tex = node.getAttribute("data-tex")!;
      const isBlock = node.hasAttribute("display") && !node.closest("td, th, a, h1, h2, h3, h4, h5, h6");
      // A blank line or an item's marker would end the formula's paragraph.
      return isBlock ? `\n\n$$\n${tex.replace(/\s*\n\s*(?=[-+*=>#\d])|\s*\n\s*\n/g, " ")}\n$$\n\n` : inlineFormula(tex) + END;
    },
  });
};

/** Keeps each formula apart from what follows it. */
export function closeFormulas(markdown: string): string {
  return markdown.replace(new RegExp(`${END}(\\$(?!\\ufdef)|\\w?)`, "g"), (_, next: string) =>
    next === "$" ? " $" : keepFormulaClosed(next),
  );
}
