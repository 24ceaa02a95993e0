/** Keeps the reading position in a rendered text whose HTML is replaced, where the browser has no element left to anchor to. */
import { hold } from "./pin.ts";
import { readingBand } from "../screen.ts";

/** Blocks that look the same before and after code and diagrams are drawn. */
const PLAIN_BLOCKS = "p, li, tr, h1, h2, h3, h4, h5, h6";

/** Call just before the content of `root` is replaced. */
export function holdThroughRedraw(root: HTMLElement): void {
  if (scrollY < 1) return;
  const band = readingBand();
  const before = [...root.querySelectorAll(PLAIN_BLOCKS)];
  const from = before.findIndex((block) => block.getBoundingClientRect().bottom > band.top);
  const shown: { text: string; index: number; y: number }[] = [];
  for (let index = from; before[index]; index++) {
    const { top, height } = before[index]!.getBoundingClientRect();
    if (height > 0) shown.push({ text: before[index]!.textContent, index, y: top });
    if (top > band.bottom) break;
  }
  const redrawn = new MutationObserver(() => {
    redrawn.disconnect();
    const after = [...root.querySelectorAll(PLAIN_BLOCKS)];
    for (const { text, index, y } of shown) {
      const twins = after.flatMap((block, at) => (block.textContent === text ? [{ block, distance: Math.abs(at - index) }] : []));
      const block = twins.sort((a, b) => a.distance - b.distance)[0]?.block;
      if (!block) continue;
      hold({ root, measure: () => (block.isConnected ? block.getBoundingClientRect().top : null), y, mayGrow: true });
      return;
    }
  });
  redrawn.observe(root, { childList: true });
}
