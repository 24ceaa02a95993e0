/** Asks the server's recogniser what an import would do. Nothing is made here. */
import type { Entry as Described } from "../../base/contract/generated.ts";
import { type Archive, blobEntry, type Entry, type Properties } from "./read/archive.ts";
import { type Choice, openChoice } from "./read/choice.ts";
import { isAttachable, isText, readText, readUpTo, sha256 } from "./read/content.ts";
import { Allowance, problemOf, Refusal } from "./read/limits.ts";
import { type Plan, type PlannedRow, skippedRow, toRow } from "./rows.ts";
import { call } from "./server.ts";
import type { Work } from "./work.ts";

/** Keeps each request short, and well below the server's limit. */
const BATCH = { bytes: 2_000_000, files: 500 };
/** A picture is hashed in memory. One that is merely too large to upload is still hashed, so that its design gets that warning. */
const MAX_HASHED_MB = 50;

/** Reads what was chosen, converts its documents, and returns the plan. */
export async function planChoice(choice: Choice, work: Work): Promise<Plan> {
  const allowance = new Allowance();
  work.progress("Listing files", 0, 0);
  let archive = await openChoice(choice, allowance, work.signal);
  if (archive.entries.length + archive.leftOut.length === 0) throw new Refusal("There are no files in it.");
  const documents = archive.entries.filter(({ path, problem }) => !problem && /\.(docx|html?)$/i.test(path));
  if (documents.length > 0) archive = await (await import("./convert/convert.ts")).convertDocuments(archive, documents, allowance, work);
  return planArchive(archive, work);
}

/** Returns the plan for an archive. Only one batch of texts is in memory at a time. */
export async function planArchive({ entries, leftOut }: Archive, work: Work): Promise<Plan> {
  const described: Described[] = [];
  const warnings = new Map<string, string[]>();
  const files = new Map(entries.map((entry) => [entry.path, entry]));
  for (const batch of batches(entries)) {
    const texts: { file: Described; text: string }[] = [];
    for (const entry of batch) {
      work.signal.throwIfAborted();
      work.progress("Reading files", described.length, entries.length);
      const { file, text, notes = [] } = await inspect(entry, work);
      described.push(file);
      if (text === undefined) continue;
      texts.push({ file, text });
      warnings.set(entry.path, [...(entry.warnings ?? []), ...notes]);
    }
    if (texts.length === 0) continue;
    // Only links between pages need every path.
    const paths = (texts.some(({ text }) => /\[\[|notion\./.test(text)) ? entries : batch).map(({ path }) => path);
    const answers = await call(work, "archives/describe", { files: texts.map(({ file, text }) => ({ path: file.path, text })), paths });
    for (const [at, { file }] of texts.entries()) {
      const { converted, ...facts } = answers[at]!;
      file.facts = facts;
      if (converted !== undefined) files.set(file.path, { ...files.get(file.path)!, ...blobEntry(file.path, new Blob([converted])) });
    }
  }
  work.progress("Looking for designs", 0, 0);
  const answer = await call(work, "archives/plan", { entries: described });
  const rows = answer.rows.map(({ path, ...row }) => {
    const isMarkdown = warnings.has(path) && !/\.ya?ml$/i.test(path);
    const planned = { ...row, path, warnings: [...(warnings.get(path) ?? []), ...row.warnings] };
    return toRow(withProperties(planned, files.get(path)?.properties), isMarkdown, files.get(path)?.origin);
  });
  const others = [...leftOut, ...unused(entries, answer.rows, answer.may_accept)].map(({ path, why }) => skippedRow(path, why));
  return { mayAccept: answer.may_accept, files, rows: [...rows, ...others] };
}

/** What the text says comes first, because a file's properties are often those of the file that it was copied from. */
function withProperties(row: PlannedRow, properties: Properties | undefined): PlannedRow {
  if (!properties) return row;
  const authors = row.authors.length > 0 ? row.authors : properties.authors.map((name) => ({ name, email: null }));
  return { ...row, authors, date: row.date ?? properties.date };
}

/** The plan has rows only for texts, but no file should stay behind without a word. */
function unused(entries: readonly Entry[], rows: readonly PlannedRow[], mayAttach: boolean): Archive["leftOut"] {
  const used = new Set(rows.flatMap((row) => [row, ...Object.values(row.pictures), ...row.attachments]).map(({ path }) => path));
  const whyOf = (path: string): string => {
    if (/\.(adoc|asciidoc|rst|org|tex)$/i.test(path)) return "Convert it to Markdown first, for example with pandoc.";
    if (/\.(doc|odt|rtf|pages|gdoc)$/i.test(path)) return "Save it as a Word file (.docx) first.";
    if (path === "entities.xml") return "This is Confluence’s XML export. Export the space as HTML instead.";
    if (/\.csv$/i.test(path)) return "A table in a CSV file is not imported. Paste it into a design from a spreadsheet.";
    if (isAttachable(path) && !mayAttach) return "No text shows it, and only an admin’s import keeps linked files.";
    return isAttachable(path) ? "No text shows it or links to it." : "It is not Markdown, Word or HTML.";
  };
  return entries.filter(({ path }) => !used.has(path)).map(({ path }) => ({ path, why: whyOf(path) }));
}

async function inspect(entry: Entry, work: Work): Promise<{ file: Described; text?: string; notes?: string[] }> {
  const { path, problem } = entry;
  try {
    if (problem) return { file: { path, problem } };
    if (isAttachable(path)) return { file: { path, hash: await sha256(await readUpTo(entry, MAX_HASHED_MB)) } };
    if (!isText(entry)) return { file: { path } };
    const { text, warnings } = await readText(entry, work);
    return { file: { path }, text, notes: warnings };
  } catch (error) {
    return { file: { path, problem: problemOf(error) } };
  }
}

function* batches(entries: readonly Entry[]): Generator<Entry[]> {
  let batch: Entry[] = [];
  let bytes = 0;
  for (const entry of entries) {
    const size = isText(entry) ? entry.size : 0;
    if (batch.length === BATCH.files || (bytes > 0 && bytes + size > BATCH.bytes)) {
      yield batch;
      [batch, bytes] = [[], 0];
    }
    batch.push(entry);
    bytes += size;
  }
  yield batch;
}
