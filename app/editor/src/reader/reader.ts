/** Enhances server-rendered text with selection, thread highlights, code, diagrams and outline tracking. */
import type { Emit, ReaderHandle, ReadThread } from "../bridge/contract.ts";
import { revealTarget } from "../page/link-targets.ts";
import { showDesignCards } from "../references/design-cards.ts";
import { copyLists } from "./copy-lists.ts";
import { enhance } from "./enhance.ts";
import { enlargePictures } from "./enlarge.ts";
import { trackHover } from "./hover.ts";
import { showLinkedPassage } from "./linked-passage.ts";
import type { LinkButton } from "./link-button.ts";
import { ThreadHighlights } from "./marks.ts";
import { showFootnoteCards } from "./footnotes.ts";
import { trackHeadings } from "./outline.ts";
import { SourceMap } from "./runs.ts";
import { revealSearchHits } from "./search-hits.ts";
import { trackSelection, type SelectedRange } from "./selection.ts";

export function openReader(root: HTMLElement, emit: Emit): ReaderHandle {
  return new Reader(root, emit);
}

class Reader implements ReaderHandle {
  readonly #root: HTMLElement;
  readonly #emit: Emit;
  readonly #runs: SourceMap;
  readonly #marks = new ThreadHighlights();
  readonly #cleanups: (() => void)[];
  #frame = 0;
  #lastTops = "";
  readonly #linked: ReturnType<typeof showLinkedPassage>;
  #button: LinkButton | null = null;

  constructor(root: HTMLElement, emit: Emit) {
    this.#root = root;
    this.#emit = emit;
    this.#runs = new SourceMap(root);
    this.#linked = showLinkedPassage(root);
    revealTarget();
    const resized = new ResizeObserver(this.#scheduleLayout);
    resized.observe(root);
    root.addEventListener("click", this.#onClick);
    this.#cleanups = [
      enhance(root, () => this.#onEnhanced()),
      enlargePictures(root),
      copyLists(root),
      showFootnoteCards(root),
      showDesignCards(),
      revealSearchHits(root),
      trackHeadings(root, emit),
      trackHover(root, this.#marks, emit),
      trackSelection(root, () => this.#runs, emit, (selected) => void this.#showLinkButton(selected)),
      () => this.#linked.stop(),
      () => this.#button?.show(null),
      () => resized.disconnect(),
      () => root.removeEventListener("click", this.#onClick),
      () => cancelAnimationFrame(this.#frame),
      () => this.#marks.clear(),
    ];
  }

  setThreads(json: string): void {
    this.#threads = JSON.parse(json) as ReadThread[];
    this.#marks.set(this.#threads, this.#runs);
    this.#scheduleLayout();
  }

  setActiveThread(id: string): void {
    this.#marks.setActive(id);
  }

  scrollToThread(id: string): void {
    this.#marks.scrollTo(id);
  }

  destroy(): void {
    for (const stop of this.#cleanups.splice(0)) stop();
  }

  #threads: ReadThread[] = [];
  /** Whether nodes were replaced since the passages were located. */
  #redrawn = false;

  readonly #onEnhanced = (): void => {
    this.#redrawn = true;
    this.#scheduleLayout();
  };

  readonly #scheduleLayout = (): void => {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      if (this.#redrawn) {
        this.#marks.set(this.#threads, this.#runs);
        this.#linked.refresh();
      }
      this.#redrawn = false;
      const tops = this.#marks.tops(this.#root.getBoundingClientRect().top);
      const json = JSON.stringify(tops);
      if (json === this.#lastTops) return;
      this.#lastTops = json;
      this.#emit({ type: "layout", tops });
    });
  };

  async #showLinkButton(selected: SelectedRange | null): Promise<void> {
    if (selected && !this.#button) {
      const { LinkButton } = await import("./link-button.ts");
      this.#button ??= new LinkButton(this.#root, this.#runs);
      // The selection may have been cleared or the reader destroyed while loading.
      if (document.getSelection()?.isCollapsed !== false || this.#cleanups.length === 0) return;
    }
    this.#button?.show(selected);
  }

  readonly #onClick = ({ target, clientX, clientY }: MouseEvent): void => {
    if (document.getSelection()?.isCollapsed === false) return;
    if (!(target instanceof Element) || target.closest("a, button, input, summary")) return;
    const thread = this.#marks.threadAt(clientX, clientY);
    if (thread !== null) this.#emit({ type: "thread", thread });
    // Clicking a picture without a thread enlarges it.
    else target.closest(".diagram-frame")?.querySelector<HTMLElement>(".diagram-enlarge")?.click();
  };
}
