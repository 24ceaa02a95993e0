/**
 * Finds the blocks that the browser has translated. Their words no longer map to the source, so only a whole block does. Chrome puts translated words
 * into `<font>` elements, which the server never writes.
 */
import { elementOf } from "./geometry.ts";

export function isTranslated(element: Element): boolean {
  return element.getElementsByTagName("font").length > 0;
}

/** Returns the blocks in which a range selects words, if any of them is translated. */
export function translatedBlocks(root: Element, range: Range): HTMLElement[] {
  if (!isTranslated(root)) return [];
  const blocks = new Set<HTMLElement>();
  const walker = document.createTreeWalker(elementOf(range.commonAncestorContainer)!, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const block = selectsWords(range, node as Text) && node.parentElement!.closest<HTMLElement>("[data-b]");
    if (block) blocks.add(block);
  }
  return [...blocks].some(isTranslated) ? [...blocks] : [];
}

function selectsWords(range: Range, node: Text): boolean {
  const [from, to] = [node === range.startContainer ? range.startOffset : 0, node === range.endContainer ? range.endOffset : node.length];
  return range.intersectsNode(node) && node.data.slice(from, to).trim() !== "";
}

/** Calls back when a part of the text is translated or restored. Returns the function that stops. */
export function watchTranslation(root: Element, changed: () => void): () => void {
  const hasFont = (node: Node): boolean => node instanceof Element && (node.matches("font") || isTranslated(node));
  const observer = new MutationObserver((records) => {
    if (records.some(({ addedNodes, removedNodes }) => [...addedNodes, ...removedNodes].some(hasFont))) changed();
  });
  observer.observe(root, { childList: true, subtree: true });
  return () => observer.disconnect();
}
