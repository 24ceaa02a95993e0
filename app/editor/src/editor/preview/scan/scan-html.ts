/** Preview of HTML tags among words, and in the HTML blocks that are shown line by line. */
import type { SyntaxNodeRef } from "@lezer/common";

import { INLINE_TAGS, tagsIn, type Tag } from "../../../markdown/elements/html-tags.ts";
import { pictureOfTag } from "../../../markdown/elements/picture.ts";
import { previewedBlocks } from "../blocks/blocks.ts";
import { lookupsOf } from "../lookups.ts";
import { addLineClass, canReplace, hide, type ScanContext } from "./piece.ts";

/** By the element that a tag stands for. */
const CLASSES: Readonly<Record<string, string>> = {
  b: "cm-strong",
  i: "cm-em",
  var: "cm-em",
  s: "cm-strike",
  u: "cm-underline",
  code: "cm-inline-code",
  kbd: "cm-kbd",
  sub: "cm-sub",
  sup: "cm-sup",
  small: "cm-small",
  summary: "cm-summary",
};

/** Collects the visible tags during a tree walk, and pairs those that have the same parent. */
export class HtmlTags {
  readonly #scan: ScanContext;
  readonly #byParent = new Map<string, Tag[]>();

  constructor(scan: ScanContext) {
    this.#scan = scan;
  }

  /** Returns whether the node is HTML. */
  enter(node: SyntaxNodeRef): boolean {
    const isBlock = node.name === "HTMLBlock";
    if (!isBlock && node.name !== "HTMLTag") return false;
    const scan = this.#scan;
    if (isBlock) addLineClass(scan, node.from, node.to, () => "cm-html");
    // A block that can be drawn shows its lines only to be edited.
    if (hasPreview(scan, node)) return true;
    const [from, to] = isBlock ? [Math.max(node.from, scan.from), Math.min(node.to, scan.to)] : [node.from, node.to];
    const parent = isBlock ? node : node.node.parent!;
    const key = `${parent.from} ${parent.name}`;
    if (!this.#byParent.has(key)) this.#byParent.set(key, []);
    for (const tag of tagsIn(scan.state.sliceDoc(from, to), from)) this.#byParent.get(key)!.push(tag);
    return true;
  }

  /** Adds the pieces. A tag without its partner stays as it is. */
  finish(): void {
    for (const tags of this.#byParent.values()) {
      const open = new Map<string, Tag[]>();
      for (const tag of tags) {
        const same = open.get(tag.name) ?? open.set(tag.name, []).get(tag.name)!;
        if (!tag.isEnd) same.push(tag);
        else if (same.length > 0) scanPair(this.#scan, same.pop()!, tag);
        if (!tag.isEnd) scanEmpty(this.#scan, tag);
      }
    }
  }
}

function hasPreview({ state }: ScanContext, { from }: SyntaxNodeRef): boolean {
  const next = previewedBlocks(state).iter(from);
  return next.value !== null && next.from <= from;
}

function scanPair(scan: ScanContext, open: Tag, close: Tag): void {
  const name = open.name === "summary" ? open.name : INLINE_TAGS.get(open.name);
  if (name === undefined) return;
  const href = name === "a" ? open.attributes.get("href") : undefined;
  const style = href === undefined ? { class: CLASSES[name] ?? "" } : { class: "cm-link", title: href };
  if (style.class !== "") scan.pieces.push({ kind: "mark", from: open.to, to: close.from, ...style });
  // Only an anchor is meant to be empty.
  if (scan.touched(open.from, close.to) || (open.to === close.from && name !== "a")) return;
  if (!canReplace(scan, open.from, open.to) || !canReplace(scan, close.from, close.to)) return;
  hide(scan, open.from, open.to);
  hide(scan, close.from, close.to);
}

/** Handles the elements that have no end tag. */
function scanEmpty(scan: ScanContext, tag: Tag): void {
  const { name, from, to } = tag;
  if (!/^(img|br|source)$/.test(name) || !canReplace(scan, from, to)) return;
  if (name === "img") {
    const picture = pictureOfTag(tag, lookupsOf(scan.state));
    scan.pieces.push(picture ? { kind: "picture", from, to, picture } : { kind: "mark", from, to, class: "cm-image" });
  } else if (name === "source" || scan.state.sliceDoc(to, scan.state.doc.lineAt(to).to).trim() === "") {
    hide(scan, from, to);
  } else {
    scan.pieces.push({ kind: "break", from, to });
  }
}
