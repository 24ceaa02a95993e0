/** Turndown rules for bold, italic and strikethrough, whether set by an element or a style. */
import type TurndownService from "turndown";

import { closingShift, openingShift } from "../../../markdown/formatting/flanking.ts";
import { isBlock, inlineStyle } from "./element.ts";

/** Ordered from innermost to outermost. */
const MARKS = [
  { delimiter: "~~", elements: /^(S|DEL|STRIKE)$/, property: "text-decoration(?:-line)?", value: /line-through/ },
  { delimiter: "*", elements: /^(I|EM)$/, property: "font-style", value: /^(italic|oblique)/ },
  { delimiter: "**", elements: /^(B|STRONG|H[1-6]|TH)$/, property: "font-weight", value: /^(bold|[6-9]\d\d)/ },
];
type Mark = (typeof MARKS)[number];

const MARKED = /^(B|STRONG|I|EM|S|DEL|STRIKE|SPAN|FONT)$/;

/** Emits Unicode noncharacters as placeholders, which `insertDelimiters` replaces. */
export const emphasisRules: TurndownService.Plugin = (service) => {
  service.addRule("marks", {
    filter: ({ nodeName }) => MARKED.test(nodeName),
    replacement: (text, node) =>
      MARKS.reduce((inside, mark, at) => (hasMark(mark, node) && !hasMark(mark, node.parentElement) ? wrap(inside, opener(at), closer(at)) : inside), text),
  });
};

/** Replaces the placeholders with delimiters. Word and Google Docs split styled runs, so adjacent runs are merged first. */
export function insertDelimiters(markdown: string): string {
  const joined = MARKS.reduce((text, _, at) => text.replace(new RegExp(`${closer(at)}( *)${opener(at)}`, "g"), "$1"), markdown);
  return MARKS.reduce((text, { delimiter }, at) => text.replace(new RegExp(`[${opener(at)}${closer(at)}]`, "g"), delimiter), fixFlanking(joined));
}

/** Moves delimiters to where Markdown recognises them. */
function fixFlanking(markdown: string): string {
  // Alternating text and placeholder runs.
  const parts = markdown.split(/([\ufdd0-\ufdd2]+|[\ufde0-\ufde2]+)/);
  for (let at = 1; at < parts.length; at += 2) {
    const [left, right] = [parts[at - 1]!, parts[at + 1]!];
    const cut = left.length + (parts[at]! < closer(0) ? openingShift(left, right) : closingShift(left, right));
    [parts[at - 1], parts[at + 1]] = [(left + right).slice(0, cut), (left + right).slice(cut)];
  }
  return parts.join("");
}

/** Styles override elements, because Google Docs wraps everything in a `b` that is not bold. */
function hasMark(mark: Mark, node: Element | null): boolean {
  if (!node) return false;
  const style = isBlock(node) ? "" : inlineStyle(node, mark.property);
  if (style !== "" && style !== "inherit") return mark.value.test(style);
  return mark.elements.test(node.nodeName) || (!isBlock(node) && hasMark(mark, node.parentElement));
}

/** Keeps surrounding spaces outside, where they do not invalidate the delimiters. Emphasis cannot span paragraphs. */
function wrap(text: string, before: string, after: string): string {
  const inside = text.trim();
  return inside === "" || inside.includes("\n\n") ? text : text.replace(inside, () => `${before}${inside}${after}`);
}

function opener(at: number): string {
  return String.fromCharCode(0xfdd0 + at);
}

function closer(at: number): string {
  return String.fromCharCode(0xfde0 + at);
}
