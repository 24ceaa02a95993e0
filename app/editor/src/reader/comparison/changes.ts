/** Finds the changes of a comparison, each with its blocks and its section. */
import { boundsOf, runOf } from "../text/runs.ts";
import { isRemoved } from "../text/text-source.ts";

/** Only the first mark of a change has its number, so the marks after it belong to it. */
const MARKS = "[id^='change-'], .change, ins.block, del.block, tr.ins, tr.del";
const HEADINGS = "h1, h2, h3, h4, h5, h6";

/** One `#change-N`. */
export interface Change {
  number: number;
  /** The heading that it is in or under. */
  heading: string;
  /** A hash of what it shows, so that a later edit makes it another change. */
  key: string;
  /** Its source ranges in each of the two texts. */
  blocks: Record<"old" | "new", [number, number][]>;
  elements: HTMLElement[];
}

/** Returns them in order. */
export function findChanges(root: HTMLElement): Change[] {
  const changes: Change[] = [];
  let section = "";
  for (const mark of root.querySelectorAll<HTMLElement>(`${HEADINGS}, ${MARKS}`)) {
    if (mark.matches(HEADINGS)) {
      if (!isRemoved(mark)) section = wordsOf(mark);
      continue;
    }
    const number = /^change-(\d+)$/.exec(mark.id)?.[1];
    if (number !== undefined) {
      const own = mark.querySelector(`:scope > :is(${HEADINGS}):first-child`);
      changes.push({ number: Number(number), heading: own ? wordsOf(own) : section, key: "", blocks: { old: [], new: [] }, elements: [] });
    }
    const [change, block] = [changes.at(-1), blockOf(mark) ?? mark];
    if (change && !change.elements.at(-1)?.contains(block)) addBlock(change, block);
  }
  const twins = new Map<string, number>();
  for (const change of changes) {
    const hash = hashOf([change.heading, ...change.elements.map(describe)].join("\n"));
    twins.set(hash, (twins.get(hash) ?? 0) + 1);
    change.key = `${hash}-${twins.get(hash)}`;
  }
  return changes;
}

function addBlock({ elements, blocks }: Change, block: HTMLElement): void {
  elements.push(block);
  for (const part of [block, ...block.querySelectorAll<HTMLElement>("[data-b], [data-s]")]) {
    const range = boundsOf(part) ?? (part.dataset["s"] === undefined ? null : runOf(part));
    const ranges = isRemoved(part) ? blocks.old : blocks.new;
    const last = ranges.at(-1);
    if (range && (!last || range.from < last[0] || range.to > last[1])) ranges.push([range.from, range.to]);
  }
}

/** A label stands before the block that it is about, or inside it where HTML allows nothing else. */
function blockOf(mark: HTMLElement): HTMLElement | null {
  if (mark.matches(".block, tr")) return mark;
  const labelled = mark.matches(".label") ? mark.nextElementSibling : null;
  return labelled instanceof HTMLElement && labelled.matches("[data-b], div") ? labelled : mark.closest<HTMLElement>("[data-b], li, tr");
}

/** Returns a block's markup without what an edit elsewhere would change. */
function describe(block: HTMLElement): string {
  return block.outerHTML.replace(/ (?:data-(?:[bse]|parts|change)|id)="[^"]*"/g, "");
}

/** FNV-1a, with the length. */
function hashOf(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(36) + text.length.toString(36);
}

/** Returns a heading as the new text has it. */
function wordsOf(heading: Element): string {
  const copy = heading.cloneNode(true) as Element;
  for (const other of copy.querySelectorAll("del, .label, .aside, [aria-hidden]")) other.remove();
  return (copy.textContent ?? "").trim();
}
