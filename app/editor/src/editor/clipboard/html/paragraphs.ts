/** Reads a word processor's HTML as a row of paragraphs, each with its pieces of text and how they are set. */
import { isBlock } from "./element.ts";
import { fontOf, isCodeStyle, MONOSPACE } from "./office.ts";
import { styleOf } from "./styles.ts";

/** What has a rule of its own, or is no text. */
const OPAQUE = "br, img, input, code, kbd, svg, script, noscript, template, button, .katex, [data-note-reference]";

/** How a piece of text is set. */
interface Setting {
  isMonospace: boolean;
  hasCodeStyle: boolean;
  isStruck: boolean;
  /** The nearest link, superscript or subscript, out of which the text must not be moved. */
  holder: Element | null;
}

/** A text node, or an element that is not looked into, whose `text` is empty. */
export interface Piece extends Setting {
  node: ChildNode;
  text: string;
}

/** A block without blocks in it, or what stands loose between blocks. */
export interface Paragraph {
  /** Null for what stands loose. */
  element: Element | null;
  /** The cell, item, quote, note or body that it is in. */
  container: Element;
  pieces: Piece[];
}

/** Returns the paragraphs in the order of the text. */
export function paragraphsOf(body: Element): Paragraph[] {
  const paragraphs: Paragraph[] = [{ element: null, container: body, pieces: [] }];
  const visit = (node: ChildNode, outer: Setting, container: Element): void => {
    if (node.nodeType === node.TEXT_NODE) paragraphs.at(-1)!.pieces.push({ ...outer, node, text: node.nodeValue! });
    if (node.nodeType !== node.ELEMENT_NODE) return;
    const element = node as Element;
    if (element.matches(OPAQUE) || styleOf(element).get("mso-list") === "ignore") {
      paragraphs.at(-1)!.pieces.push({ ...outer, node, text: "" });
      return;
    }
    const inner = element.matches("td, th, li, blockquote, [data-note]") ? element : container;
    const own: Paragraph = { element: null, container: inner, pieces: [] };
    if (isBlock(element)) paragraphs.push(own);
    const setting = settingOf(element, outer);
    if (element.nodeName !== "PRE") for (const child of Array.from(element.childNodes)) visit(child, setting, inner);
    if (paragraphs.at(-1) === own) own.element = element;
    if (isBlock(element)) paragraphs.push({ element: null, container, pieces: [] });
  };
  for (const node of Array.from(body.childNodes))
    visit(node, { isMonospace: false, hasCodeStyle: false, isStruck: false, holder: null }, body);
  return paragraphs.filter(({ element, pieces }) => element || pieces.some(({ node, text }) => text.trim() || node.nodeName !== "#text"));
}

/** Returns the text of the pieces. */
export function textOf(pieces: readonly Piece[]): string {
  return pieces.map(({ text }) => text).join("");
}

/** Whether a piece is set as code. */
export function isCode({ isMonospace, hasCodeStyle }: Piece): boolean {
  return isMonospace || hasCodeStyle;
}

function settingOf(element: Element, outer: Setting): Setting {
  const style = styleOf(element);
  const font = fontOf(element);
  return {
    isMonospace: font ? MONOSPACE.test(font) : outer.isMonospace,
    hasCodeStyle: outer.hasCodeStyle || isCodeStyle(element.getAttribute("class") ?? ""),
    isStruck: outer.isStruck || (style.get("text-decoration")?.includes("line-through") ?? element.matches("s, del, strike")),
    holder: element.matches("a[href], sup, sub") ? element : outer.holder,
  };
}
