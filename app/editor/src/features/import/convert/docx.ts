/** Reads a Word file with mammoth. */
import mammoth from "mammoth";

import { restoreCode } from "../../../editor/clipboard/html/find-code.ts";
import { isCodeStyle, MONOSPACE } from "../../../editor/clipboard/html/office.ts";
import type { Entry } from "../read/archive.ts";
import { readUpTo } from "../read/content.ts";
import { type Allowance, Unreadable } from "../read/limits.ts";
import { listZip, storeInZip } from "../read/zip.ts";
import { Layouts } from "./docx-paragraphs.ts";
import { readProperties } from "./docx-properties.ts";
import { rewriteTexts } from "./docx-xml.ts";
import { all, COMMENTS_LOST, markFootnote, OMISSIONS, type Page, parsePage, setTitle, wordsOf } from "./page.ts";
import type { PictureFolder } from "./pictures.ts";

/** mammoth holds all of a document in memory, and its XML many times over. */
const MAX_MB = { whole: 200, xml: 30 };
/** Far more than a document has pictures, and it bounds the time that a hostile file takes. */
const MAX_PARTS = 5_000;

/** The styles of Word, LibreOffice and pandoc that mammoth does not know. It compares names without case. */
const STYLES = [
  "p[style-name='Title'] => p.title:fresh",
  "p[style-name='Author'] => p.author:fresh",
  "p[style-name='Date'] => p.date:fresh",
  ...["Quote", "Intense Quote", "Quotations", "Block Quotation", "Block Text"].map(
    (name) => `p[style-name='${name}'] => blockquote > p:fresh`,
  ),
  "p[style-name='Code'] => p.code:fresh",
  "r[style-name='Code'] => span.code",
  "r[style-name='Monospace'] => font[face='monospace']",
  "r[style-name='Emphasis'] => em",
  "r[style-name='Strong Emphasis'] => strong",
];

/** What mammoth passes over, by its element in the document's XML. */
const LOSSES: [RegExp, string][] = [
  [/<w:commentReference\b/, COMMENTS_LOST],
  [/<w:(ins|del|moveFrom|moveTo)\s/, OMISSIONS.deletion],
  [/<m:oMath\b/, "Its equations were not imported."],
  [/<(c:chart|dgm:relIds|wps:wsp|wpg:wgp)\b/, "Its charts, shapes or SmartArt were not imported. Save them as pictures."],
  [/<w:(object|altChunk)\b/, "Its embedded objects were not imported."],
  [/<a:blip\s[^<>]*r:link=/, "A picture that is only linked was not imported."],
];

/** A node of mammoth's model of a document. */
interface DocumentElement {
  type: string;
  font?: string | null;
  styleName?: string | null;
  children?: DocumentElement[];
}

/** Returns a Word file as a page, and puts its pictures into the folder. */
export async function readDocx(entry: Entry, pictures: PictureFolder, allowance: Allowance): Promise<Page> {
  const parts = await listParts(entry, allowance);
  const main = parts.find(({ path }) => /^word\/document\d*\.xml$/.test(path));
  if (!main) throw new Unreadable("This is not a Word document.");
  const convertImage = mammoth.images.imgElement(async (image) => ({
    src: await pictures.add(image.contentType ?? "unknown", new Uint8Array(await image.readAsArrayBuffer())),
  }));
  const [layouts, warnings] = [new Layouts(), new Set<string>()];
  // Packed again, because mammoth's own unpacking has no limit and might find other entries than those that were counted.
  const arrayBuffer = (await storeInZip(await rewriteTexts(parts, layouts, warnings))).slice().buffer;
  const options = { styleMap: STYLES, includeEmbeddedStyleMap: false, convertImage, transformDocument: markCode };
  const page = { ...parsePage((await mammoth.convertToHtml({ arrayBuffer }, options)).value), warnings };
  const xml = new TextDecoder().decode(await main.read());
  for (const [element, warning] of LOSSES) if (element.test(xml)) page.warnings.add(warning);
  layouts.restore(page.body);
  takeHead(page);
  takeFootnotes(page);
  restoreCode(page.body);
  return { ...page, properties: await readProperties(parts) };
}

async function listParts(entry: Entry, allowance: Allowance): Promise<Entry[]> {
  let count = 0;
  const addEntry = (bytes: number): void => {
    allowance.addBytes(bytes);
    if (++count > MAX_PARTS) throw new RangeError("too many parts");
  };
  const parts = await listZip(await readUpTo(entry, MAX_MB.whole), { addEntry }).catch((error: unknown) => {
    throw error instanceof Unreadable
      ? new Unreadable("This Word file is damaged, protected by a password, or in the old .doc format.")
      : error;
  });
  const megabytes = (some: Entry[]): number => some.reduce((sum, { size }) => sum + size, 0) / 1024 ** 2;
  if (megabytes(parts) > MAX_MB.whole || megabytes(parts.filter(({ path }) => /\.(xml|rels)$/i.test(path))) > MAX_MB.xml) {
    throw new Unreadable(
      `This Word file is too large to convert: unpacked it may have ${MAX_MB.whole} MB, of which ${MAX_MB.xml} MB are text.`,
    );
  }
  return parts;
}

/** Passes on the styles and fonts of code. A font gets a run inside the run, which may have a style of its own. */
function markCode(element: DocumentElement): DocumentElement {
  for (const child of element.children ?? []) markCode(child);
  if (isCodeStyle(element.styleName ?? "")) element.styleName = "Code";
  if (MONOSPACE.test(element.font ?? "")) element.children = [{ type: "run", styleName: "Monospace", children: element.children }];
  return element;
}

/** The styles Title, Author and Date. */
function takeHead(page: Page): void {
  for (const field of ["author", "date"]) {
    const lines = all(page.body, `body > p.${field}`);
    if (lines.length > 0) page.fields.set(field, lines.map(wordsOf).join(", "));
    for (const line of lines) line.remove();
  }
  const title = all(page.body, "p.title").find(wordsOf);
  if (title) setTitle(page, title);
}

function takeFootnotes({ body }: Page): void {
  const notes = new Map(all(body, 'li[id^="footnote-"], li[id^="endnote-"]').map((note) => [`#${note.id}`, note]));
  for (const back of all(body, 'a[href^="#footnote-ref-"], a[href^="#endnote-ref-"]')) back.remove();
  for (const [at, reference] of all(body, 'a[id^="footnote-ref-"], a[id^="endnote-ref-"]').entries()) {
    const note = notes.get(reference.getAttribute("href") ?? "");
    if (note?.parentNode) markFootnote(reference, note, at + 1);
  }
}
