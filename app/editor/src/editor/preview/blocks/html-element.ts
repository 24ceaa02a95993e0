/** Creates the elements and text of allowed HTML. Only the attributes that are read here reach the page, and no address does. */
import { emojiIn } from "../../../markdown/elements/emoji.ts";
import { decodeEntities, type Tag } from "../../../markdown/elements/html-tags.ts";
import { addressOf, pictureOfTag } from "../../../markdown/elements/picture.ts";
import { createEl } from "../../../base/dom/dom.ts";
import type { Lookups } from "../lookups.ts";
import { sourceTextNode } from "../../basics/mouse-selection.ts";
import { pictureElement } from "./picture-element.ts";

/** The source of a drawn block, and what it may refer to. */
export interface BlockSource {
  source: string;
  lookups: Lookups;
}

const ALIGNS: ReadonlyMap<string, string> = new Map(Object.entries({ left: "cm-start", center: "cm-centre", right: "cm-end" }));
/** One cell must not make the browser lay out thousands of columns. */
const MAX_SPAN = 100;

/** `name` must be from an allow list. `address` takes the place of an `<img>`'s own. */
export function elementFor({ lookups }: BlockSource, name: string, tag: Tag, address?: string): HTMLElement {
  const element = name === "img" ? imageFor(tag, lookups, address ?? addressOf(tag)) : document.createElement(name);
  const { attributes } = tag;
  const align = ALIGNS.get(attributes.get("align")?.toLowerCase() ?? "");
  if (align) element.classList.add(align);
  if (name === "a" && attributes.has("href"))
    Object.assign(element, { className: "cm-link", title: decodeEntities(attributes.get("href")!) });
  if (element instanceof HTMLOListElement) element.start = parseInt(attributes.get("start") ?? "", 10) || 1;
  if (element instanceof HTMLTableCellElement) {
    const span = (key: string): number => Math.min(MAX_SPAN, Math.max(1, parseInt(attributes.get(key) ?? "", 10) || 1));
    Object.assign(element, { colSpan: span("colspan"), rowSpan: span("rowspan") });
  }
  return element;
}

function imageFor(tag: Tag, lookups: Lookups, address: string): HTMLElement {
  const picture = pictureOfTag(tag, lookups, address);
  return picture
    ? pictureElement(picture, tag.from)
    : createEl("span", "cm-image", decodeEntities(tag.attributes.get("alt") ?? "") || address);
}

/** Returns the text nodes of a range, with each emoji in a node of its own so that the others keep their offsets. */
export function textWithEmoji({ source, lookups }: BlockSource, from: number, to: number): Text[] {
  const nodes: Text[] = [];
  let at = from;
  const write = (end: number, text = source.slice(at, end)): void => {
    if (at < end) nodes.push(sourceTextNode(text, at, end));
    at = end;
  };
  for (const code of emojiIn(source.slice(from, to), lookups.emoji)) {
    write(from + code.from);
    write(from + code.to, code.emoji);
  }
  write(to);
  return nodes;
}
