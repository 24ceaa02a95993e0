/**
 * Maps between the rendered page and the Markdown source. The server marks each text run with `data-s`, its UTF-16 source offset, and each block with
 * `data-b`, its `start-end`. Characters in a run map one to one, unless `data-e` gives the run's end: then (an entity, an escape, a picture) only the
 * whole run maps.
 */
import { firstIndex } from "./bisect.ts";
import { elementOf, rangeAround } from "./geometry.ts";
import { isTranslated } from "./translation.ts";

/** The data attribute that holds a rendered formula's source. */
export const TEX = "tex";

export interface SourceRange {
  from: number;
  to: number;
}

/** A run or a block. */
interface Part extends SourceRange {
  element: HTMLElement;
}

/** The runs and blocks of a rendered text. They are collected on first use, because a long text has tens of thousands. */
export class SourceMap {
  #inPage: Part[] | null = null;
  #inSource: Part[] | null = null;
  #blocks: Part[] | null = null;

  /** `owns` selects this text's elements when `root` contains two texts. */
  constructor(
    private readonly root: HTMLElement,
    private readonly owns: (element: Element) => boolean = () => true,
  ) {}

  /** Call when the words of runs have changed. */
  reset(): void {
    this.#inPage = this.#inSource = this.#blocks = null;
  }

  /** Returns the source range of a DOM range, or null if it is outside the text. */
  sourceOf(range: Range): SourceRange | null {
    return this.textRangeOf(range) ?? this.blockOf(range);
  }

  /** Like `sourceOf`, but null if the range contains no text. */
  textRangeOf(range: Range): SourceRange | null {
    if (!this.root.contains(range.commonAncestorContainer)) return null;
    const from = this.#edge(range.startContainer, range.startOffset, true);
    const to = this.#edge(range.endContainer, range.endOffset, false);
    return from !== null && to !== null && from < to ? { from, to } : null;
  }

  /** Returns the whole block for a selection inside a picture or similar. */
  blockOf(range: Range): SourceRange | null {
    const block = elementOf(range.commonAncestorContainer)?.closest<HTMLElement>("[data-b]");
    const bounds = block && this.#has(block) ? boundsOf(block) : null;
    return bounds && bounds.from < bounds.to && !range.collapsed ? bounds : null;
  }

  /** Returns the selected text. A partly selected formula counts as its whole source. `beside` is a selector suffix for further elements to omit. */
  quoteOf(range: Range, beside = ""): string {
    const whole = range.cloneRange();
    const [first, last] = [range.startContainer, range.endContainer].map((node) => elementOf(node)?.closest(`[data-${TEX}]`));
    if (first) whole.setStartBefore(first);
    if (last) whole.setEndAfter(last);
    const text = whole.cloneContents();
    // Buttons are not content, and a diagram's text is already in its source below it.
    for (const other of text.querySelectorAll(`button, .diagram, .diagram-changes, .diagram-missing${beside}`)) other.remove();
    for (const drawn of text.querySelectorAll<HTMLElement>(`[data-${TEX}]`)) drawn.textContent = drawn.dataset[TEX]!;
    return text.textContent ?? "";
  }

