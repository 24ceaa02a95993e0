/** A page on its way from HTML to Markdown, and the steps that all sources share. */
import { textWithScripts } from "../../../editor/clipboard/html/scripts.ts";
import { takeSheets } from "../../../editor/clipboard/html/styles.ts";
import type { Properties } from "../read/archive.ts";

/** The HTML lives in a document without a window, so nothing in it runs or loads. */
export interface Page {
  body: HTMLElement;
  /** The text of the `<title>` element. */
  headTitle: string;
  /** The text of the page's style sheets. */
  styles: string;
  /** The fields of the front matter. */
  fields: Map<string, string>;
  /** What was not imported. */
  warnings: Set<string>;
  properties?: Properties;
}

/** The warning about a document's comments. */
export const COMMENTS_LOST = "Its comments were not imported.";

/** The warnings about what a document has but does not show. */
export const OMISSIONS = {
  hidden: "Its hidden text was left out.",
  deletion: "Its tracked changes were taken as accepted.",
  comment: COMMENTS_LOST,
};

/** Matches every heading. */
export const HEADINGS = "h1, h2, h3, h4, h5, h6";

/** Parses HTML. Styles, handlers and `<base>` are renamed first, because the content security policy reports them even in an inert document. */
export function parsePage(html: string): Page {
  const harmless = html
    .replace(/<(\/?)style(?=[\s>])/gi, "<$1noframes")
    .replace(/<base(?=[\s/>])/gi, "<meta")
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\s(style|on[a-z]+)\s*=/gi, " data-$1="));
  const parsed = new DOMParser().parseFromString(harmless, "text/html");
  // A page can shadow the properties of its document with named elements, so these are looked up from the root.
  const root = parsed.documentElement;
  const styles = takeSheets(root);
  return {
    body: root.querySelector("body")!,
    headTitle: wordsOf(root.querySelector("head > title")),
    styles,
    fields: new Map(),
    warnings: new Set(),
  };
}

/** Returns the matching descendants as an array, which stays the same while they are moved. */
export function all(root: Element, selector: string): HTMLElement[] {
  return Array.from(root.querySelectorAll<HTMLElement>(selector));
}

/** Returns a node's text on one line. */
export function wordsOf(node: Node | null | undefined): string {
  return (node?.textContent ?? "").replace(/\s+/g, " ").trim();
}

/** Replaces an element by one of another kind with the same content and id. */
export function rename(element: Element, name: string): HTMLElement {
  const renamed = element.ownerDocument.createElement(name);
  if (element.id) renamed.id = element.id;
  while (element.firstChild) renamed.appendChild(element.firstChild);
  element.replaceWith(renamed);
  return renamed;
}

/** Replaces an element by a plain text. */
export function replaceByText(element: Element, text: string): void {
  element.replaceWith(element.ownerDocument.createTextNode(text));
}

/** Makes the title the first heading. If the sections start at the same level, they all move down by one. */
export function setTitle({ body }: Page, title: Element | string): void {
  const heading = body.ownerDocument.createElement("h1");
  heading.textContent = typeof title === "string" ? title : textWithScripts(title).replace(/\s+/g, " ").trim();
  if (typeof title !== "string") {
    // Links to the title's own anchors lead to the new heading.
    for (const anchor of [title, ...all(title, "a[id]")])
      if (anchor.id) heading.appendChild(body.ownerDocument.createElement("a")).id = anchor.id;
    title.remove();
  }
  if (body.querySelector("h1"))
    for (const section of all(body, "h1, h2, h3, h4, h5")) rename(section, `h${Number(section.localName[1]) + 1}`);
  body.insertBefore(heading, body.firstChild);
}

/** Marks a footnote and its reference for `markdown.ts`. */
export function markFootnote(reference: Element, note: Element, label: number): void {
  const mark = rename(reference.closest("sup") ?? reference, "span");
  mark.textContent = `${label}`;
  mark.setAttribute("data-note-reference", `${label}`);
  const text = rename(note, "div");
  text.setAttribute("data-note", `${label}`);
  text.ownerDocument.documentElement.querySelector("body")!.appendChild(text);
}
