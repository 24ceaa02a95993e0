/** Highlights the passage that a new comment is about, since focusing the form clears the selection. */
import { adoptStyles } from "../ui/style-sheet.ts";

const NAME = "thread-draft";
const FORM = "#new-thread:has(.quote)";

/** Whether the new comment form has focus. */
export function isDrafting(): boolean {
  return document.activeElement?.closest(FORM) != null;
}

/** Remembers the last selection and highlights it while the form has focus. */
export class DraftHighlight {
  #range: Range | null = null;
  #isMarked = false;
  readonly #onLeave: () => void;

  /** `onLeave` is called when focus leaves the form. */
  constructor(onLeave: () => void) {
    this.#onLeave = onLeave;
    document.addEventListener("focusin", this.#onFocusIn);
  }

  /** Records a selection, unless the form is already open for another. */
  select(range: Range): void {
    if (!document.querySelector(FORM)) this.#range = range.cloneRange();
  }

  destroy(): void {
    document.removeEventListener("focusin", this.#onFocusIn);
    this.#show(null);
  }

  readonly #onFocusIn = ({ target }: FocusEvent): void => {
    const range = this.#range;
    const was = this.#isMarked;
    this.#show(isDrafting() ? range : null);
    if (!was || this.#isMarked) return;
    // The comment was cancelled, so restore the selection.
    if (range && (target as Element).matches(".comment-button")) {
      document.getSelection()?.setBaseAndExtent(range.startContainer, range.startOffset, range.endContainer, range.endOffset);
    }
    this.#onLeave();
  };

  #show(range: Range | null): void {
    this.#isMarked = range !== null;
    // Older browsers show the quote in the form only.
    if (typeof Highlight === "undefined" || !("highlights" in CSS)) return;
    adoptStyles(NAME, STYLE);
    if (range) CSS.highlights.set(NAME, new Highlight(range));
    else CSS.highlights.delete(NAME);
  }
}

const STYLE = `@media screen { ::highlight(${NAME}) { background-color: var(--mark-active, light-dark(oklch(.86 .14 85), oklch(.48 .1 85))); color: var(--text, currentColor) } }`;
