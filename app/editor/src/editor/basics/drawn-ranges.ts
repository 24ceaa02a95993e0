/** Finds source ranges in drawn blocks, where CodeMirror's own marks and coordinates do not reach. */
import type { EditorView } from "@codemirror/view";

import { BLOCK_CLASS, sourceRangeOf } from "./mouse-selection.ts";

/** A block that is drawn in place of its source. */
export interface DrawnBlock {
  box: HTMLElement;
  from: number;
  to: number;
}

/** Returns the drawn blocks in the viewport, without the previews below a source that is being edited. */
export function drawnBlocks(view: EditorView): DrawnBlock[] {
  return [...view.contentDOM.querySelectorAll<HTMLElement>(`:scope > .${BLOCK_CLASS}`)].flatMap((box) => {
    const at = view.posAtDOM(box);
    const { from, to } = view.lineBlockAt(at);
    return at === from ? [{ box, from, to }] : [];
  });
}

export function isTable({ box }: DrawnBlock): boolean {
  return box.classList.contains("cm-table");
}

/** Returns what a drawn table shows of a source range. For source that it hides, such as a link's address, that is the cell. */
export function rangeInTable(table: DrawnBlock, from: number, to: number): Range | null {
  const [start, end] = [from - table.from, to - table.from];
  const cells = cellsOf(table);
  const cell = cells.findLast((each) => Number(each.dataset["at"]) <= start) ?? cells[0];
  if (!cell) return null;
  const range = document.createRange();
  range.selectNodeContents(cell);
  const walker = document.createTreeWalker(table.box, NodeFilter.SHOW_TEXT);
  walker.currentNode = cell;
  let isStarted = false;
  for (let node = walker.nextNode() as Text | null; node; node = walker.nextNode() as Text | null) {
    const source = sourceRangeOf(node);
    if (!source || source.to <= start) continue;
    if (source.from >= end) break;
    if (!isStarted) range.setStart(node, Math.min(node.length, Math.max(0, start - source.from)));
    range.setEnd(node, Math.min(node.length, end - source.from));
    isStarted = true;
  }
  return range;
}

/** The cells of a drawn table. Each has its offset in the table's source as `data-at`. */
export function cellsOf({ box }: DrawnBlock): HTMLElement[] {
  return [...box.querySelectorAll<HTMLElement>(":is(caption, th, td)[data-at]")];
}

/** Returns the viewport top of a position in a drawn table, or null if it is in none. */
export function topInTable(blocks: readonly DrawnBlock[], at: number): number | null {
  const table = blocks.find((block) => block.from <= at && at <= block.to && isTable(block));
  const range = table && rangeInTable(table, at, at + 1);
  if (!range) return null;
  // An empty cell has no text to measure.
  return (range.getClientRects()[0] ?? range.startContainer.parentElement!.getBoundingClientRect()).top;
}
