/** Pictures that are inside a document become files in a folder beside it. */
import { blobEntry, type Entry } from "../read/archive.ts";
import { sha256 } from "../read/content.ts";
import { all, type Page } from "./page.ts";

const EXTENSIONS = new Map([
  ["image/png", "png"],
  ["image/jpeg", "jpg"],
  ["image/jpg", "jpg"],
  ["image/gif", "gif"],
  ["image/webp", "webp"],
  ["image/svg+xml", "svg"],
]);

/** The folder `<name>-pictures`. Its files are numbered in the order of the text, so a second run gives the same names. */
export class PictureFolder {
  readonly entries: Entry[] = [];
  /** What was not imported. */
  readonly warnings = new Set<string>();
  readonly #addresses = new Map<string, string>();

  /** `stem` is the document's path without its extension. */
  constructor(readonly stem: string) {}

  /** Adds a picture and returns its address from the document, or "" if browsers cannot show its type. */
  async add(type: string, bytes: Uint8Array<ArrayBuffer>): Promise<string> {
    const extension = EXTENSIONS.get(type.toLowerCase());
    if (!extension) {
      this.warnings.add(
        `A picture of the type ${type.replace(/^image\/(x-)?/, "").toUpperCase()} was not imported. Save it as PNG or SVG.`,
      );
      return "";
    }
    const hash = await sha256(bytes);
    if (!this.#addresses.has(hash)) {
      const path = `${this.stem}-pictures/${this.entries.length + 1}.${extension}`;
      this.entries.push(blobEntry(path, new Blob([bytes])));
      this.#addresses.set(hash, toAddress(path.slice(this.stem.lastIndexOf("/") + 1)));
    }
    return this.#addresses.get(hash)!;
  }

  /** Takes the pictures that a page has as `data:` addresses. */
  async takeEmbedded({ body }: Page): Promise<void> {
    for (const picture of all(body, 'img[src^="data:"]')) {
      const [, type = "unknown", options = "", data = ""] = /^data:([^;,]+)([^,]*),(.*)/s.exec(picture.getAttribute("src")!) ?? [];
      try {
        const bytes = options.endsWith(";base64")
          ? Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0))
          : new TextEncoder().encode(decodeURIComponent(data));
        picture.setAttribute("src", await this.add(type, bytes));
      } catch {
        picture.removeAttribute("src");
        this.warnings.add("A damaged picture was not imported.");
      }
    }
  }
}

/** Escapes only what would end or change a Markdown address, so that names stay readable. */
export function toAddress(path: string): string {
  return path
    .replace(/[\s%#?:<>\\&]/g, encodeURIComponent)
    .replaceAll("(", "%28")
    .replaceAll(")", "%29");
}
