/** The widget that draws a block of harmless HTML, such as a table or a centred picture. */
import type { EditorView } from "@codemirror/view";

import { spellOut } from "../../../markdown/invisible/find.ts";
import { decodeEntities, ENTITY, type Tag } from "../../../markdown/elements/html-tags.ts";
import { hasElement, type HtmlElement, type HtmlNode, type HtmlText } from "../../../markdown/elements/html-tree.ts";
import { addressOf } from "../../../markdown/elements/picture.ts";
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { HeightCache } from "./heights.ts";
import { elementFor, textWithEmoji, type BlockSource } from "./html-element.ts";
import type { Lookups } from "../lookups.ts";
import { RenderedBlock, sourceTextNode } from "../../basics/mouse-selection.ts";

const heights = new HeightCache();
/** The estimate for each line of source before the first render, in px. */
const LINE_HEIGHT = 20;

/** `nodes` is the tree of `source`. */
export class HtmlBlock extends RenderedBlock {
  override readonly staysBelowSource: boolean;

  constructor(
    readonly source: string,
    readonly lookups: Lookups,
    readonly nodes: readonly HtmlNode[],
  ) {
    super();
    this.staysBelowSource = hasElement(nodes, "img") && !hasElement(nodes, "table");
  }

  override eq(other: HtmlBlock): boolean {
    return other.source === this.source && other.lookups === this.lookups;
  }

  override get estimatedHeight(): number {
    return heights.get(this.source) ?? LINE_HEIGHT * this.source.split("\n").length;
  }

  override toDOM(view: EditorView): HTMLElement {
    const isTable = hasElement(this.nodes, "table");
    const box = this.createBox(isTable ? "cm-html-block cm-table" : "cm-html-block");
    // Wide tables scroll, so they must be focusable.
    if (isTable) setAttrs(box, { tabindex: "0", role: "group", "aria-label": "Table" });
    box.append(...this.nodes.flatMap((node) => render(this, node, false)));
    heights.measure(view, box, this.source);
    return box;
  }
}

function render(block: BlockSource, node: HtmlNode, isCode: boolean): Node[] {
  if (!("name" in node)) return renderText(block, node, isCode);
  if (node.name === "source") return [];
  const element = elementFor(block, node.name, node.tag);
  // A click goes to the character under it, or else to the start of the content.
  if (node.name !== "img") element.dataset["at"] = String(node.tag.to);
  const themed = node.name === "picture" ? renderThemed(block, node) : null;
  element.append(...(themed ?? node.children.flatMap((child) => render(block, child, isCode || /^(code|pre)$/.test(node.name)))));
  return [element];
}

/** Returns an image for each theme if a `<picture>` has a source for either. The style sheet shows one of them. */
function renderThemed(block: BlockSource, { children }: HtmlElement): HTMLElement[] | null {
  const tags = children.flatMap((child) => ("tag" in child ? [child.tag] : []));
  const themeOf = ({ attributes }: Tag): string | undefined => /prefers-color-scheme:\s*(\w+)/.exec(attributes.get("media") ?? "")?.[1];
  const image = tags.find(({ name }) => name === "img");
  if (!image || !tags.some(themeOf)) return null;
  return ["dark", "light"].map((theme) => {
    const chosen = tags.find((tag) => themeOf(tag) === theme) ?? image;
    const element = elementFor(block, "img", { ...image, from: chosen.from }, addressOf(chosen));
    element.classList.add(`on-${theme}`);
    return element;
  });
}

function renderText(block: BlockSource, { from, to, isRaw }: HtmlText, isCode: boolean): Node[] {
  const literal = (start: number, end: number): Text[] => [sourceTextNode(block.source.slice(start, end), start, end)];
  if (isRaw) {
    const raw = createEl("span", "cm-html");
    raw.append(...literal(from, to));
    return [raw];
  }
  const words = (start: number, end: number): Text[] => (isCode ? literal(start, end) : textWithEmoji(block, start, end));
  const nodes: Text[] = [];
  let at = from;
  for (const { 0: entity, index } of block.source.slice(from, to).matchAll(ENTITY)) {
    const start = from + index;
    nodes.push(...words(at, start), sourceTextNode(spellOut(decodeEntities(entity)), start, start + entity.length));
    at = start + entity.length;
  }
  return [...nodes, ...words(at, to)];
}
