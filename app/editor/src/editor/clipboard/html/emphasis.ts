/** Turndown rules for bold, italic and strikethrough, whether set by an element or a style. */
import type TurndownService from "turndown";

import { closingShift, openingShift } from "../../../markdown/formatting/flanking.ts";
import { LITERAL } from "../../typing/markers/escapes/literal-signs.ts";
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
      MARKS.reduce(
        (inside, mark, at) => (hasMark(mark, node) && !hasMark(mark, node.parentElement) ? wrap(inside, opener(at), closer(at)) : inside),
        text,
      ),
  });
};

/** Replaces the placeholders with delimiters. Word and Google Docs split styled runs, so adjacent runs are merged first. */
export function insertDelimiters(markdown: string): string {
  const joined = MARKS.reduce((text, _, at) => text.replace(new RegExp(`${closer(at)}( *)${opener(at)}`, "g"), "$1"), markdown);
  return MARKS.reduce(
    (text, { delimiter }, at) => text.replace(new RegExp(`[${opener(at)}${closer(at)}]`, "g"), delimiter),
    fixFlanking(joined),
  );
}

/** Moves delimiters to where Markdown recognises them. */
function fixFlanking(markdown: string): string {
  // Text, closing placeholders, opening placeholders, text, and so on.
  const parts = markdown.split(/(?=[\ufdd0-\ufdd2\ufde0-\ufde2])([\ufde0-\ufde2]*)([\ufdd0-\ufdd2]*)/);
  for (let at = 1; at < parts.length; at += 3) {
    const [left, closers, openers, right] = parts.slice(at - 1, at + 3) as [string, string, string, string];
    const [before, after] = [left.slice(-80).replaceAll(LITERAL, ""), right.slice(0, 8).replaceAll(LITERAL, "")];
    const closing = closers === "" ? 0 : closingShift(before, after);
    const opening = openers === "" ? 0 : openingShift(before, after);
    // Of two delimiters that touch, neither can move outwards. The later format is then given up, because the words matter more.
    const isStuck = closers !== "" && openers !== "" && (closing > 0 || opening < 0);
    if (isStuck) removePairs(parts, at + 1);
    const text = left + right;
    // A sign moves with its mark.
    const cut = (shift: number): number => left.length + shift + (text[left.length + shift] === LITERAL ? Math.sign(shift) : 0);
    const end = cut(closers === "" ? opening : closing);
    const start = isStuck || openers === "" ? end : cut(opening);
    [parts[at - 1], parts[at], parts[at + 2]] = [text.slice(0, end), closers + text.slice(end, start), text.slice(start)];
  }
  return parts.join("");
}

/** Removes the opening placeholders at an index, and their partners. */
function removePairs(parts: string[], at: number): void {
  for (const placeholder of parts[at]!) {
    const partner = closer(placeholder.charCodeAt(0) - opener(0).charCodeAt(0));
    const index = parts.findIndex((part, index) => index > at && part.includes(partner));
    if (index >= 0) parts[index] = parts[index]!.replace(partner, "");
  }
  parts[at] = "";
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
