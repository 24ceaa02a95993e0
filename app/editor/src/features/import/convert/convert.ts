/** Replaces the Word files and web pages of an archive by Markdown files and their pictures. Loaded only if there are any. */
import { restoreCode } from "../../../editor/clipboard/html/find-code.ts";
import { numberHeadings } from "../../../editor/clipboard/html/heading-numbers.ts";
import { keepMeaning } from "../../../editor/clipboard/html/meaning.ts";
import { isFromOffice } from "../../../editor/clipboard/html/office.ts";
import { applySheet } from "../../../editor/clipboard/html/styles.ts";
import { isInDataTable } from "../../../editor/clipboard/html/tables.ts";
import { type Archive, blobEntry, type Entry } from "../read/archive.ts";
import { readText } from "../read/content.ts";
import { type Allowance, problemOf } from "../read/limits.ts";
import type { Work } from "../work.ts";
import { cleanConfluence, isConfluence } from "./confluence.ts";
import { cleanGoogleDoc, isGoogleDoc } from "./google-docs.ts";
import { headingAnchors, localiseLinks, localLinks, relink, type Target } from "./links.ts";
import { lostWords } from "./lost-words.ts";
import { toMarkdown } from "./markdown.ts";
import { cleanNotion, isNotion } from "./notion.ts";
import { pathsById } from "./page-ids.ts";
import { all, OMISSIONS, type Page, parsePage, setTitle } from "./page.ts";
import { PictureFolder } from "./pictures.ts";

const DOCX = /\.docx$/i;
/** A page may be larger than its text, because it can hold its pictures. */
const MAX_HTML_MB = 30;

/** A cleaned page that waits until all headings are known. Its HTML is a blob, which the browser may keep on disk. */
interface Draft extends Target {
  source: Entry;
  html: Blob;
  fields: Page["fields"];
  properties: Page["properties"];
  warnings: string[];
  pictures: Entry[];
  links: { path: string; id: string }[];
}

/** Converts the `documents` among the archive's entries. One that fails stays, with its problem. */
export async function convertDocuments(archive: Archive, documents: readonly Entry[], allowance: Allowance, work: Work): Promise<Archive> {
  // Loaded first, so that a failed download is not taken for a damaged file.
  if (documents.some(({ path }) => DOCX.test(path))) await import("./docx.ts");
  const entries = new Map(archive.entries.map((entry) => [entry.path, entry]));
  const drafts = new Map<string, Draft>();
  const byId = pathsById(documents.map(({ path }) => path));
  const taken = new Set(entries.keys());
  const step = async (source: Entry, done: number, action: () => Promise<void>): Promise<void> => {
    work.signal.throwIfAborted();
    work.progress("Converting documents", done / 2, documents.length);
    await action().catch((error: unknown) => entries.set(source.path, { ...source, problem: problemOf(error) }));
  };
  for (const [at, source] of documents.entries()) {
    // Confluence names a file by its id alone if the title has special signs, and the id would be read as a number.
    const stem = source.path.replace(/(?<=^|\/)[1-9]\d{4}(?=\.html$)/, "Page_$&").replace(/\.\w+$/, "");
    const problem = reasonToSkip(source.path, stem, taken);
    if (problem) entries.set(source.path, { ...source, problem });
    else await step(source, at, async () => void drafts.set(source.path, await toDraft(source, stem, allowance, byId, work)));
    if (drafts.has(source.path)) taken.add(`${stem}.md`);
  }
  for (const { links } of drafts.values()) for (const { path, id } of links) drafts.get(path)?.linked.add(id);
  for (const [at, draft] of [...drafts.values()].entries()) {
    await step(draft.source, documents.length + at, async () => {
      const { body } = parsePage(await draft.html.text());
      relink(body, draft.source.path, drafts);
      const text = toMarkdown(body, draft.fields);
      entries.delete(draft.source.path);
      entries.set(draft.path, {
        ...blobEntry(draft.path, new Blob([text])),
        origin: draft.source.path,
        warnings: [...draft.warnings, ...lostWords(body, text)],
        properties: draft.properties,
      });
      for (const picture of draft.pictures) entries.set(picture.path, picture);
    });
  }
  return { ...archive, entries: [...entries.keys()].sort().map((path) => entries.get(path)!) };
}

function reasonToSkip(path: string, stem: string, taken: ReadonlySet<string>): string | null {
  if (/(^|\/)attachments\/\d+\/\d+\.\w+$/.test(path)) return "An attachment of a Confluence page is not converted.";
  if (/(^|\/)~\$[^/]*$/.test(path)) return "This is the lock file of a document that is open in Word.";
  return taken.has(`${stem}.md`) ? `Not converted, because there is already ${stem}.md.` : null;
}

async function toDraft(source: Entry, stem: string, allowance: Allowance, byId: ReadonlyMap<string, string>, work: Work): Promise<Draft> {
  const pictures = new PictureFolder(stem);
  const page = DOCX.test(source.path)
    ? await (await import("./docx.ts")).readDocx(source, pictures, allowance)
    : await readHtml(source, work);
  await pictures.takeEmbedded(page);
  localiseLinks(page.body, source.path, byId);
  if (all(page.body, "table pre").some((code) => /^[\t\u00a0 ]+\S/m.test(code.textContent ?? "") && isInDataTable(code)))
    page.warnings.add("Code in a table of several cells lost its indentation.");
  return {
    source,
    path: `${stem}.md`,
    html: new Blob([`<body>${page.body.innerHTML}`]),
    fields: page.fields,
    properties: page.properties,
    warnings: [...page.warnings, ...pictures.warnings],
    pictures: pictures.entries,
    headings: headingAnchors(page.body),
    links: localLinks(page.body, source.path).map(({ path, id }) => ({ path, id })),
    linked: new Set(),
  };
}

async function readHtml(source: Entry, work: Work): Promise<Page> {
  const { text, warnings } = await readText(source, work, MAX_HTML_MB);
  const page = parsePage(text.replace(/^\ufeff/, ""));
  for (const warning of warnings) page.warnings.add(warning);
  if (isNotion(page)) cleanNotion(page);
  applySheet(page.body, page.styles);
  for (const omission of keepMeaning(page.body)) page.warnings.add(OMISSIONS[omission]);
  const isOffice = isGoogleDoc(page) || isFromOffice(page.body) || page.body.textContent?.includes("\uec03");
  if (isOffice) numberHeadings(page.body, page.styles);
  if (isConfluence(page)) cleanConfluence(page);
  else if (isGoogleDoc(page)) cleanGoogleDoc(page);
  else if (page.headTitle && !page.body.querySelector("h1")) setTitle(page, page.headTitle);
  for (const object of all(page.body, "iframe, object, embed, video, audio, canvas, svg:not([aria-hidden])")) {
    page.warnings.add("Its embedded drawings, videos or frames were not imported.");
    object.remove();
  }
  if (isOffice) restoreCode(page.body);
  return page;
}
