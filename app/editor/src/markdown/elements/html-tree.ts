/** Builds the tree of an HTML block from the allowed tags. Every other tag stays text, as in the rendered text. */
import { INLINE_TAGS, tagsIn, type Tag } from "./html-tags.ts";

/** A range of the source that is shown as text. `isRaw` marks a comment or a tag that is not allowed. */
export interface HtmlText {
  from: number;
  to: number;
  isRaw: boolean;
}

/** An allowed element. `name` is from the allow list, whatever the tag says. */
export interface HtmlElement {
  name: string;
  tag: Tag;
  children: HtmlNode[];
}

/** A part of an HTML block. */
export type HtmlNode = HtmlElement | HtmlText;

const BLOCKS = /^(table|caption|tr|td|th|div|p|ul|ol|li|dl|dt|dd|h[1-6]|blockquote|pre|hr)$/;
const EMPTY = /^(img|source|br|hr)$/;
/** These only group rows and columns. */
const SKIPPED = /^(thead|tbody|tfoot|colgroup|col)$/;
/** Blocks that mean nothing in parts. A blank line ends an HTML block, also in the middle of one of them. */
const WHOLE = /^(table|ul|ol|dl)$/;
/** Deeper elements are not drawn, as with quotes and lists. */
const MAX_DEPTH = 40;

/** The elements that each part can be in. Opening a part closes everything up to one of them. */
const PARENTS: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({ caption: /^table$/, tr: /^table$/, td: /^(tr|table)$/, th: /^(tr|table)$/, li: /^[uo]l$/, dt: /^dl$/, dd: /^dl$/ }),
);

/** Returns null for a block that is better shown as source: part of a table or list, a fold, or one with nothing to see. */
export function parseHtml(source: string): HtmlNode[] | null {
  const tree = new TreeBuilder(source);
  for (const tag of tagsIn(source)) if (!tree.add(tag)) return null;
  return tree.finish();
}

/** Whether any of the nodes is or holds an element of this name. */
export function hasElement(nodes: readonly HtmlNode[], name: string): boolean {
  return nodes.some((node) => "name" in node && (node.name === name || hasElement(node.children, name)));
}

class TreeBuilder {
  readonly #top: HtmlNode[] = [];
  readonly #open: HtmlElement[] = [];
  #at = 0;
  #hasContent = false;

  constructor(private readonly source: string) {}

  /** Returns whether the block can still be drawn. */
  add(tag: Tag): boolean {
    this.#addText(tag.from);
    this.#at = tag.to;
    if (tag.name === "details" || tag.name === "summary") return false;
    if (SKIPPED.test(tag.name)) return true;
    const name = BLOCKS.test(tag.name) || EMPTY.test(tag.name) ? tag.name : INLINE_TAGS.get(tag.name);
    if (name !== undefined) return tag.isEnd ? this.#close(name) : this.#start(name, tag);
    this.#append({ from: tag.from, to: tag.to, isRaw: true });
    return true;
  }

  finish(): HtmlNode[] | null {
    this.#addText(this.source.length);
    const isWhole = !this.#open.some(({ name }) => WHOLE.test(name));
    return isWhole && this.#hasContent && this.#top[0] && "name" in this.#top[0] ? this.#top : null;
  }

  #start(name: string, tag: Tag): boolean {
    const parents = PARENTS.get(name);
    if (parents) {
      const parent = this.#open.findLastIndex((element) => parents.test(element.name));
      if (parent < 0) return false;
      this.#open.length = parent + 1;
    } else if (BLOCKS.test(name) && this.#open.at(-1)?.name === "p") {
      this.#open.pop();
    }
    const element = { name, tag, children: [] };
    this.#append(element);
    if (!EMPTY.test(name)) this.#open.push(element);
    this.#hasContent ||= /^(img|hr|td|th)$/.test(name);
    return this.#open.length <= MAX_DEPTH;
  }

  /** A surplus end tag closes nothing outside its table. */
  #close(name: string): boolean {
    const at = this.#open.findLastIndex((element) => element.name === name || element.name === "table");
    if (this.#open[at]?.name !== name) return !WHOLE.test(name);
    this.#open.length = at;
    return true;
  }

  #addText(to: number): void {
    const isBlank = this.source.slice(this.#at, to).trim() === "";
    if (this.#at === to || (isBlank && this.#top.length === 0)) return;
    this.#hasContent ||= !isBlank;
    this.#append({ from: this.#at, to, isRaw: false });
  }

  #append(node: HtmlNode): void {
    (this.#open.at(-1)?.children ?? this.#top).push(node);
  }
}
