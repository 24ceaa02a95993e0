/** Renders a table cell as the server does. It builds DOM nodes, so document text is never parsed as HTML. */
import type { SyntaxNode } from "@lezer/common";

import { createEl } from "../ui/dom.ts";
import { spellOut } from "../invisible/find.ts";
import { isMention } from "../references/names.ts";
import { decodeEntities, INLINE_TAGS, tagsIn } from "../markdown/html-tags.ts";
import { texIn } from "../markdown/maths-syntax.ts";
import { parsePicture } from "../markdown/picture.ts";
import { elementFor, textWithEmoji, type BlockSource } from "./html-element.ts";
import { sourceTextNode } from "./mouse-selection.ts";
import { pictureElement } from "./picture-element.ts";

/** The class of a design name in a cell. `plugins/design-links.ts` decides whether it is a link. */
export const NAME_IN_CELL = "cm-name-in-cell";

const TAGS: Readonly<Record<string, "em" | "strong" | "code" | "del">> = { Emphasis: "em", StrongEmphasis: "strong", InlineCode: "code", Strikethrough: "del" };

/** Renders a node's content, or part of it, into an element. */
export function renderInline(block: BlockSource, node: SyntaxNode, into: HTMLElement, from = node.from, to = node.to): void {
  let parent = into;
  let at = from;
  const write = (end: number): void => {
    if (at >= end) return;
    // In a cell, pipes are escaped even inside code.
    if (node.name === "InlineCode") parent.append(sourceTextNode(block.source.slice(at, end).replaceAll("\\|", "|"), at, end));
    else parent.append(...textWithEmoji(block, at, end));
  };
  for (let child = node.firstChild; child; child = child.nextSibling) {
    if (child.from < at || child.to > to) continue;
    write(child.from);
    if (child.name === "HTMLTag") parent = renderTag(block, child, parent, into);
    else renderNode(block, child, parent);
    at = child.to;
  }
  write(to);
}

function renderNode(block: BlockSource, node: SyntaxNode, parent: HTMLElement): void {
  const { source, lookups } = block;
  const { name, from, to } = node;
  const text = source.slice(from, to);
  const add = <Name extends keyof HTMLElementTagNameMap>(tag: Name, className = "") => parent.appendChild(createEl(tag, className));
  if (name in TAGS) renderInline(block, node, add(TAGS[name]!));
  else if (name === "Link") renderLink(block, node, parent);
  else if (name === "FootnoteReference") renderInline(block, node, add("span", "cm-note-reference"));
  else if (name === "Autolink") renderInline(block, node, parent);
  else if (name === "URL") add("span", "cm-link").append(sourceTextNode(text, from, to));
  else if (name === "DesignName") add("span", NAME_IN_CELL).append(sourceTextNode(text, from, to));
  else if (name === "Entity") parent.append(sourceTextNode(spellOut(decodeEntities(text)), from, to));
  else if (name === "Escape") parent.append(sourceTextNode(text.slice(1), from + 1, to));
  else if (name.endsWith("Maths")) {
    const tex = add("span", "cm-maths");
    tex.dataset["at"] = String(from);
    tex.textContent = texIn(text);
  } else if (name === "Image") {
    const picture = parsePicture((begin, end) => source.slice(begin, end), node, lookups);
    parent.append(picture ? pictureElement(picture, from) : sourceTextNode(text, from, to));
  } else if (!name.endsWith("Mark")) {
    parent.append(sourceTextNode(text, from, to));
  }
}

/** Renders a link's text. A bare `[text]` may not be a link and is left as it is. */
function renderLink(block: BlockSource, node: SyntaxNode, parent: HTMLElement): void {
  const { source } = block;
  const [open, close] = node.getChildren("LinkMark");
  const url = node.getChild("URL");
  if (!open || !close || (!url && !node.getChild("LinkLabel"))) return void parent.append(sourceTextNode(source.slice(node.from, node.to), node.from, node.to));
  const address = url ? source.slice(url.from, url.to) : "";
  const text = parent.appendChild(createEl("span", isMention(address) ? "cm-mention" : "cm-link"));
  if (!isMention(address)) text.title = address;
  renderInline(block, node, text, open.to, close.from);
}

/** Returns the element that later content goes into, which changes when a tag opens or closes. No tag closes `outermost`. */
function renderTag(block: BlockSource, { from, to }: SyntaxNode, parent: HTMLElement, outermost: HTMLElement): HTMLElement {
  const text = block.source.slice(from, to);
  const [tag] = tagsIn(text, from);
  const name = tag && (INLINE_TAGS.get(tag.name) ?? /^(br|img|source)$/.exec(tag.name)?.[0]);
  if (tag?.isEnd && parent !== outermost && parent.localName === name) return parent.parentElement!;
  if (!tag || !name || tag.isEnd) parent.append(sourceTextNode(text, from, to));
  else if (INLINE_TAGS.has(name)) return parent.appendChild(elementFor(block, name, tag));
  else if (name !== "source") parent.append(elementFor(block, name, tag));
  return parent;
}
