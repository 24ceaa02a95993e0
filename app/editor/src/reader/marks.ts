/** Highlights threads' passages with the CSS Custom Highlight API, which leaves the server's HTML untouched. */
import type { ReadThread } from "../bridge/contract.ts";
import { expandRange } from "../ui/dom.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import type { SourceMap } from "./runs.ts";

interface ThreadRange {
  thread: ReadThread;
  range: Range;
}

const KINDS = ["open", "blocking", "resolved", "active"] as const;

export class ThreadHighlights {
  #passages: ThreadRange[] = [];
  #active = "";
  /** The threads whose passages were opened. Once is enough, so that a reader can close them again. */
  readonly #revealed = new Set<string>();

  /** Highlights these threads, skipping those whose text is not on the page, and opens what hides an unresolved one. */
  set(threads: ReadThread[], runs: SourceMap): void {
    this.#passages = threads.flatMap((thread) => {
      const range = runs.rangeOf(thread.from, thread.to);
      return range ? [{ thread, range }] : [];
    });
    for (const { thread, range } of this.#passages) {
      if (thread.resolved || this.#revealed.has(thread.id)) continue;
      this.#revealed.add(thread.id);
      expandRange(range);
    }
    this.#paint();
  }

  setActive(id: string): void {
    this.#active = id;
    this.#paint();
  }

  scrollTo(id: string): void {
    const range = this.#passages.find((passage) => passage.thread.id === id)?.range;
    if (range) expandRange(range);
    // Not smooth, because heights change on the way and the scroll would miss.
    range?.startContainer.parentElement?.scrollIntoView({ block: "center" });
  }

  /** Returns each passage's distance from `top`, in px. */
  tops(top: number): Record<string, number> {
    return Object.fromEntries(
      this.#passages.map(({ thread, range }) => [thread.id, Math.round((closedDetailsOf(range) ?? range).getBoundingClientRect().top - top)]),
    );
  }

  /** Returns the thread at a viewport point, preferring the shortest passage. */
  threadAt(x: number, y: number): string | null {
    const hit = this.#passages
      .filter(({ range }) => [...range.getClientRects()].some((box) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom))
      .sort((a, b) => a.thread.to - a.thread.from - (b.thread.to - b.thread.from));
    return hit[0]?.thread.id ?? null;
  }

  clear(): void {
    this.#passages = [];
    this.#active = "";
    this.#paint();
  }

  #paint(): void {
    // Older browsers show the threads in the margin only.
    if (typeof Highlight === "undefined" || !("highlights" in CSS)) return;
    adoptStyles("reader-marks", STYLE);
    for (const kind of KINDS) {
      const ranges = this.#passages.filter((passage) => this.#hasKind(passage.thread, kind)).map((passage) => passage.range);
      const highlight = new Highlight(...ranges);
      highlight.priority = KINDS.indexOf(kind);
      CSS.highlights.set(`thread-${kind}`, highlight);
    }
  }

  #hasKind(thread: ReadThread, kind: (typeof KINDS)[number]): boolean {
    if (kind === "active") return thread.id === this.#active;
    if (thread.resolved) return kind === "resolved";
    return kind === (thread.kind === "blocking" ? "blocking" : "open");
  }
}

/** Returns the outermost closed `<details>` that hides a passage. Its thread is aligned with that instead. */
function closedDetailsOf(range: Range): Element | null {
  const closedAround = (node: Node) => node.parentElement?.closest("details:not([open])") ?? null;
  let outermost: Element | null = null;
  for (let fold = closedAround(range.startContainer); fold; fold = closedAround(fold)) outermost = fold;
  return outermost;
}

/** Screen only, because threads are not printed. */
const STYLE = `@media screen {
::highlight(thread-open) { background-color: var(--mark-open, light-dark(oklch(.93 .09 85), oklch(.38 .07 85))); text-decoration: underline 2px var(--warning, oklch(.75 .15 75)) }
::highlight(thread-blocking) { background-color: var(--mark-open, light-dark(oklch(.93 .09 85), oklch(.38 .07 85))); text-decoration: underline double 1px var(--danger, oklch(.6 .2 25)) }
::highlight(thread-resolved) { text-decoration: underline dotted 1px var(--text-muted, currentColor) }
::highlight(thread-active) { background-color: var(--mark-active, light-dark(oklch(.86 .14 85), oklch(.48 .1 85))); color: var(--text, currentColor) }
}`;
