/** Reads zip files with zip.js, one entry at a time and without workers, which the content security policy forbids. */
import {
  BlobReader,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ERR_INVALID_UNCOMPRESSED_SIZE,
  ERR_UNSUPPORTED_COMPRESSION,
  type FileEntry,
  ZipReader,
  ZipWriter,
} from "@zip.js/zip.js/lib/zip-core-custom.js";

import type { RawEntry } from "./archive.ts";
import { type Allowance, Refusal, Unreadable } from "./limits.ts";

/** Each read of a blob is a round trip to another process, several for each entry, so a zip up to this size is read at once. */
const IN_MEMORY_BYTES = 100 * 1024 ** 2;

/**
 * Lists the files of a zip and counts their stated sizes. zip.js stops unpacking an entry at its stated size, so a header that lies gains
 * nothing. It reads names as UTF-8 where they are valid, as macOS needs, and else as CP437, as Windows needs.
 */
export async function listZip(zip: Blob | Uint8Array, allowance: Pick<Allowance, "addEntry">): Promise<RawEntry[]> {
  // `toArchive` names unsafe paths one by one, where zip.js would refuse the whole file.
  const reader = new ZipReader(await readerOf(zip), { useWebWorkers: false, checkCrc32: true, filenameValidation: "tolerant" });
  const entries: RawEntry[] = [];
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      allowance.addEntry(entry.uncompressedSize);
      if (entry.encrypted) throw new Unreadable("This zip file is encrypted. Unpack it with its password, and choose the folder.");
      if (entry.directory || entry.filename.endsWith("\\")) continue;
      entries.push({ path: entry.filename, size: entry.uncompressedSize, isLink: entry.symlink, read: () => unpack(entry) });
    }
  } catch (error) {
    throw error instanceof Refusal || error instanceof Unreadable
      ? error
      : new Unreadable("This is not a zip file, or it is damaged or incomplete.");
  }
  return entries;
}

/** Returns an uncompressed zip of the entries. */
export async function storeInZip(entries: readonly RawEntry[]): Promise<Uint8Array<ArrayBuffer>> {
  const writer = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, level: 0 });
  for (const entry of entries) await writer.add(entry.path, new Uint8ArrayReader(await entry.read()));
  return writer.close();
}

async function readerOf(zip: Blob | Uint8Array): Promise<BlobReader | Uint8ArrayReader> {
  if (!(zip instanceof Blob)) return new Uint8ArrayReader(zip);
  return zip.size > IN_MEMORY_BYTES ? new BlobReader(zip) : new Uint8ArrayReader(new Uint8Array(await zip.arrayBuffer()));
}

async function unpack(entry: FileEntry): Promise<Uint8Array<ArrayBuffer>> {
  try {
    return await entry.getData(new Uint8ArrayWriter());
  } catch (error) {
    const { message } = error as Error;
    if (message === ERR_INVALID_UNCOMPRESSED_SIZE) {
      throw new Refusal(
        `“${entry.filename}” does not unpack to the size that its zip file states, so the limit of 2 GB cannot be checked. Make the zip file again.`,
      );
    }
    if (message === ERR_UNSUPPORTED_COMPRESSION)
      throw new Unreadable("Browsers cannot unpack this kind of compression. Unpack the zip file, and choose the folder.");
    throw error;
  }
}
