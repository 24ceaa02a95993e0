/** Highlights the passage that the page's URL links to. */
import { createEl, expandRange } from "../../base/dom/dom.ts";
import { parseFragment } from "../../embeds/passage/link.ts";
import { announce } from "../../base/dom/toast.ts";
import { goTo } from "../../base/viewport/focus.ts";
import { locatePassage } from "../text/page-text.ts";

const NAME = "linked-passage";

/** The fragment already scrolled to, so that re-rendering the text does not scroll again. */
let scrolledHash = "";

/** Highlights the linked passage. `sides` has, for each text in `root`, a selector of what is not part of it. Call `refresh` after the DOM changes and `stop` to clean up. */
export function showLinkedPassage(root: HTMLElement, sides: readonly string[]): { refresh(): void; stop(): void } {
  const linked = new LinkedPassage(root, sides);
  const changed = () => linked.reveal();
  addEventListener("hashchange", changed);
  linked.reveal();
  return {
    refresh: () => linked.highlight(),
    stop() {
      removeEventListener("hashchange", changed);
      linked.clear();
    },
  };
}

class LinkedPassage {
  readonly #root: HTMLElement;
  readonly #sides: readonly string[];
  #note: HTMLElement | null = null;

  constructor(root: HTMLElement, sides: readonly string[]) {
    this.#root = root;
    this.#sides = sides;
  }

  /** Highlights the passage and scrolls to it. */
  reveal(): void {
    this.clear();
    const found = this.highlight();
    if (found === undefined || scrolledHash === location.hash) return;
    scrolledHash = location.hash;
    if (found === null) return this.#showNotice(GONE);
    if (found.changed) announce("The linked passage has changed. Its current text is highlighted.");
    const block = found.range.startContainer.parentElement?.closest<HTMLElement>("[data-b]") ?? found.range.startContainer.parentElement;
    if (!block) return;
    expandRange(found.range);
    goTo(block, "center");
  }

  /** Highlights the passage without scrolling. Returns null if it is gone, and undefined if the URL links to none. */
  highlight(): { range: Range; changed: boolean } | null | undefined {
    const passage = parseFragment(location.hash);
    if (!passage) return undefined;
    const found = locatePassage(this.#root, this.#sides, passage);
    if (!found) return null;
    // Older browsers only scroll to it.
    if (typeof Highlight !== "undefined" && "highlights" in CSS) CSS.highlights.set(NAME, new Highlight(found.range));
    return found;
  }

  clear(): void {
    this.#note?.remove();
    this.#note = null;
    if ("highlights" in CSS) CSS.highlights.delete(NAME);
  }

  /** Shows a notice above the text, which is in view because nothing was scrolled. */
  #showNotice(text: string): void {
    // Hydration must find only the server's elements around the text.
    if (!document.documentElement.hasAttribute("data-hydrated")) return void requestAnimationFrame(() => this.#showNotice(text));
    const note = createEl("div", "notice linked-note");
    note.setAttribute("role", "status");
    const close = createEl("button", "button quiet compact", "Close");
    close.type = "button";
    close.addEventListener("click", () => this.clear());
    this.#note = note;
    // Placed outside the text, whose selections are mapped to the source.
    this.#root.closest(".text-column .desk-text, .desk")?.before(note);
    // A live region is only announced if it exists before its text does.
    requestAnimationFrame(() => note.append(createEl("span", "", text), close));
  }
}

const GONE = "The linked passage is no longer in this text. Look for it in an earlier revision or in the history.";
