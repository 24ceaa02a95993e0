/** The rendered text as one string, with a mapping back to the DOM. */
import { TEX } from "./runs.ts";
import { findPassage } from "../../embeds/passage/find.ts";
import type { Passage } from "../../embeds/passage/link.ts";

/** A text node, or a rendered formula that stands for its source, and its range in the string. */
interface Segment {
  node: Text | HTMLElement;
  from: number;
  to: number;
}

export class PageText {
  readonly text: string;
  readonly #segments: Segment[] = [];

  /** `omitted` selects elements that do not count, such as the other side of a comparison. */
  constructor(root: HTMLElement, omitted = "") {
    const content: string[] = [];
    let at = 0;
    const add = (node: Text | HTMLElement, text: string) => {
      content.push(text);
      this.#segments.push({ node, from: at, to: (at += text.length) });
    };
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT, (node) => filterNode(node, omitted));
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      if (node instanceof Text) add(node, node.data);
      else if (node instanceof HTMLElement && node.dataset[TEX] !== undefined) add(node, node.dataset[TEX]);
    }
    this.text = content.join("");
  }

  /** Returns the DOM range for part of the string. */
  range(from: number, to: number): Range | null {
    const first = this.#segments.find((piece) => piece.to > from);
    const last = this.#segments.findLast((piece) => piece.from < to);
    if (!first || !last) return null;
    const range = document.createRange();
    if (first.node instanceof Text) range.setStart(first.node, from - first.from);
    else range.setStartBefore(first.node);
    if (last.node instanceof Text) range.setEnd(last.node, to - last.from);
    else range.setEndAfter(last.node);
    return range;
  }
}

/** Skips buttons, SVGs and the inside of rendered formulas. */
function filterNode(node: Node, omitted: string): number {
  if (omitted !== "" && node instanceof Element && node.matches(omitted)) return NodeFilter.FILTER_REJECT;
  if (node instanceof HTMLButtonElement || node instanceof SVGSVGElement) return NodeFilter.FILTER_REJECT;
  return node.parentElement?.closest(`[data-${TEX}]`) ? NodeFilter.FILTER_REJECT : NodeFilter.FILTER_ACCEPT;
}

/** Finds a passage in one of the texts in `root`, unchanged if possible. `sides` has, for each text, a selector of what is not part of it. */
export function locatePassage(root: HTMLElement, sides: readonly string[], passage: Passage): { range: Range; changed: boolean } | null {
  const matches = sides.flatMap((omitted) => {
    const page = new PageText(root, omitted);
    const found = findPassage(page.text, passage);
    const range = found && page.range(found.from, found.to);
    return found && range ? [{ range, changed: found.changed }] : [];
  });
  return matches.find(({ changed }) => !changed) ?? matches[0] ?? null;
}
