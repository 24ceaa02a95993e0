/** Finds a thread's passage in the rendered text. */
import type { ReadThread } from "../../base/contract/contract.ts";
import { drawingOf, elementOf, FRAME, outerBlockOf, rangeAround, startOf } from "../text/geometry.ts";
import { layersIn, partsOf, smallestAround } from "../text/parts.ts";
import { boundsOf } from "../text/runs.ts";
import { REMOVED, type TextSource } from "../text/text-source.ts";

/** Removed items and the lines of a source comparison have no `data-b`. */
const BLOCK = "[data-b], li, tr";

export interface ShownPassage {
  thread: ReadThread;
  range: Range;
  /** What is highlighted. Empty for a deleted passage, whose range is the block at its spot. */
  painted: Range[];
  /** The part of a diagram, or the frame of a diagram or picture, if that is all of the passage. */
  drawing: Element | null;
  /** The children of the root in which it starts and ends. */
  outer: [Element, Element];
}

/** Returns null only if the text is empty. */
export function locate(root: HTMLElement, source: TextSource, thread: ReadThread): ShownPassage | null {
  const { from, to, old } = thread;
  const kept = from < to ? source.shown.rangeOf(from, to) : null;
  const text = kept ?? (old && old[0] < old[1] ? source.old?.rangeOf(old[0], old[1]) : null);
  const found = text ?? spotOf(source, from);
  if (!found) return null;
  const part = text && thread.kind !== "suggestion" ? partFor(root, text, kept ? [from, to] : old!, !kept) : null;
  const drawing = part ?? (text ? drawnAs(text, kept ? to - from : 0) : null);
  // The difference of an architecture stands above the whole text, and cards must keep the order of their passages.
  const range = drawing && !drawing.closest(".model-difference") ? rangeAround(drawing) : found;
  const painted = kept && source.old ? withoutRemoved(kept) : text ? [text] : [];
  return { thread, range, painted, drawing, outer: [outerBlockOf(root, startOf(range)), outerBlockOf(root, range.endContainer)] };
}

/** Returns the innermost block that holds a passage, or its first if it spans several. */
export function blockOf({ range }: ShownPassage): Element | null {
  const frame = elementOf(range.commonAncestorContainer)?.closest(`div${FRAME}`);
  if (frame) return frame;
  return elementOf(range.commonAncestorContainer)?.closest(BLOCK) ?? startOf(range).closest(BLOCK);
}

function spotOf(source: TextSource, offset: number): Range | null {
  const character = source.shown.characterAt(offset);
  const block = character && startOf(character).closest(BLOCK);
  return block ? rangeAround(block) : character;
}

/** Until an architecture's parts have been measured, its frame stands for them, so that its source stays folded. */
function partFor(root: HTMLElement, text: Range, [from, to]: [number, number], isOld: boolean): Element | null {
  if (!startOf(text).closest("pre")) return null;
  const part = layersIn(root)
    .map((layer) => layer.find(from, to, isOld))
    .find(Boolean);
  const model = part || isOld ? null : root.querySelector("div[data-parts]");
  return part ?? (smallestAround(partsOf(model), from, to) && model?.closest(FRAME)) ?? null;
}

/** A passage in a diagram's source is shown on the diagram if that source is hidden, or if it is all of it. */
function drawnAs(range: Range, length: number): Element | null {
  const frame = elementOf(range.commonAncestorContainer)?.closest(FRAME);
  if (frame) return frame;
  const source = elementOf(range.commonAncestorContainer)?.closest("pre");
  const bounds = source && boundsOf(source);
  return source && (source.hidden || (bounds && length >= bounds.to - bounds.from)) ? drawingOf(source) : null;
}

/** Splits a range around the removed words in it, which are not part of the new text. */
function withoutRemoved(range: Range): Range[] {
  const parts: Range[] = [];
  const rest = range.cloneRange();
  for (const removed of elementOf(range.commonAncestorContainer)?.querySelectorAll(REMOVED) ?? []) {
    if (rest.comparePoint(removed, 0) !== 0) continue;
    const part = rest.cloneRange();
    part.setEndBefore(removed);
    parts.push(part);
    rest.setStartAfter(removed);
  }
  return [...parts, rest];
}
