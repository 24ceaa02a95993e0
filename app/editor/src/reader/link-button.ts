/** The button beside a selection that copies a link to it. */
import { createEl } from "../ui/dom.ts";
import { copyLink } from "../passage/copy.ts";
import { CONTEXT_LENGTH, createPassage } from "../passage/link.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import type { SourceMap } from "./runs.ts";

export class LinkButton {
  readonly #button = createEl("button", "button passage-link", "Copy link");
  readonly #root: HTMLElement;
  readonly #runs: SourceMap;
  #range: Range | null = null;

  constructor(root: HTMLElement, runs: SourceMap) {
    adoptStyles("passage-link", STYLE);
    this.#root = root;
    this.#runs = runs;
    this.#button.type = "button";
    this.#button.title = "Copy a link to this passage";
    // Pressing it must not clear the selection.
    this.#button.addEventListener("mousedown", (event) => event.preventDefault());
    this.#button.addEventListener("click", () => void this.#copy());
  }

  /** Shows the button `top` px below the top of the text, or hides it for null. */
  show(selected: { range: Range; top: number } | null): void {
    this.#range = selected?.range.cloneRange() ?? null;
    if (!selected) return this.#button.remove();
    if (!this.#button.isConnected) this.#root.after(this.#button);
    // On some pages its container is larger than the text.
    const { offsetTop, offsetLeft, offsetWidth, parentElement } = this.#root;
    this.#button.style.setProperty("--top", `${offsetTop + selected.top}px`);
    this.#button.style.setProperty("--end", `${parentElement!.clientWidth - offsetLeft - offsetWidth}px`);
  }

  async #copy(): Promise<void> {
    if (!this.#range) return;
    const quote = this.#runs.quoteOf(this.#range);
    const before = this.#context("before").slice(-4 * CONTEXT_LENGTH);
    const after = this.#context("after").slice(0, 4 * CONTEXT_LENGTH);
    await copyLink(new URL(location.href), createPassage(quote, before, after));
  }

  /** Returns the text on one side of the selection. */
  #context(side: "before" | "after"): string {
    const around = document.createRange();
    around.selectNodeContents(this.#root);
    if (side === "before") around.setEnd(this.#range!.startContainer, this.#range!.startOffset);
    else around.setStart(this.#range!.endContainer, this.#range!.endOffset);
    return this.#runs.quoteOf(around);
  }
}

const STYLE = `
:is(article, section, main):has(> .passage-link) { position: relative }
.passage-link { position: absolute; inset-block-start: var(--top, 0); inset-inline-end: var(--end, 0); translate: 0 1.75rem; z-index: var(--above-page, 10); white-space: nowrap; box-shadow: var(--shadow-high, 0 8px 24px oklch(0 0 0 / .16)) }
.passage-link:has(~ .comment-button) { inset-inline-end: 0; margin-block-start: calc(2rem + 4px) }
@media (pointer: coarse) { .passage-link:has(~ .comment-button) { margin-block-start: calc(2.5rem + 4px) } }
@media (width >= 1100px) { .desk .passage-link { inset-inline: calc(100% + .5rem) auto; translate: 0 -.25rem } }
@media print { .passage-link { display: none } }
`;
