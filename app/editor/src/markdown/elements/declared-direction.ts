/** Finds the `dir` attribute of the HTML around a piece of Markdown, as in `<div dir="rtl">`. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Text } from "@codemirror/state";
import type { Tree } from "@lezer/common";

import { type Direction, hasRtl } from "../../base/text/script.ts";
import { type Tag, tagsIn } from "./html-tags.ts";

const ATTRIBUTE = /(?:^|\s)dir\s*=\s*["']?\s*(?:rtl|ltr)/i;
/** The elements whose `dir` the server obeys. */
const ELEMENTS = /^(div|p|section|figure|figcaption|center|table|caption|tr|td|th|ul|ol|li|dl|dt|dd|h[1-6])$/;

/** From this offset on, the direction is this one. */
interface Switch {
  at: number;
  direction: Direction | null;
}

const hasAttribute = searchFor((piece) => ATTRIBUTE.test(piece));
const hasRtlLetter = searchFor(hasRtl);
const switches = new WeakMap<Tree, Switch[]>();

/** Whether anything in a text can run from right to left. In most texts nothing can, and a key then costs nothing more. */
export function mayRunRtl(text: Text): boolean {
  return hasRtlLetter(text) || hasAttribute(text);
}

/** Returns what a tag's own attribute says. */
export function directionOfTag({ name, attributes }: Tag): Direction | null {
  const value = attributes.get("dir")?.trim().toLowerCase();
  return ELEMENTS.test(name) && (value === "rtl" || value === "ltr") ? value : null;
}

/** Returns the direction that the elements around an offset declare. */
export function declaredDirection(state: EditorState, offset: number): Direction | null {
  if (!hasAttribute(state.doc)) return null;
  const tree = syntaxTree(state);
  const found = switches.get(tree) ?? findSwitches(state, tree);
  switches.set(tree, found);
  return found.findLast(({ at }) => at <= offset)?.direction ?? null;
}

/** An edit replaces only a few pieces of a text, so only those are searched again. */
function searchFor(isIn: (piece: string) => boolean): (text: Text) => boolean {
  const searched = new WeakMap<Text, boolean>();
  const search = (text: Text): boolean => {
    let has = searched.get(text);
    if (has === undefined) {
      has = text.children?.some(search) ?? isIn(text.toString());
      searched.set(text, has);
    }
    return has;
  };
  return search;
}

function findSwitches(state: EditorState, tree: Tree): Switch[] {
  const found: Switch[] = [];
  const open: { name: string; direction: Direction | null }[] = [];
  const block = tree.cursor();
  for (let more = block.firstChild(); more; more = block.nextSibling()) {
    const isHtml = block.name === "HTMLBlock";
    // An end tag also counts in a paragraph.
    if (!isHtml && (open.length === 0 || block.name !== "Paragraph")) continue;
    for (const { from, to } of isHtml ? [block] : block.node.getChildren("HTMLTag")) {
      for (const tag of tagsIn(state.sliceDoc(from, to), from)) {
        const same = open.findLastIndex(({ name }) => name === tag.name);
        if (tag.isEnd && same >= 0) open.length = same;
        else if (!tag.isEnd && isHtml && ELEMENTS.test(tag.name))
          open.push({ name: tag.name, direction: directionOfTag(tag) ?? open.at(-1)?.direction ?? null });
        const direction = open.at(-1)?.direction ?? null;
        if (direction !== (found.at(-1)?.direction ?? null)) found.push({ at: tag.to, direction });
      }
    }
  }
  return found;
}
