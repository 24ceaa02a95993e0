/** Opens what somebody chose or dropped: a folder, a zip or some files. */
import { type Archive, blobEntry, isClutter, type RawEntry, toArchive } from "./archive.ts";
import { type Allowance, checkDepth, problemOf, Refusal } from "./limits.ts";

/** Files from a file input, or the files and folders of a drop. */
export type Choice = readonly (File | FileSystemEntry)[];

const ZIP = /\.zip$/i;
/** A zip can hold itself. */
const MAX_NESTING = 3;

/** Returns what a drop holds. It must be called during the event, after which the browser empties the transfer. */
export function droppedChoice(transfer: DataTransfer): Choice {
  return Array.from(transfer.items).flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
}

/** Returns the name of the folder or of the only file, or else their number. */
export function nameOf(choice: Choice): string {
  const [first] = choice;
  if (first instanceof File && first.webkitRelativePath) return first.webkitRelativePath.split("/")[0]!;
  return choice.length === 1 ? first!.name : `${choice.length} files`;
}

/** Lists the chosen files. */
export async function openChoice(choice: Choice, allowance: Allowance, signal: AbortSignal): Promise<Archive> {
  const found: RawEntry[] = [];
  for (const each of choice) {
    for await (const entry of walk(each, "")) {
      signal.throwIfAborted();
      // A zip that is opened counts by what it holds.
      allowance.addEntry(ZIP.test(entry.path) ? 0 : entry.size);
      found.push(entry);
    }
  }
  return markZips(toArchive(await openParts(found, allowance, signal)));
}

/** Zips with nothing beside them are the parts of one archive. Notion's export is a zip of such parts. */
async function openParts(entries: RawEntry[], allowance: Allowance, signal: AbortSignal, depth = 0): Promise<RawEntry[]> {
  const parts = entries.filter(({ path }) => !isClutter(path));
  if (parts.length === 0 || !parts.every(({ path, problem, isLink }) => ZIP.test(path) && !problem && !isLink)) return entries;
  if (depth > MAX_NESTING) throw new Refusal(`This archive has zip files more than ${MAX_NESTING} deep. Unpack it, and choose the folder.`);
  const [{ listZip }, opened] = [await import("./zip.ts"), [] as RawEntry[][]];
  for (const part of parts) {
    signal.throwIfAborted();
    opened.push(await openParts(await listZip(part.blob ?? (await part.read()), allowance), allowance, signal, depth + 1));
  }
  return opened.flat();
}

function markZips(archive: Archive): Archive {
  for (const entry of archive.entries) if (ZIP.test(entry.path)) entry.problem = "A zip file is opened only when you choose it by itself.";
  return archive;
}

async function* walk(item: File | FileSystemEntry, folder: string): AsyncGenerator<RawEntry> {
  const path = item instanceof File ? item.webkitRelativePath || item.name : `${folder}${item.name}`;
  if (isClutter(path)) return;
  if (item instanceof File) return yield blobEntry(path, item);
  checkDepth(path.slice(path.indexOf("/") + 1));
  try {
    if (item.isFile)
      return yield blobEntry(path, await new Promise<File>((resolve, reject) => (item as FileSystemFileEntry).file(resolve, reject)));
    const reader = (item as FileSystemDirectoryEntry).createReader();
    // Chromium gives a folder's entries a hundred at a time.
    for (;;) {
      const some = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      if (some.length === 0) return;
      for (const child of some) yield* walk(child, `${path}/`);
    }
  } catch (error) {
    yield { ...blobEntry(path, new Blob()), problem: problemOf(error) };
  }
}
