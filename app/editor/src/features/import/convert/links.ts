/** Points the links between converted pages at their Markdown files and at the anchors that their headings will have. */
import { byAnchor, decode, slug } from "../../../markdown/anchors/fragments.ts";
import { all, HEADINGS, wordsOf } from "./page.ts";
import { linkedId } from "./page-ids.ts";
import { toAddress } from "./pictures.ts";

/** What links need to know about a converted page. */
export interface Target {
  /** The path of its Markdown file. */
  path: string;
  /** The anchors of its headings, by the ids that led to them. */
  headings: Map<string, string>;
  /** The ids that some link leads to. */
  linked: Set<string>;
}

/** The converted pages by their original paths. */
export type Targets = ReadonlyMap<string, Target>;

/** Returns each heading's anchor by its id, by the ids inside it, and by those of empty anchors just before it, where pandoc puts them. */
export function headingAnchors(body: HTMLElement): Map<string, string> {
  const anchors = new Map<string, string>();
  const headings = all(body, HEADINGS).filter(wordsOf);
  for (const [anchor, heading] of byAnchor(headings.map((one) => [slug(wordsOf(one)), one]))) {
    const marks: Element[] = [heading, ...all(heading, "[id], a[name]")];
    for (let mark = heading.previousElementSibling; mark?.nodeName === "A" && !wordsOf(mark); mark = mark.previousElementSibling)
      marks.push(mark);
    for (const id of marks.map(idOf)) if (id) anchors.set(id, anchor);
  }
  return anchors;
}

/** Points the links that name an exported page by its id at that page's file. */
export function localiseLinks(body: HTMLElement, from: string, byId: ReadonlyMap<string, string>): void {
  for (const link of all(body, "a[href]")) {
    const path = byId.get(linkedId(link) ?? "");
    if (path) link.setAttribute("href", toAddress(relative(from, path)) + (/#.*/.exec(link.getAttribute("href")!)?.[0] ?? ""));
  }
}

/** Returns the file and the id that each link inside the archive leads to. `from` is the page's original path. */
export function localLinks(body: HTMLElement, from: string): { link: HTMLElement; path: string; id: string }[] {
  return all(body, "a[href]").flatMap((link) => {
    const address = link.getAttribute("href")!.trim();
    if (/^([a-z][a-z\d+.-]*:|\/)/i.test(address)) return [];
    const [, file = "", id = ""] = /^([^?#]*)[^#]*#?(.*)/.exec(address)!;
    return [{ link, path: file === "" ? from : resolve(from, decode(file).normalize("NFC")), id: decode(id).normalize("NFC") }];
  });
}

/** Rewrites a page's links, and marks the places besides headings that links lead to, so that they get an anchor. */
export function relink(body: HTMLElement, from: string, targets: Targets): void {
  const own = targets.get(from)!;
  for (const { link, path, id } of localLinks(body, from)) {
    const target = targets.get(path);
    if (!target) continue;
    const file = target === own && id !== "" ? "" : toAddress(relative(from, target.path));
    link.setAttribute("href", id === "" ? file : `${file}#${headingFor(target, id) ?? anchorName(id)}`);
  }
  for (const place of all(body, "[id], a[name]")) {
    const id = idOf(place);
    if (!own.linked.has(id) || headingFor(own, id) !== undefined) continue;
    const anchor = body.ownerDocument.createElement("a");
    anchor.setAttribute("data-anchor", anchorName(id));
    if (place.matches("p, li, td, th, div")) place.insertBefore(anchor, place.firstChild);
    else
      (place.closest("pre, code, tr") ? (place.closest("table") ?? place.closest("pre") ?? place.closest("code")!) : place).before(anchor);
  }
}

/** On the web, Confluence names a heading `Open-questions`, and in an export `Ledger-Openquestions`. */
function headingFor({ headings }: Target, id: string): string | undefined {
  const letters = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  return headings.get(id) ?? [...headings.values()].find((anchor) => letters(anchor) === letters(id));
}

function idOf(element: Element): string {
  return element.getAttribute("id") ?? element.getAttribute("name") ?? "";
}

/** The name is written into an attribute, so it keeps only harmless characters. */
function anchorName(id: string): string {
  return id.replace(/[^\p{L}\p{N}_.-]/gu, "-");
}

function resolve(from: string, address: string): string {
  const parts = from.split("/").slice(0, -1);
  for (const part of address.split(/[/\\]/)) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return parts.join("/");
}

function relative(from: string, to: string): string {
  const [folders, parts] = [from.split("/").slice(0, -1), to.split("/")];
  let shared = 0;
  while (shared < folders.length && folders[shared] === parts[shared]) shared += 1;
  return "../".repeat(folders.length - shared) + parts.slice(shared).join("/");
}