  /** Returns the DOM range of a source range, or null if none of it is shown. */
  rangeOf(from: number, to: number): Range | null {
    const blocks = isTranslated(this.root) ? [from, to - 1].flatMap((at) => this.blockAround(at, at + 1) ?? []) : [];
    if (blocks.some(isTranslated)) return rangeAround(blocks[0]!, blocks.at(-1));
    const runs = this.#sortedRuns;
    const first = runs[this.#runIndexAt(from)];
    const last = runs[firstIndex(runs.length, (at) => runs[at]!.from >= to) - 1];
    if (!first || !last || first.from >= to || last.to <= from) return this.#blockRange(from, to);
    const range = rangeBetween(first, from, last, to);
    // A footnote is shown later than it is written, so the ends can be in the wrong order.
    return range.collapsed ? rangeBetween(first, from, first, to) : range;
  }

  /** Returns the character at an offset, or the nearest one that is shown. */
  characterAt(offset: number): Range | null {
    const runs = this.#sortedRuns;
    const index = this.#runIndexAt(offset);
    const [before, next] = [runs[index - 1], runs[index]];
    const run = !next || (next.from > offset && before?.to === offset) ? before : next;
    const at = run ? Math.max(run.from, Math.min(offset, run.to - 1)) : 0;
    return run ? rangeBetween(run, at, run, at + 1) : null;
  }

  /** Returns the innermost block that contains a source range. */
  blockAround(from: number, to: number): HTMLElement | null {
    const blocks = (this.#blocks ??= this.#collect("[data-b]", boundsOf).sort((a, b) => a.from - b.from));
    let block: HTMLElement | null | undefined = blocks[firstIndex(blocks.length, (at) => blocks[at]!.from > from) - 1]?.element;
    for (; block && this.#has(block); block = block.parentElement?.closest<HTMLElement>("[data-b]")) {
      if ((boundsOf(block)?.to ?? -1) >= to) return block;
    }
    return null;
  }

  get #runs(): Part[] {
    return (this.#inPage ??= this.#collect("[data-s]", runOf));
  }

  /** Leaves out the two drawings of a changed diagram, whose source follows them again with its words marked. */
  get #sortedRuns(): Part[] {
    if (this.#inSource) return this.#inSource;
    const twice = new Set(this.root.querySelectorAll(".before-after [data-s]"));
    return (this.#inSource = this.#runs.filter(({ element }) => !twice.has(element)).sort((a, b) => a.from - b.from));
  }

  #collect(selector: string, read: (element: HTMLElement) => SourceRange | null): Part[] {
    const parts: Part[] = [];
    for (const element of this.root.querySelectorAll<HTMLElement>(selector)) {
      const bounds = this.owns(element) ? read(element) : null;
      if (bounds && Number.isFinite(bounds.from + bounds.to)) parts.push({ element, from: bounds.from, to: bounds.to });
    }
    return parts;
  }

  /** The index of the run that holds an offset, or else of the next one. */
  #runIndexAt(offset: number): number {
    const runs = this.#sortedRuns;
    const next = firstIndex(runs.length, (at) => runs[at]!.from > offset);
    return next > 0 && runs[next - 1]!.to > offset ? next - 1 : next;
  }

  /** Maps one end of a selection to the source, using the nearest run inwards if it is in none. */
  #edge(node: Node, offset: number, isStart: boolean): number | null {
    const run = elementOf(node)?.closest<HTMLElement>("[data-s]");
    const point = document.createRange();
    point.setStart(node, offset);
    if (run && this.#has(run)) {
      const { from, to } = runOf(run);
      const [before, length] = [lengthBefore(run, node, offset), run.textContent.length];
      // A selection that only touches a run would take in the markup between that run and the next.
      const onlyTouches = length > 0 && before === (isStart ? length : 0) && run.dataset[TEX] === undefined;
      if (!onlyTouches) return isExact(run) ? from + before : isStart ? from : to;
      if (!isStart) point.setStartBefore(run);
    }
    const runs = this.#runs;
    const next = firstIndex(runs.length, (at) => isAfter(point, runs[at]!.element));
    return (isStart ? runs[next]?.from : runs[next - 1]?.to) ?? null;
  }

  #has(element: Element): boolean {
    return this.root.contains(element) && this.owns(element);
  }

  #blockRange(from: number, to: number): Range | null {
    const block = this.blockAround(from, to);
    return block && rangeAround(block);
  }
}

/** Returns the source range of an element that has `data-s`. */
export function runOf(element: HTMLElement): SourceRange {
  const from = Number(element.dataset["s"]);
  const end = element.dataset["e"];
  return { from, to: end === undefined ? from + (element.dataset[TEX] ?? element.textContent ?? "").length : Number(end) };
}

/** Whether a run's characters map one to one. */
export function isExact({ dataset }: HTMLElement): boolean {
  return dataset["e"] === undefined && dataset[TEX] === undefined;
}

/** Returns the source range of an element that has `data-b`. */
export function boundsOf(block: HTMLElement): SourceRange | null {
  const found = /^(\d+)-(\d+)$/.exec(block.dataset["b"] ?? "");
  return found ? { from: Number(found[1]), to: Number(found[2]) } : null;
}

function rangeBetween(first: Part, from: number, last: Part, to: number): Range {
  const start = textPoint(first.element, isExact(first.element) ? Math.max(0, from - first.from) : 0);
  const end = textPoint(last.element, isExact(last.element) ? Math.min(last.to, to) - last.from : Infinity);
  const range = document.createRange();
  // An element without text, such as a picture, is taken whole.
  if (start) range.setStart(start.node, start.offset);
  else range.setStartBefore(first.element);
  if (end) range.setEnd(end.node, end.offset);
  else range.setEndAfter(last.element);
  return range;
}

function lengthBefore(run: HTMLElement, node: Node, offset: number): number {
  const range = document.createRange();
  range.setStart(run, 0);
  range.setEnd(node, offset);
  return range.toString().length;
}

function isAfter(point: Range, element: HTMLElement): boolean {
  return point.comparePoint(element, 0) >= 0;
}

/** The text node and offset of the `at`-th unit of an element's text. */
function textPoint(element: HTMLElement, at: number): { node: Text; offset: number } | null {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let last: Text | null = null;
  let left = at;
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    last = node as Text;
    if (left < last.data.length) return { node: last, offset: left };
    left -= last.data.length;
  }
  return last && { node: last, offset: last.data.length };
}
