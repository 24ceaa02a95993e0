/** Tells which changes of a comparison no thread is about. */
import type { ReadThread } from "../bridge/contract.ts";
import { boundsOf, runOf, type SourceRange } from "./runs.ts";
import { isRemoved } from "./text-source.ts";

/** Only the first mark of a change has its number, so the marks after it belong to it. */
const MARKS = ".change, ins.block, del.block, tr.ins, tr.del";

/** The blocks of one change, in each of the two texts. */
export interface Change {
  number: number;
  new: SourceRange[];
  old: SourceRange[];
}

export function findChanges(root: HTMLElement): Change[] {
  const changes: Change[] = [];
  for (const mark of root.querySelectorAll<HTMLElement>(MARKS)) {
    const number = /^change-(\d+)$/.exec(mark.id)?.[1];
    if (number !== undefined) changes.push({ number: Number(number), new: [], old: [] });
    const [change, block] = [changes.at(-1), blockOf(mark)];
    if (!change || !block) continue;
    for (const part of [block, ...block.querySelectorAll<HTMLElement>("[data-b], [data-s]")]) {
      const range = boundsOf(part) ?? (part.dataset["s"] === undefined ? null : runOf(part));
      if (range) extend(isRemoved(part) ? change.old : change.new, range);
    }
  }
  return changes;
}

/** Returns the numbers of the changes that touch none of the threads' passages. */
export function uncovered(changes: readonly Change[], threads: readonly ReadThread[]): number[] {
  const isCovered = (change: Change): boolean =>
    threads.some(({ from, to, old }) => touches(change.new, from, to) || (old != null && touches(change.old, old[0], old[1])));
  return changes.filter((change) => !isCovered(change)).map(({ number }) => number);
}

function touches(ranges: readonly SourceRange[], from: number, to: number): boolean {
  return ranges.some((range) => (from === to ? range.from <= from && from <= range.to : range.from < to && from < range.to));
}

/** A label stands before the block that it is about, or inside it where HTML allows nothing else. */
function blockOf(mark: HTMLElement): HTMLElement | null {
  if (mark.matches(".block, tr")) return mark;
  const labelled = mark.matches(".label") ? mark.nextElementSibling : null;
  return labelled instanceof HTMLElement && labelled.matches("[data-b], div") ? labelled : mark.closest<HTMLElement>("[data-b], li, tr");
}

function extend(ranges: SourceRange[], range: SourceRange): void {
  const last = ranges.at(-1);
  if (!last || range.from < last.from || range.to > last.to) ranges.push(range);
}
