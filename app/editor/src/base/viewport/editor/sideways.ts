/** Keeps each wide table's sideways scroll position. The editor draws a long table's box anew as the page scrolls, which would reset it. */
import { type EditorView, ViewPlugin } from "@codemirror/view";

class SidewaysKeeper {
  /** In px, by the table's number. */
  readonly #offsets = new Map<string, number>();

  constructor(readonly view: EditorView) {
    view.contentDOM.addEventListener("scroll", this.#onScroll, { capture: true, passive: true });
  }

  docViewUpdate(view: EditorView): void {
    // At once, because the caret's cell may be scrolled to later in this frame.
    for (const [table, left] of this.#offsets) {
      const box = view.contentDOM.querySelector(`[data-table="${table}"]`);
      if (box?.scrollLeft === 0) box.scrollLeft = left;
    }
  }

  destroy(): void {
    this.view.contentDOM.removeEventListener("scroll", this.#onScroll, { capture: true });
  }

  readonly #onScroll = ({ target }: Event): void => {
    const { dataset, scrollLeft } = target as HTMLElement;
    if (dataset["table"] === undefined) return;
    if (scrollLeft === 0) this.#offsets.delete(dataset["table"]);
    else this.#offsets.set(dataset["table"], scrollLeft);
  };
}

export const keepSideways = ViewPlugin.fromClass(SidewaysKeeper);
