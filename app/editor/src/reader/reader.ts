/** Enhances a server-rendered text or comparison with selection, thread highlights, code, diagrams and outline tracking. */
import type { Emit, Position, ReaderHandle, ReaderOptions, ReadThread } from "../base/contract/contract.ts";
import { revealTarget } from "../markdown/anchors/link-targets.ts";
import { showDesignCards } from "../markdown/references/design-cards.ts";
import { visitCard } from "../embeds/marks/visit-card.ts";
import { focusInPlace } from "../base/viewport/focus.ts";
import { followOutline } from "../base/viewport/outline.ts";
import { PlaceKeeper } from "../base/viewport/place/place-keeper.ts";
import { takePosition } from "../base/viewport/place/return.ts";
import { offerCommands } from "../base/keys/text-commands.ts";
import { markBrokenLinks } from "./links/broken-links.ts";
import { BlockCursor } from "./selection/block-cursor.ts";
import { copyLists } from "./selection/copy-lists.ts";
import { enhance } from "./blocks/enhance.ts";
import { enlargePictures } from "./pictures/enlarge.ts";
import { FRAME, rangeAround, startOf } from "./text/geometry.ts";
import { trackHover } from "./threads/hover.ts";
import { showLinkedPassage } from "./links/linked-passage.ts";
import { ThreadHighlights } from "./threads/marks.ts";
import { showFootnoteCards } from "./links/footnotes.ts";
import { readerOrigin } from "./selection/origin.ts";
import { trackHeadings } from "./outline.ts";
import { offerReplacing } from "./pictures/replace-pictures.ts";
import { revealSearchHits } from "./links/search-hits.ts";
import { selectedRange, SelectionTracker } from "./selection/selection.ts";
import { linkArchitecture } from "./links/architecture-link.ts";
import { RenderedText } from "./shown-text.ts";
import { TextSource } from "./text/text-source.ts";
import { watchTranslation } from "./text/translation.ts";
import { trackUnseenChanges } from "./comparison/unseen-changes.ts";

/** How often a long text measures the passages that scrolling has brought near. */
const SCROLL_LAYOUT_MS = 100;

/** `preloadWriter` loads the part of the editor that a suggestion's form needs. */
export function openReader(root: HTMLElement, options: ReaderOptions, emit: Emit, preloadWriter: () => void): ReaderHandle {
  return new Reader(root, options.compared === true, emit, preloadWriter);
}

class Reader implements ReaderHandle {
  readonly #root: HTMLElement;
  readonly #emit: Emit;
  readonly #marks: ThreadHighlights;
  readonly #place: PlaceKeeper;
  readonly #selection: SelectionTracker;
  readonly #cursor: BlockCursor;
  readonly #linked: ReturnType<typeof showLinkedPassage>;
  readonly #found: ReturnType<typeof revealSearchHits>;
  readonly #cleanups: (() => void)[];
  #threads: ReadThread[] = [];
  /** Whether nodes were replaced since the passages were located. */
  #redrawn = false;
  #frame = 0;
  #scrollTimer: ReturnType<typeof setTimeout> | undefined;
  #lastTops = "";

