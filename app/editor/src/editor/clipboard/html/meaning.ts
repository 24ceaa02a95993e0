/** Rewrites foreign HTML so that its elements and characters say what its styles showed. */
import { codePoint } from "dingbat-to-unicode";

import { isBlock } from "./element.ts";
import { type Style, setStyle, styleOf } from "./styles.ts";

/** What was left out. */
export type Omission = "hidden" | "deletion" | "comment";

/** Tracked deletions, of Word and of Word for the web. */
const DELETION = '.msoDel, del[cite^="mailto:"], .TrackChangeTextDeletion';
/** The marks of comments. Their style, `MsoCommentReference`, is not among them, because words typed after a comment get it too. */
const COMMENT = ".msocomanchor, .msocomoff, .msocomtxt";
/** Word raises and lowers by this many points unless told otherwise. Less only aligns. */
export const MIN_RAISE_POINTS = 3;

/** What an element hands down to its text. */
interface Inherited {
  font: string;
  isInvisible: boolean;
  isStruck: boolean;
  isScript: boolean;
}

/** Removes what was not shown, and spells out superscripts, subscripts, strike-through and the letters of symbol fonts. */
export function keepMeaning(body: Element): Set<Omission> {
  const omissions = new Set<Omission>();
  visitChildren(body, { font: "", isInvisible: false, isStruck: false, isScript: false }, omissions);
  return omissions;
}

/** Returns the characters that a font such as Symbol or Wingdings draws for a text. Word also writes its codes from U+F000 on. */
export function fromSymbolFont(text: string, font: string): string {
  if (!codePoint(font, 0x41)) return text;
  return text.replace(/[!-~\u00a1-\u00ff\uf020-\uf0ff]/g, (letter) => codePoint(font, letter.charCodeAt(0) % 0x100)?.string ?? letter);
}

function visitChildren(parent: Element, inherited: Inherited, omissions: Set<Omission>): void {
  for (const node of Array.from(parent.childNodes)) {
    if (node.nodeType === node.ELEMENT_NODE) visitElement(node as Element, inherited, omissions);
    if (node.nodeType !== node.TEXT_NODE || node.nodeValue!.trim() === "") continue;
    node.nodeValue = inherited.isInvisible ? "" : fromSymbolFont(node.nodeValue!, inherited.font);
    if (inherited.isInvisible) omissions.add("hidden");
    else if (inherited.isStruck) wrap([node], "s");
  }
}

function visitElement(element: Element, outer: Inherited, omissions: Set<Omission>): void {
  // A formula's source is hidden on purpose, and so is a checkbox that is drawn.
  if (element.matches(".katex, input")) return;
  const style = styleOf(element);
  const isInvisible = /^(hidden|collapse)$/.test(style.get("visibility") ?? (outer.isInvisible ? "hidden" : ""));
  const omission = omissionOf(element, style) ?? (isInvisible && element.nodeName === "IMG" ? "hidden" : null);
  if (omission) {
    if (element.nodeName === "IMG" || element.textContent?.trim()) omissions.add(omission);
    element.remove();
    return;
  }
  const script = outer.isScript ? null : scriptOf(element, style);
  const isStruck = takeStrike(element, style) || outer.isStruck;
  const font = (style.get("font-family") ?? element.getAttribute("face") ?? outer.font).replace(/["']|,.*/gs, "").trim();
  const isCode = element.matches("code, pre");
  const isScript = outer.isScript || script !== null || element.matches("sup, sub");
  visitChildren(element, { font, isInvisible, isStruck: isStruck && !isCode, isScript }, omissions);
  if (script) wrap(Array.from(element.childNodes), script);
  if (isStruck && element.nodeName === "CODE") wrap([element], "s");
}

function omissionOf(element: Element, style: Style): Omission | null {
  if (element.matches(DELETION)) return "deletion";
  if (element.matches(COMMENT) || /^comment/.test(style.get("mso-element") ?? style.get("mso-special-character") ?? "")) return "comment";
  // What is hidden until it is found is only folded.
  const display = style.get("display") ?? (element.matches('[hidden]:not([hidden="until-found"])') ? "none" : "");
  return display === "none" || style.get("mso-hide") === "all" ? "hidden" : null;
}

function scriptOf(element: Element, style: Style): "sup" | "sub" | null {
  if (isBlock(element) || element.matches("sup, sub") || !element.textContent?.trim()) return null;
  const raise = style.get("position") === "relative" ? Number.parseFloat(style.get("mso-text-raise") ?? "") : 0;
  const position = [style.get("vertical-align"), style.get("font-variant-position")];
  if (position.includes("super") || raise >= MIN_RAISE_POINTS) return "sup";
  return position.includes("sub") || raise <= -MIN_RAISE_POINTS ? "sub" : null;
}

/** Returns whether an element strikes its text in a way that Markdown can only write for each run, and then takes the style from it. */
function takeStrike(element: Element, style: Style): boolean {
  const isStruck = style.get("text-decoration")?.includes("line-through") ?? element.matches("s, del, strike");
  if (!isStruck || (element.matches("s, del, strike, span") && !Array.from(element.querySelectorAll("*")).some(isBlock))) return false;
  setStyle(element, style.set("text-decoration", "none"));
  return true;
}

function wrap(nodes: readonly Node[], name: string): void {
  const wrapper = nodes[0]!.ownerDocument!.createElement(name);
  nodes[0]!.parentNode!.insertBefore(wrapper, nodes[0]!);
  for (const node of nodes) wrapper.appendChild(node);
}
