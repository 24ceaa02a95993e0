/** The files of an archive under their cleaned paths, whether they come from a folder or a zip. */
import { checkDepth } from "./limits.ts";

/** A file whose content is read only when it is needed. */
export interface Entry {
  /** With `/`, relative to the archive, in NFC. */
  path: string;
  size: number;
  read(): Promise<Uint8Array<ArrayBuffer>>;
  /** Why it cannot be read, if that is known already. */
  problem?: string;
  /** For a converted page: the path of the original. */
  origin?: string;
  /** For a converted page: what was not imported. */
  warnings?: string[];
  properties?: Properties;
}

/** What a Word file says about itself, outside its text. */
export interface Properties {
  authors: string[];
  date: string | null;
}

/** An entry under the path that its source gave. */
export interface RawEntry extends Entry {
  isLink?: boolean;
  /** The content, if the browser holds it. */
  blob?: Blob;
}

/** The entries to plan with, and the files that the server is not told about. */
export interface Archive {
  entries: Entry[];
  leftOut: { path: string; why: string }[];
}

const CLUTTER = /^(__MACOSX|\._.*|\.DS_Store|Thumbs\.db|\.git|node_modules)$/;

/** Whether a path is, or is inside, something that systems and tools leave in folders. */
export function isClutter(path: string): boolean {
  return path.split(/[/\\]/).some((part) => CLUTTER.test(part));
}

/** Returns an entry for content that the browser holds. */
export function blobEntry(path: string, blob: Blob): RawEntry {
  return { path, size: blob.size, blob, read: async () => new Uint8Array(await blob.arrayBuffer()) };
}

/** Cleans and sorts the paths, and drops the name of a folder that holds everything. */
export function toArchive(raw: readonly RawEntry[]): Archive {
  const leftOut: Archive["leftOut"] = [];
  const safe = new Map<string, Entry>();
  for (const entry of raw) {
    if (isClutter(entry.path)) continue;
    const path = cleanPath(entry.path);
    const why = dangerOf(entry) ?? (safe.has(path) ? "Another file in the archive has the same name." : null);
    if (why) leftOut.push({ path: entry.path, why });
    else safe.set(path, entry);
  }
  const paths = [...safe.keys()].sort();
  const top = /^[^/]+\//.exec(paths[0] ?? "")?.[0] ?? "";
  const start = paths.every((path) => path.startsWith(top)) ? top.length : 0;
  const entries = paths.map((path) => ({ ...safe.get(path)!, path: path.slice(start) }));
  for (const { path } of entries) checkDepth(path);
  return { entries, leftOut };
}

/** Windows writes backslashes, and macOS decomposes accents. */
function cleanPath(path: string): string {
  const parts = path.normalize("NFC").split(/[/\\]/);
  return parts.filter((part) => part !== "" && part !== ".").join("/");
}

function dangerOf({ path, isLink }: RawEntry): string | null {
  if (isLink) return "A symbolic link is not followed.";
  if (/^([/\\]|[a-z]:[/\\])/i.test(path)) return "Its path is absolute, so it is not inside the archive.";
  if (path.split(/[/\\]/).includes("..")) return "Its path has “..”, which could lead out of the archive.";
  return cleanPath(path) === "" || /\p{Cc}/u.test(path) ? "Its name is empty or has control characters." : null;
}
