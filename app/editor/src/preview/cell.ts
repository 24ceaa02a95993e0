/** Renders a table cell as the server does. It builds DOM nodes, so document text is never parsed as HTML. */
import type { SyntaxNode } from "@lezer/common";

import { createEl } from "../ui/dom.ts";
import { isMention } from "../references/names.ts";
import { pictureElement, parsePicture } from "../markdown/picture.ts";
import { sourceTextNode } from "./mouse-selection.ts";

/** The class of a design name in a cell. `plugins/design-links.ts` decides whether it is a link. */
export const NAME_IN_CELL = "cm-name-in-cell";

const TAGS: Readonly<Record<string, "em" | "strong" | "code" | "del">> = { Emphasis: "em", StrongEmphasis: "strong", InlineCode: "code", Strikethrough: "del" };
/** The HTML tags allowed in a cell. */
const HTML = /^<(\/?)(br|kbd|sub|sup)\s*\/?>$/i;

/** Renders a node's content, or part of it, into an element. */
export function renderInline(source: string, node: SyntaxNode, into: HTMLElement, from = node.from, to = node.to): void {
  let parent = into;
  let at = from;
  // In a cell, pipes are escaped even inside code.
  const write = (end: number) => at < end && parent.append(sourceTextNode(source.slice(at, end).replaceAll("\\|", "|"), at, end));
  for (let child = node.firstChild; child; child = child.nextSibling) {
    if (child.from < at || child.to > to) continue;
    write(child.from);
    parent = renderNode(source, child, parent);
    at = child.to;
  }
  write(to);
}

/** Returns the element that later content goes into, which changes when an HTML tag opens or closes. */
function renderNode(source: string, node: SyntaxNode, parent: HTMLElement): HTMLElement {
  const { name, from, to } = node;
  const text = source.slice(from, to);
  const add = <Name extends keyof HTMLElementTagNameMap>(tag: Name, className = "") => parent.appendChild(createEl(tag, className));
  if (name in TAGS) renderInline(source, node, add(TAGS[name]!));
  else if (name === "Link") renderLink(source, node, parent);
  else if (name === "FootnoteReference") renderInline(source, node, add("span", "cm-note-reference"));
  else if (name === "Autolink") renderInline(source, node, parent);
  else if (name === "URL") add("span", "cm-link").append(sourceTextNode(text, from, to));
  else if (name === "DesignName") add("span", NAME_IN_CELL).append(sourceTextNode(text, from, to));
  else if (name === "Entity") parent.append(sourceTextNode(new DOMParser().parseFromString(text, "text/html").body.textContent ?? "", from, to));
  else if (name === "Escape") parent.append(sourceTextNode(text.slice(1), from + 1, to));
  else if (name === "HTMLTag") return renderTag(text, parent, from, to);
  else if (name.endsWith("Maths")) {
    const tex = add("span", "cm-maths");
    tex.dataset["at"] = String(from);
    tex.textContent = source.slice(node.firstChild!.to, node.lastChild!.from);
  } else if (name === "Image") {
    const picture = parsePicture((begin, end) => source.slice(begin, end), node);
    parent.append(picture ? pictureElement(picture) : sourceTextNode(text, from, to));
  } else if (!name.endsWith("Mark")) {
    parent.append(sourceTextNode(text, from, to));
  }
  return parent;
}

/** Renders a link's text. A bare `[text]` may not be a link and is left as it is. */
function renderLink(source: string, node: SyntaxNode, parent: HTMLElement): void {
  const [open, close] = node.getChildren("LinkMark");
  const url = node.getChild("URL");
  if (!open || !close || (!url && !node.getChild("LinkLabel"))) return void parent.append(sourceTextNode(source.slice(node.from, node.to), node.from, node.to));
  const address = url ? source.slice(url.from, url.to) : "";
  const text = parent.appendChild(createEl("span", isMention(address) ? "cm-mention" : "cm-link"));
  if (!isMention(address)) text.title = address;
  renderInline(source, node, text, open.to, close.from);
}

function renderTag(text: string, parent: HTMLElement, from: number, to: number): HTMLElement {
  const [, isEnd, name] = HTML.exec(text.toLowerCase()) ?? [];
  if (isEnd && parent.localName === name) return parent.parentElement!;
  if (name === undefined || isEnd) parent.append(sourceTextNode(text, from, to));
  else if (name === "br") parent.append(createEl("br"));
  else return parent.appendChild(createEl(name as "kbd" | "sub" | "sup"));
  return parent;
}
