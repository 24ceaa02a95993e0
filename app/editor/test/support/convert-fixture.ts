/** Converts small documents for the tests of the import. */
import mammoth from "mammoth";

import { convertDocuments } from "../../src/features/import/convert/convert.ts";
import type { Entry } from "../../src/features/import/read/archive.ts";
import { Allowance } from "../../src/features/import/read/limits.ts";
import { entriesOf, quietWork } from "./archive-fixture.ts";

// In Node, mammoth has another name for its input.
const { convertToHtml } = mammoth;
mammoth.convertToHtml = (input, options): ReturnType<typeof convertToHtml> =>
  convertToHtml({ buffer: Buffer.from((input as { arrayBuffer: ArrayBuffer }).arrayBuffer) }, options);

/** A file with its text. */
export type Converted = Entry & { text: string };

/** Returns the converted archive by path. */
export async function convert(files: Record<string, BlobPart>): Promise<Map<string, Converted>> {
  const entries = entriesOf(files);
  const documents = entries.filter(({ path }) => /\.(html|docx)$/.test(path));
  const converted = await convertDocuments({ entries, leftOut: [] }, documents, new Allowance(), quietWork());
  return new Map(
    await Promise.all(
      converted.entries.map(async (entry) => [entry.path, { ...entry, text: new TextDecoder().decode(await entry.read()) }] as const),
    ),
  );
}

/** Returns a part of a Word file. */
export const xml = (root: string, content: string): string =>
  `<w:${root} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">${content}</w:${root}>`;

/** Returns a run of a Word file. */
export const run = (text: string, format = ""): string =>
  `<w:r><w:rPr>${format}</w:rPr><w:t xml:space="preserve">${text.replaceAll("<", "&lt;")}</w:t></w:r>`;
