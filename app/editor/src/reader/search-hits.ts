/** Shows the passage of a search result. Its link names the words as `#found=one+two`, and those around them as `&near=…`. */
import { expandAncestors } from "../ui/dom.ts";
import { goTo } from "../viewport/focus.ts";

/** Scripts in which a word can begin anywhere. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}ー]/gu;

/** The link already scrolled to, so that re-rendering the text does not scroll again. */
let scrolledLink = "";

/** Also does so when such a link leads to the page that is already shown. Returns a cleanup function. */
export function revealSearchHits(root: HTMLElement): () => void {
  // No event fires when the app changes the URL.
  const onClick = ({ target }: MouseEvent): void => {
    const link = target instanceof Element ? target.closest("a") : null;
    if (link?.pathname === location.pathname) reveal(root, link.hash, true);
  };
  addEventListener("click", onClick);
  // A page that was just opened is at its top.
  reveal(root, location.hash, scrolledLink !== location.href || scrollY === 0);
  scrolledLink = location.href;
  return () => removeEventListener("click", onClick);
}

/** Opens every `<details>` that holds a found word, and scrolls to the block that has most of the words. */
function reveal(root: HTMLElement, hash: string, scrolls: boolean): void {
  const parts = new URLSearchParams(hash.slice(1));
  const [found, near] = [wordsOf(parts.get("found")), wordsOf(parts.get("near"))];
  if (found.length === 0) return;
  const blocks = new Set<HTMLElement>();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const parent = node.parentElement;
    if (!parent || countIn(node, found) === 0) continue;
    expandAncestors(parent);
    blocks.add(parent.closest<HTMLElement>("p, li, tr, pre, h1, h2, h3, h4, h5, h6, [data-b]") ?? parent);
  }
  if (!scrolls || near.length === 0) return;
  const [best] = [...blocks].map((block) => ({ block, count: countIn(block, near) })).sort((a, b) => b.count - a.count);
  // The router scrolls to the top of a new page first.
  if (best) requestAnimationFrame(() => goTo(best.block, "center"));
}

function countIn(node: Node, wanted: readonly string[]): number {
  const text = node.textContent ?? "";
  const words = new Set(wordsOf(text.replace(UNSPACED, " ")));
  return wanted.filter((word) => (word.search(UNSPACED) === 0 ? text.includes(word) : words.has(word))).length;
}

function wordsOf(text: string | null): string[] {
  return text?.toLowerCase().match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];
}
