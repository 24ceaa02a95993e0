/** Read's HTML of the editor's text, drawn by the reader's code. It is in the page only while printing (`style/print.css`). */
import { createEl } from "../../base/dom/dom.ts";
import { type Enhanced, enhance, MAX_IDLE_RENDERS } from "../../reader/blocks/enhance.ts";
import { enlargePictures } from "../../reader/pictures/enlarge.ts";
import { difference } from "../../sync/positions/difference.ts";

const SOURCE_NOTE = "Quorum could not be reached, so this part is printed as Markdown:";

export class PrintedText {
  readonly element = createEl("div", "prose printed-text");
  /** The last text that the server has rendered. */
  rendered = { text: "", html: "" };
  readonly #explainsSource: boolean;
  #shown: { text: string; html: string } | null = null;
  #blocks: Enhanced | null = null;

  constructor(explainsSource: boolean) {
    this.#explainsSource = explainsSource;
  }

  /** Fills the element, and begins to load what it shows. The blocks that the server has not rendered are shown as source. */
  show(text: string): void {
    const { element, rendered } = this;
    if (this.#shown?.text === text && this.#shown.html === rendered.html) return;
    this.#shown = { text, html: rendered.html };
    this.#blocks?.stop();
    element.innerHTML = rendered.html;
    if (text !== rendered.text) showChangeAsSource(element, rendered.text, text, this.#explainsSource ? SOURCE_NOTE : "");
    // Nobody points at a diagram's parts here, and without them the editor's own drawing can be used.
    for (const diagram of element.querySelectorAll("pre[data-parts]")) diagram.removeAttribute("data-parts");
    for (const picture of [...element.querySelectorAll("img")].slice(0, MAX_IDLE_RENDERS)) picture.loading = "eager";
    enlargePictures(element);
    this.#blocks = enhance(element, { changed: loadFonts, open: () => false, comment: () => false }, 0);
  }

  /** Draws all that is left. The element must be in the page. */
  async finish(): Promise<void> {
    await this.#blocks?.finish();
  }

  destroy(): void {
    this.#blocks?.stop();
    this.element.remove();
  }
}

/** The browser loads a font only for text in the page, and prints a formula without its font as a blank. */
function loadFonts(): void {
  for (const font of document.fonts) if (font.status === "unloaded") font.load().catch(() => undefined);
}

/** `root` holds the HTML of `old`. Replaces its blocks from the first change to the last by their source in `text`. */
export function showChangeAsSource(root: Element, old: string, text: string, note: string): void {
  const change = difference(old, text);
  let [from, to] = [0, old.length];
  let next: Element | null = null;
  let span = [0, 0];
  for (const block of Array.from(root.children)) {
    // A table has its place inside a wrapper, and an architecture's drawing belongs to the block before it.
    const place = block.getAttribute("data-b") ?? block.querySelector("[data-b]")?.getAttribute("data-b");
    span = place?.split("-").map(Number) ?? span;
    const [start = 0, end = 0] = span;
    if (end < change.from) from = Math.max(from, end);
    else if (start <= change.to) block.remove();
    else if (!next) [next, to] = [block, old.lastIndexOf("\n", start) + 1];
  }
  const source = text.slice(from, Math.max(to, change.to) + text.length - old.length).replace(/^\n+|\n+$/g, "");
  if (source.trim() === "") return;
  if (note !== "") root.insertBefore(createEl("p", "small muted", note), next);
  root.insertBefore(createEl("pre"), next).appendChild(createEl("code", "", source));
}
