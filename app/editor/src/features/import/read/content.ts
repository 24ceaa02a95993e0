/** Reads an entry as a text or as a picture. */
import { digest } from "lib0/hash/sha256";

import type { Entry } from "./archive.ts";
import { Unreadable } from "./limits.ts";

/** The server's limit on a text and on a picture. */
export const MAX_FILE_MB = 5;
/** Larger YAML files are data, and not the side file of a design. */
const MAX_SIDE_FILE_BYTES = 100 * 1024;
/** Enough of a file's start to see the zero bytes of UTF-16. */
const SAMPLE_BYTES = 1024;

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
export async function readText(entry: Entry, megabytes = MAX_FILE_MB): Promise<{ text: string; warnings: string[] }> {
  const bytes = await readUpTo(entry, megabytes);
  const wide = utf16Of(bytes);
  const exact = wide ? null : asUtf8(bytes);
  const text = exact ?? new TextDecoder(wide ?? "windows-1252").decode(bytes).replace(/^ï»¿/, "");
  if (text.includes("\0")) throw new Unreadable("This file is not text: it has zero bytes.");
  if (exact !== null) return { text, warnings: [] };
  if (new Blob([text]).size > megabytes * 1024 ** 2) throw new Unreadable(`This file is larger than ${megabytes} MB as UTF-8.`);
  return { text, warnings: [`Converted from ${wide ? "UTF-16" : "Windows-1252"}.`] };
}

/** Returns the SHA-256 in hex. Browsers have their own, faster one only on https. */
export async function sha256(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const hash = crypto.subtle ? new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)) : digest(bytes);
  return Array.from(hash, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function asUtf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Without a byte order mark, Latin text in UTF-16 has a zero in every other byte. That is also valid UTF-8, so this is asked first. */
function utf16Of(bytes: Uint8Array): "utf-16le" | "utf-16be" | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const [even, odd] = [0, 1].map((side) => sample.filter((byte, at) => byte === 0 && at % 2 === side).length) as [number, number];
  if (bytes.length % 2 === 1 || Math.max(even, odd) <= sample.length / 8) return null;
  if (odd > 10 * even) return "utf-16le";
  return even > 10 * odd ? "utf-16be" : null;
}