  constructor(root: HTMLElement, compared: boolean, emit: Emit, preloadWriter: () => void) {
    this.#root = root;
    this.#emit = emit;
    const source = new TextSource(root, compared);
    this.#marks = new ThreadHighlights(root, source, emit);
    const text = new RenderedText(root, source, this.#marks, () => selectedRange() ?? this.#selection.draft);
    this.#place = new PlaceKeeper(text);
    this.#selection = new SelectionTracker(root, source, emit, preloadWriter);
    this.#cursor = new BlockCursor(root);
    this.#linked = showLinkedPassage(root, source.omitted.filter((side) => side !== undefined));
    revealTarget();
    this.#found = revealSearchHits(root);
    this.#cleanups = [
      enhance(root, { changed: this.#onEnhanced, open: this.#openOn, comment: (drawing) => this.#selection.compose(false, rangeAround(drawing)) }),
      watchTranslation(root, () => {
        for (const map of [source.shown, source.old]) map?.reset();
        this.#onEnhanced();
      }),
      enlargePictures(root),
      markBrokenLinks(root),
      offerReplacing(root),
      linkArchitecture(root),
      copyLists(root),
      showFootnoteCards(root),
      showDesignCards(),
      this.#found.stop,
      trackHeadings(root, emit),
      ...(compared ? [trackUnseenChanges(root, emit)] : []),
      followOutline(),
      trackHover(root, this.#marks, emit),
      offerCommands({ compose: (suggest) => this.#selection.compose(suggest, selectedRange() ?? chosenDrawing(document.activeElement) ?? this.#cursor.range), step: this.#step, origin: readerOrigin(root) }),
      this.#listen(),
    ];
    const returned = takePosition(root);
    // After the first passages have opened their folds.
    queueMicrotask(() => {
      if (!returned || this.#cleanups.length === 0) return;
      text.reopenFrom(returned.offset);
      this.scrollTo(returned.offset, returned.y);
    });
  }

  setThreads(json: string): void {
    this.#threads = JSON.parse(json) as ReadThread[];
    this.#marks.set(this.#threads, this.#redrawn);
    this.#place.onThreads();
    this.#scheduleLayout();
  }

  setActiveThread(id: string): void {
    this.#marks.setActive(id);
  }

  scrollToThread(id: string, y: number): void {
    this.#place.scrollToThread(id, y);
  }

  showIfAway(id: string): boolean {
    return this.#place.showIfAway(id);
  }

  position(evenAtTop?: boolean): Position | null {
    return this.#place.position(evenAtTop);
  }

  scrollTo(offset: number, y: number): void {
    this.#place.scrollTo(offset, y);
  }

  showHeading(offset: number): void {
    this.#place.showHeading(offset);
  }

  destroy(): void {
    for (const stop of this.#cleanups.splice(0)) stop();
    this.#place.destroy();
    this.#selection.destroy();
    this.#cursor.destroy();
    this.#linked.stop();
    this.#marks.set([]);
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#scrollTimer);
  }

  #listen(): () => void {
    const abort = new AbortController();
    const { signal } = abort;
    const resized = new ResizeObserver(this.#scheduleLayout);
    resized.observe(this.#root);
    this.#root.addEventListener("click", this.#onClick, { signal });
    if (this.#root.matches(".long")) addEventListener("scroll", this.#onScroll, { passive: true, signal });
    return () => {
      abort.abort();
      resized.disconnect();
    };
  }

  readonly #step = (by: 1 | -1): boolean => {
    const { active } = this.#marks;
    this.#place.release();
    this.#cursor.step(by, active ? startOf(active.range) : null);
    return true;
  };

  readonly #openOn = (part: Element, back?: HTMLElement): boolean => {
    const thread = this.#marks.threadOn(part);
    if (thread && back) visitCard(thread, this.#emit, () => focusInPlace(back));
    else if (thread) this.#emit({ type: "thread", thread });
    return thread !== null;
  };

  readonly #onEnhanced = (): void => {
    this.#redrawn = true;
    // At once, or a click that is meant for the toolbar could meet the text.
    this.#selection.onLayout();
    this.#scheduleLayout();
  };

  readonly #onScroll = (): void => {
    this.#scrollTimer ??= setTimeout(() => {
      this.#scrollTimer = undefined;
      if (this.#threads.length > 0) this.#scheduleLayout();
    }, SCROLL_LAYOUT_MS);
  };

  readonly #scheduleLayout = (): void => {
    this.#frame ||= requestAnimationFrame(this.#layOut);
  };

  readonly #layOut = (): void => {
    this.#frame = 0;
    // Code that was still loading when the reader was destroyed reports its change late.
    if (this.#cleanups.length === 0) return;
    if (this.#redrawn) {
      this.#marks.set(this.#threads, true);
      this.#linked.refresh();
      this.#found.refresh();
    }
    this.#redrawn = false;
    this.#selection.onLayout();
    const tops = this.#marks.tops();
    const json = JSON.stringify(tops);
    if (json === this.#lastTops) return;
    this.#lastTops = json;
    this.#emit({ type: "layout", tops });
  };

  readonly #onClick = ({ target, clientX, clientY, defaultPrevented }: MouseEvent): void => {
    if (defaultPrevented || !(target instanceof Element)) return;
    if (target.closest(".diagram-comment")) return void this.#selection.compose(false, chosenDrawing(target));
    if (document.getSelection()?.isCollapsed === false) return;
    if (target.closest("a, button, input, summary, .diagram-buttons, .diagram-changes")) return;
    const thread = this.#marks.threadAt(clientX, clientY);
    if (thread !== null) this.#emit({ type: "thread", thread });
    // Clicking a picture without a thread enlarges it.
    else target.closest(".diagram-frame")?.querySelector<HTMLElement>(".diagram-enlarge")?.click();
  };
}

/** Returns the selected part of the drawing around an element, or else all of that drawing. */
function chosenDrawing(element: Element | null): Range | null {
  const frame = element?.closest(FRAME);
  return frame ? rangeAround(frame.querySelector("[data-selected]") ?? frame) : null;
}
