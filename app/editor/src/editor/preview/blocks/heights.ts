/** Caches measured widget heights by source, so that scrolling back to a widget does not make the page jump. */
import type { EditorView } from "@codemirror/view";

/** Enough for every table of a long document. The oldest entry is evicted first. */
const CACHE_SIZE = 500;

export class HeightCache {
  readonly #heights = new Map<string, number>();

  get(source: string): number | undefined {
    return this.#heights.get(source);
  }

  /** Measures a widget's element after it has rendered. */
  measure(view: EditorView, element: HTMLElement, source: string): void {
    view.requestMeasure({
      read: () => element.offsetHeight,
      write: (height) => {
        if (height === 0) return;
        this.#heights.delete(source);
        this.#heights.set(source, height);
        const oldest = this.#heights.keys().next();
        if (this.#heights.size > CACHE_SIZE && !oldest.done) this.#heights.delete(oldest.value);
      },
    });
  }
}
