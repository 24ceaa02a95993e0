/** The formats of a Word file's runs and paragraphs: their own, or else those of their styles. */

/** Styles are based on a few others at most, and a damaged file may have a circle. */
const MAX_DEPTH = 20;

/** Returns the first child with this name. */
export function child(parent: Element | undefined, name: string): Element | undefined {
  return Array.from(parent?.childNodes ?? []).find(({ nodeName }) => nodeName === name) as Element | undefined;
}

/** Returns the descendants with this name as an array, which stays the same while the document changes. */
export function descendants(root: Element, name: string): Element[] {
  return Array.from(root.getElementsByTagName(name));
}

/** Returns the value of an element such as `<w:start w:val="4"/>`. */
export function settingOf(element: Element | undefined): string | undefined {
  return element?.getAttribute("w:val") || undefined;
}

/** The styles of `styles.xml`. */
export class Styles {
  readonly #byId: Map<string | null | undefined, Element>;

  constructor(root: Element) {
    this.#byId = new Map(descendants(root, "w:style").map((style) => [style.getAttribute("w:styleId"), style]));
  }

  /** Returns a function that finds a run's format by its name. */
  ofRun(run: Element): (name: string) => Element | undefined {
    let paragraph = run.parentNode;
    while (paragraph && paragraph.nodeName !== "w:p") paragraph = paragraph.parentNode;
    const own = this.#withBases(child(child(run, "w:rPr"), "w:rStyle"));
    const shared = this.#withBases(child(child((paragraph as Element | null) ?? undefined, "w:pPr"), "w:pStyle"));
    const formats = [run, ...own, ...shared].map((holder) => child(holder, "w:rPr"));
    return (name) => formats.map((format) => child(format, name)).find(Boolean);
  }

  /** Finds a paragraph's format by its name. */
  ofParagraph(paragraph: Element, name: string): Element | undefined {
    const holders = [paragraph, ...this.#withBases(child(child(paragraph, "w:pPr"), "w:pStyle"))];
    return holders.map((holder) => child(child(holder, "w:pPr"), name)).find(Boolean);
  }

  #withBases(reference: Element | undefined): Element[] {
    const styles: Element[] = [];
    for (let style = this.#byId.get(settingOf(reference)); style && styles.length < MAX_DEPTH; ) {
      styles.push(style);
      style = this.#byId.get(settingOf(child(style, "w:basedOn")));
    }
    return styles;
  }
}
