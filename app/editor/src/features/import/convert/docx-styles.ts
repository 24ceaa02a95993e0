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

/** Returns a new element for the document that another is in. */
export function create({ ownerDocument, namespaceURI }: Element, name: string, attribute?: [string, string]): Element {
  const element = ownerDocument.createElementNS(namespaceURI, name);
  if (attribute) element.setAttributeNS(namespaceURI, ...attribute);
  return element;
}

/** The styles of `styles.xml`. */
export class Styles {
  /** The font of text without any style or format. */
  readonly usualFont: string;
  readonly #byId: Map<string | null | undefined, Element>;

  constructor(root: Element) {
    this.#byId = new Map(descendants(root, "w:style").map((style) => [style.getAttribute("w:styleId"), style]));
    const usual = [...this.#byId.values()].find(
      (style) => style.getAttribute("w:type") === "paragraph" && /^(1|true|on)$/.test(style.getAttribute("w:default") ?? ""),
    );
    this.usualFont = firstFont([usual, ...descendants(root, "w:rPrDefault")].map((holder) => child(holder, "w:rPr")));
  }

  /** Returns a function that finds a run's format by its name. */
  ofRun(run: Element): (name: string) => Element | undefined {
    const formats = this.#formatsOf(run);
    return (name) => formats.map((format) => child(format, name)).find(Boolean);
  }

  /** Returns the font that a run or its styles name, or "". */
  fontOf(run: Element): string {
    return firstFont(this.#formatsOf(run));
  }

  /** Returns a paragraph's formats of this name, the nearest first. Each may give only a part of the settings. */
  ofParagraph(paragraph: Element, name: string): Element[] {
    const holders = [paragraph, ...this.#withBases(child(child(paragraph, "w:pPr"), "w:pStyle"))];
    return holders.flatMap((holder) => child(child(holder, "w:pPr"), name) ?? []);
  }

  /** Returns the id of a paragraph's style. */
  idOf(paragraph: Element): string | undefined {
    return settingOf(child(child(paragraph, "w:pPr"), "w:pStyle"));
  }

  #formatsOf(run: Element): (Element | undefined)[] {
    let paragraph = run.parentNode;
    while (paragraph && paragraph.nodeName !== "w:p") paragraph = paragraph.parentNode;
    const own = this.#withBases(child(child(run, "w:rPr"), "w:rStyle"));
    const shared = this.#withBases(child(child((paragraph as Element | null) ?? undefined, "w:pPr"), "w:pStyle"));
    return [run, ...own, ...shared].map((holder) => child(holder, "w:rPr"));
  }

  #withBases(reference: Element | undefined): Element[] {
    const styles: Element[] = [];
    for (let style = this.#byId.get(settingOf(reference)); style && styles.length < MAX_DEPTH;) {
      styles.push(style);
      style = this.#byId.get(settingOf(child(style, "w:basedOn")));
    }
    return styles;
  }
}

/** A format may name a font only for other scripts, and then the next one decides. */
function firstFont(formats: readonly (Element | undefined)[]): string {
  const fonts = formats.map((format) => child(format, "w:rFonts"));
  return fonts.map((font) => font?.getAttribute("w:asciiTheme") || font?.getAttribute("w:ascii")).find(Boolean) ?? "";
}
