/** Shows the passage of a search result, and highlights the found words in it. */
import { expandAncestors } from "../../base/dom/dom.ts";
import { isReturning } from "../../base/viewport/place/return.ts";
import { goToWords } from "../../base/viewport/words.ts";
import { bestPassage, parseFoundLink, quotedMatch, type FoundLink, type Passage } from "./found-passage.ts";

const NAME = "found-words";
const BLOCKS = "p, li, tr, pre, summary, dt, dd, h1, h2, h3, h4, h5, h6, [data-b]";
/** The router changes the address within this many frames of a click. */
const ROUTER_FRAMES = 30;

/** The fragment already scrolled to, so that re-rendering the text does not scroll again. */
let scrolledHash = "";
/** That of the text on the page. */
let shown: { reveal(): void } | null = null;

/** Also does so when such a link leads to the text that is already shown. Call `refresh` after the DOM changes and `stop` to clean up. */
export function revealSearchHits(root: HTMLElement): { refresh(): void; stop(): void } {
  let block: HTMLElement | null = null;
  let link: FoundLink | null = null;
  let ranges: Range[] = [];
  let quoted: Range | null = null;
  const refresh = (): void => {
    ranges = block && link ? findWords(block, link) : [];
    quoted = (block && link && ranges[quotedMatch(cutBefore(block, ranges), link)]) ?? null;
    // Older browsers only scroll to it.
    if (typeof Highlight === "undefined" || !("highlights" in CSS)) return;
    if (ranges.length === 0) return void CSS.highlights.delete(NAME);
    CSS.highlights.set(NAME, new Highlight(...ranges));
  };
  const reveal = (): void => {
    link = parseFoundLink(location.hash);
    const found = link && bestPassage(passagesOf(root), link)?.element;
    // A code block's wrapper outlasts its highlighting, and a diagram's its drawing.
    block = (found?.matches("pre") ? found.closest<HTMLElement>("[data-b]") : null) ?? found ?? null;
    refresh();
    if (!found) return;
    expandAncestors(found);
    // A page that was just opened is at its top.
    if (scrolledHash === location.hash && scrollY > 0) return;
    scrolledHash = location.hash;
    // The router scrolls to the top of a new page first.
    requestAnimationFrame(() => {
      if (!block || isReturning()) return;
      goToWords(block, () => quoted);
      if (ranges.length > 0) hideRingOnce(block);
    });
  };
  const own = (shown = { reveal });
  // It stays, so that a link which is chosen again from any other page scrolls again.
  addEventListener("click", onClick);
  reveal();
  return {
    refresh,
    stop() {
      block = null;
      if (shown !== own) return;
      shown = null;
      refresh();
    },
  };
}

/** The highlighted words show where the reader is. */
function hideRingOnce(block: HTMLElement): void {
  block.toggleAttribute("data-found", true);
  block.addEventListener("blur", () => block.removeAttribute("data-found"), { once: true });
}

/** No event fires when the app changes the URL. */
function onClick({ target, ctrlKey, metaKey, shiftKey }: MouseEvent): void {
  const link = target instanceof Element ? target.closest("a") : null;
  // A link in a diagram is an SVG element, which has no `hash`.
  if (!(link instanceof HTMLAnchorElement) || ctrlKey || metaKey || shiftKey || !parseFoundLink(link.hash)) return;
  scrolledHash = "";
  if (textOf(link) !== textOf(location)) return;
  const wait = (frames: number): void => {
    if (location.hash === link.hash) shown?.reveal();
    else if (frames > 0) requestAnimationFrame(() => wait(frames - 1));
  };
  requestAnimationFrame(() => wait(ROUTER_FRAMES));
}

/** Names the text at an address. A first proposal also lives at its design's address, and Read shows the live text unless told otherwise. */
function textOf({ pathname, search }: Pick<Location, "pathname" | "search">): string {
  return `${pathname.replace(/\/proposals\/1(?=\/)/, "")} ${new URLSearchParams(search).get("text") ?? "live"}`;
}

/** Returns each block with its own text, without that of the blocks in it. */
function passagesOf(root: HTMLElement): Iterable<Passage & { element: HTMLElement }> {
  const passages = new Map<HTMLElement, Passage & { element: HTMLElement }>();
  for (const node of textNodes(root)) {
    const element = node.parentElement!.closest<HTMLElement>(BLOCKS) ?? node.parentElement!;
    const passage = passages.get(element) ?? { element, text: "", isContents: element.closest("li, p") !== null };
    // Nothing else parts the words of two cells.
    passage.text += element.matches("tr") ? ` ${node.data}` : node.data;
    passage.isContents &&= !/\p{L}/u.test(node.data) || node.parentElement!.closest("a[href^='#']") !== null;
    passages.set(element, passage);
  }
  return passages.values();
}

function findWords(block: HTMLElement, { words }: FoundLink): Range[] {
  return textNodes(block).flatMap((node) =>
    [...node.data.matchAll(words)].map(({ 0: word, index }) => {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      return range;
    }),
  );
}

/** Returns a block's text in pieces, cut before each of the ranges. */
function cutBefore(block: HTMLElement, ranges: Range[]): string[] {
  return [...ranges, null].map((next, index) => {
    const [piece, last] = [new Range(), ranges[index - 1]];
    piece.selectNodeContents(block);
    if (last) piece.setStart(last.startContainer, last.startOffset);
    if (next) piece.setEnd(next.startContainer, next.startOffset);
    return String(piece);
  });
}

function textNodes(root: HTMLElement): Text[] {
  const nodes: Text[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) if (!walker.currentNode.parentElement?.closest("button, svg")) nodes.push(walker.currentNode as Text);
  return nodes;
}
