/** Carries past mammoth what it drops of a paragraph: its number, its indent and the empty paragraphs before it. */
import { labelHeading } from "../../../editor/clipboard/html/heading-numbers.ts";
import type { ItemNumber, ListCounter } from "./docx-numbers.ts";
import { child, create, descendants, type Styles } from "./docx-styles.ts";
import { all, HEADINGS } from "./page.ts";

/** Starts the name of a bookmark that ends with the index of its paragraph's layout. */
const BOOKMARK = "quorum-paragraph-";
const TWIPS_A_POINT = 20;

interface Layout {
  item: ItemNumber | null;
  /** In points. */
  indent: number;
  blanksBefore: number;
}

/** The layouts of one document's paragraphs. */
export class Layouts {
  readonly #layouts: Layout[] = [];

  /** Notes the layouts in a part's XML, and leaves a bookmark for each. */
  note(root: Element, styles: Styles, counter: ListCounter): void {
    let blanksBefore = 0;
    for (const paragraph of descendants(root, "w:p")) {
      if (child(child(child(paragraph, "w:pPr"), "w:rPr"), "w:del")) continue;
      const item = counter.next(styles.ofParagraph(paragraph, "w:numPr"), styles.idOf(paragraph));
      // A bookmark would keep an empty paragraph, which would cut a list in two.
      if (!descendants(paragraph, "w:t").some((text) => text.textContent)) {
        if (!descendants(paragraph, "w:r").some((run) => child(run, "w:tab") ?? child(run, "w:br"))) blanksBefore += 1;
        continue;
      }
      const name = BOOKMARK + this.#layouts.length;
      this.#layouts.push({ item, indent: indentOf(styles.ofParagraph(paragraph, "w:ind")), blanksBefore });
      paragraph.appendChild(create(paragraph, "w:bookmarkStart", ["w:name", name]));
      blanksBefore = 0;
    }
  }

  /** Replaces the bookmarks in mammoth's HTML by what they stand for. */
  restore(body: HTMLElement): void {
    const layouts = new Map(this.#layouts.map((layout, at) => [BOOKMARK + at, layout]));
    for (const mark of all(body, `a[id^="${BOOKMARK}"]`)) {
      const [layout, block] = [layouts.get(mark.id), mark.closest(`p, li, ${HEADINGS}`)];
      // The file may have bookmarks of the same name, which must not multiply the blank lines.
      layouts.delete(mark.id);
      mark.remove();
      if (layout && block) apply(layout, block);
    }
  }
}

function apply({ item, indent, blanksBefore }: Layout, block: Element): void {
  if (item && block.matches(HEADINGS)) labelHeading(block, item.label);
  if (item && block.matches("li")) block.setAttribute("value", `${item.number}`);
  if (!block.matches("p")) return;
  if (indent !== 0) block.setAttribute("data-style", `margin-left:${indent}pt`);
  if (block.previousElementSibling?.matches("p"))
    for (let count = 0; count < blanksBefore; count++) block.before(block.ownerDocument.createElement("p"));
}

function indentOf(indents: readonly Element[]): number {
  const twips = (...names: string[]): number =>
    Number(indents.flatMap((indent) => names.map((name) => indent.getAttribute(name))).find(Boolean)) || 0;
  return (twips("w:left", "w:start") + twips("w:firstLine") - twips("w:hanging")) / TWIPS_A_POINT;
}
