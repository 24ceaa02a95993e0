/** Small archives for the tests of the import. */
import { BlobReader, BlobWriter, ZipWriter, type ZipWriterAddDataOptions } from "@zip.js/zip.js/lib/zip-core-custom.js";

import { blobEntry, type Entry } from "../../src/features/import/read/archive.ts";
import { type PlannedRow, type Row, skippedRow, toRow } from "../../src/features/import/rows.ts";
import type { Work } from "../../src/features/import/work.ts";

/** Returns work that nobody watches or stops. */
export function quietWork(): Work {
  return { team: "pay", signal: new AbortController().signal, progress: () => undefined, waiting: () => undefined };
}

/** Returns an entry for each path and content. */
export function entriesOf(files: Record<string, BlobPart>): Entry[] {
  return Object.entries(files).map(([path, content]) => blobEntry(path, new Blob([content])));
}

/** Returns a zip file. */
export async function zipOf(
  files: [name: string, content: BlobPart, options?: ZipWriterAddDataOptions][],
  name = "old.zip",
): Promise<File> {
  const writer = new ZipWriter(new BlobWriter(), { useWebWorkers: false, dataDescriptor: false, zip64: false });
  for (const [path, content, options] of files) await writer.add(path, new BlobReader(new Blob([content])), options);
  return new File([await writer.close()], name);
}

/** Returns the zip with another unpacked size in the headers of its only entry. */
export async function statingSize(zip: File, size: number): Promise<File> {
  const bytes = Buffer.from(await zip.arrayBuffer());
  bytes.writeUInt32LE(size, 22);
  bytes.writeUInt32LE(size, bytes.lastIndexOf("PK\x01\x02") + 24);
  return new File([bytes], zip.name);
}

/** Returns the row of a new design, unless `planned` says otherwise. */
export function rowOf(path: string, planned: Partial<PlannedRow> = {}): Row {
  return toRow({ ...skippedRow(path, "").planned, action: "create", title: path, ...planned }, true);
}
