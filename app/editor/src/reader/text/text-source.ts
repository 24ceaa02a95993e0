/** The source behind a rendered text. A comparison has two, and a selection refers to the new one if it contains any of it. */
import { CONTEXT_LENGTH, createPassage, type Passage } from "../../embeds/passage/link.ts";
import { elementOf, FRAME, rangeAround } from "./geometry.ts";
import { PART, partPassages } from "./parts.ts";
import { boundsOf, runOf, SourceMap, type SourceRange } from "./runs.ts";
import { translatedBlocks } from "./translation.ts";

/** The elements of a comparison that show the old text. */
export const REMOVED = "del, tr.del";

/** A passage of the source, with the words that stand for it. */
export interface QuotedRange extends SourceRange {
  quote: string;
  /** The offsets refer to the old text. */
  old?: boolean;
}

export function isRemoved(element: Element): boolean {
  return element.closest(REMOVED) !== null;
}

export class TextSource {
  readonly shown: SourceMap;
  /** Null unless this is a comparison. */
  readonly old: SourceMap | null;
  /** For the new text and the old one, a selector of what is not part of it. */
  readonly omitted: readonly [string, string?];
  readonly #root: HTMLElement;

  constructor(root: HTMLElement, compared: boolean) {
    this.#root = root;
    this.shown = compared ? new SourceMap(root, (element) => !isRemoved(element)) : new SourceMap(root);
    this.old = compared ? new SourceMap(root, isRemoved) : null;
    // The cells without an offset hold line numbers and signs.
    const notes = root.matches(".diff-source") ? ".diff-note, td:not([data-s])" : ".diff-note";
    this.omitted = compared ? [`${REMOVED}, ${notes}`, `ins, tr.ins, ${notes}`] : [""];
  }

  /** Returns what a DOM range selects, or null if it is outside the text. */
  passageOf(range: Range): QuotedRange | null {
    if (!this.#root.contains(range.commonAncestorContainer)) return null;
    const drawing = elementOf(range.commonAncestorContainer)?.closest(`${PART}, ${FRAME}`);
    if (drawing) return partPassages.get(drawing) ?? this.#wholeDrawing(drawing);
    const translated = translatedBlocks(this.#root, range);
    if (translated.length > 0) return this.#wholeBlocks(translated);
    const old = this.shown.textRangeOf(range) ? null : this.old?.textRangeOf(range);
    const place = old ?? this.shown.sourceOf(range);
    return place && { ...place, quote: this.#quote(range, Boolean(old)), ...(old && { old: true }) };
  }

  /** Returns what a link needs to find a range again. */
  linkTo(range: Range, isOld: boolean): Passage {
    const [before, after] = [rangeAround(this.#root), rangeAround(this.#root)];
    before.setEnd(range.startContainer, range.startOffset);
    after.setStart(range.endContainer, range.endOffset);
    const context = 4 * CONTEXT_LENGTH;
    return createPassage(
      this.#quote(range, isOld),
      this.#quote(before, isOld).slice(-context),
      this.#quote(after, isOld).slice(0, context),
    );
  }

  /** A Mermaid diagram's offsets are on the source that follows it, and those of an architecture's difference on its first block. */
  #wholeDrawing(frame: Element): QuotedRange | null {
    const source = frame.querySelector(".model-picture")
      ? this.#root.querySelector("pre:not(del *):has(.language-architecture)")
      : frame.nextElementSibling;
    const marked = frame.querySelector<HTMLElement>("[data-b], [data-s]") ?? (source as HTMLElement | null);
    const place = marked && (marked instanceof HTMLImageElement ? runOf(marked) : boundsOf(marked));
    const quote = frame.matches("div") ? "Diagram" : frame.querySelector("img")?.alt || "Picture";
    return place && { ...place, quote, ...(isRemoved(frame) && { old: true }) };
  }

  #wholeBlocks(selected: readonly HTMLElement[]): QuotedRange {
    const isOld = this.old !== null && selected.every(isRemoved);
    const blocks = this.old ? selected.filter((block) => isRemoved(block) === isOld) : selected;
    const ends = blocks.flatMap((block) => boundsOf(block) ?? []).flatMap(({ from, to }) => [from, to]);
    const quote = this.#quote(rangeAround(blocks[0]!, blocks.at(-1)), isOld);
    return { from: Math.min(...ends), to: Math.max(...ends), quote, ...(isOld && { old: true }) };
  }

  #quote(range: Range, isOld: boolean): string {
    const omitted = this.omitted[isOld ? 1 : 0];
    return this.shown.quoteOf(range, omitted ? `, ${omitted}` : "");
  }
}
