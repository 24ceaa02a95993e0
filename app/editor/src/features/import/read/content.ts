/** Reads an entry as a text or as a picture. */
import { toBase64 } from "lib0/buffer";
import { digest } from "lib0/hash/sha256";

import type { DecodedFile } from "../../../base/contract/generated.ts";
import { call } from "../server.ts";
import type { Work } from "../work.ts";
import type { Entry } from "./archive.ts";
import { Unreadable } from "./limits.ts";

/** The server's limit on a text and on a picture. */
export const MAX_FILE_MB = 5;
/** Larger YAML files are data, and not the side file of a design. */
const MAX_SIDE_FILE_BYTES = 100 * 1024;

/** Whether the recogniser wants to see this file's text. */
export function isText({ path, size }: Entry): boolean {
  if (/\.ya?ml$/i.test(path)) return size <= MAX_SIDE_FILE_BYTES;
  const name = path.slice(path.lastIndexOf("/") + 1);
  return /\.(md|markdown|mdx)$/i.test(name) || (!name.includes(".") && /\d/.test(name));
}

/** Whether a text may show this file as a picture. */
export function isPicture(path: string): boolean {
  return /\.(png|jpe?g|gif|webp|svg)$/i.test(path);
}

/** Whether this file comes along if a text links to it. */
export function isAttachable(path: string): boolean {
  return isPicture(path) || /\.pdf$/i.test(path);
}

/** Returns an entry's content, or throws `Unreadable` without reading it if it is too large. */
export async function readUpTo(entry: Entry, megabytes: number): Promise<Uint8Array<ArrayBuffer>> {
  if (entry.size > megabytes * 1024 ** 2) throw new Unreadable(`This file is larger than ${megabytes} MB.`);
  return entry.read();
}

/** Decodes an entry. UTF-8 stays as it is, with its byte order mark and line ends; another encoding gives a warning. */
export async function readText(entry: Entry, work: Work, megabytes = MAX_FILE_MB): Promise<{ text: string; warnings: string[] }> {
  const { text, warning } = await decode(await readUpTo(entry, megabytes), work);
  if (text.includes("\0")) throw new Unreadable("This file has zero bytes. It is not text, or it is in UTF-16. Save it as UTF-8.");
  if (warning === null) return { text, warnings: [] };
  if (new Blob([text]).size > megabytes * 1024 ** 2) throw new Unreadable(`This file is larger than ${megabytes} MB as UTF-8.`);
  return { text, warnings: [warning] };
}

/** Returns the SHA-256 in hex. Browsers have their own, faster one only on https. */
export async function sha256(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const hash = crypto.subtle ? new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)) : digest(bytes);
  return Array.from(hash, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** The server decodes what is not UTF-8, so that the page and `quorum import` read a file alike. */
async function decode(bytes: Uint8Array, work: Work): Promise<DecodedFile> {
  try {
    return { text: new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes), warning: null };
  } catch {
    if (bytes.length > MAX_FILE_MB * 1024 ** 2) throw new Unreadable(`A file over ${MAX_FILE_MB} MB must be in UTF-8. Save it as UTF-8.`);
    return call(work, "archives/decode", { content: toBase64(bytes) });
  }
}
