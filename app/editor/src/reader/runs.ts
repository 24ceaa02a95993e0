/**
 * Maps between the rendered page and the Markdown source. The server marks each text run with `data-s`, its UTF-16 source offset, and each block with
 * `data-b`, its `start-end`. Characters in a run map one to one, unless `data-e` gives the run's end: then (an entity, an escape, a picture) only the
 * whole run maps.
 */

/** The data attribute that holds a rendered formula's source. */
export const TEX = "tex";

interface Run {
  element: HTMLElement;
  from: number;
  to: number;
  exact: boolean;
}

export interface SourceRange {
  from: number;
  to: number;
}

/** The runs of a rendered text, in order. */
export class SourceMap {
  readonly #runs: Run[];

  /** `owns` selects this text's elements when `root` contains two texts. */
  constructor(
    private readonly root: HTMLElement,
    private readonly owns: (element: Element) => boolean = () => true,
  ) {
    this.#runs = [...root.querySelectorAll<HTMLElement>("[data-s]")].filter(owns).flatMap((element) => {
      const run = runOf(element);
      return Number.isFinite(run.from) && Number.isFinite(run.to) ? [run] : [];
    });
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
    for (const other of text.querySelectorAll(`button, .diagram${beside}`)) other.remove();
    for (const drawn of text.querySelectorAll<HTMLElement>(`[data-${TEX}]`)) drawn.textContent = drawn.dataset[TEX]!;
    return text.textContent ?? "";
  }

  /** Returns the DOM range of a source range, or null if none of it is shown. */
  rangeOf(from: number, to: number): Range | null {
    const first = this.#runs.find((run) => run.to > from);
    const last = this.#runs.findLast((run) => run.from < to);
    if (!first || !last || first.from >= to || last.to <= from) return this.#blockRange(from, to);
    const start = textPoint(first.element, first.exact ? Math.max(0, from - first.from) : 0) ?? pointBeside(first.element, 0);
    const end = textPoint(last.element, last.exact ? Math.min(last.to, to) - last.from : Infinity) ?? pointBeside(last.element, 1);
    if (!start || !end) return null;
    const range = document.createRange();
    range.setStart(start.node, start.offset);
    range.setEnd(end.node, end.offset);
    return range;
  }

  /** Maps one end of a selection to the source, using the nearest run inwards if it is in none. */
  #edge(node: Node, offset: number, isStart: boolean): number | null {
    const run = elementOf(node)?.closest<HTMLElement>("[data-s]");
    if (run && this.#has(run)) {
      const { from, to, exact } = runOf(run);
      if (exact) return from + lengthBefore(run, node, offset);
      return isStart ? from : to;
    }
    const point = document.createRange();
    point.setStart(node, offset);
    if (isStart) return this.#runs.find((candidate) => isAfter(point, candidate.element))?.from ?? null;
    return this.#runs.findLast((candidate) => !isAfter(point, candidate.element))?.to ?? null;
  }

  #has(element: Element): boolean {
    return this.root.contains(element) && this.owns(element);
  }

  #blockRange(from: number, to: number): Range | null {
    const blocks = [...this.root.querySelectorAll<HTMLElement>("[data-b]")];
    const block = blocks.findLast((candidate) => {
      const bounds = boundsOf(candidate);
      return bounds !== null && bounds.from <= from && bounds.to >= to;
    });
    if (!block) return null;
    const range = document.createRange();
    range.selectNodeContents(block);
    return range;
  }
}

function elementOf(node: Node): Element | null {
  return node instanceof Element ? node : node.parentElement;
}

function runOf(element: HTMLElement): Run {
  const from = Number(element.dataset["s"]);
  const end = element.dataset["e"];
  const to = end === undefined ? from + (element.textContent?.length ?? 0) : Number(end);
  return { element, from, to, exact: end === undefined };
}

function boundsOf(block: HTMLElement): SourceRange | null {
  const found = /^(\d+)-(\d+)$/.exec(block.dataset["b"] ?? "");
  return found ? { from: Number(found[1]), to: Number(found[2]) } : null;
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

/** Returns the point before (0) or after (1) an element without text, such as a picture. */
function pointBeside(element: HTMLElement, offset: 0 | 1): { node: Node; offset: number } | null {
  const { parentNode } = element;
  return parentNode && { node: parentNode, offset: [...parentNode.childNodes].indexOf(element) + offset };
}

/** The text node and offset of the `at`-th unit of an element's text. */
function textPoint(element: HTMLElement, at: number): { node: Text; offset: number } | null {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let last: Text | null = null;
  let left = at;
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    last = node as Text;
    if (left <= last.data.length) return { node: last, offset: left };
    left -= last.data.length;
  }
  return last && { node: last, offset: last.data.length };
}
