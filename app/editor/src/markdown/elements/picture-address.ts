/** A picture's address is that of an upload, `/pictures/<hash>-1200x800.png`, or a path that the proposal maps to one. `crates/model` has the same rules. */

const PICTURE_URL = /^\/pictures\/[0-9a-f]{64}-([1-9]\d{0,4})x([1-9]\d{0,4})\.(?:png|jpg|gif|svg)$/;

/** Whether this is the address of an upload. */
export function isPictureUrl(url: string): boolean {
  return PICTURE_URL.test(url);
}

/** Returns an upload's size in pixels. It is in the URL so that space can be reserved before loading. */
export function sizeOf(url: string): { width: number; height: number } | null {
  const size = PICTURE_URL.exec(url);
  return size && { width: Number(size[1]), height: Number(size[2]) };
}

/** Whether an address is on another host. */
export function isElsewhere(address: string): boolean {
  return /^(https?:)?\/\//i.test(address);
}

/** Returns the key under which a proposal maps an address, or null if it cannot. */
export function pictureKey(address: string): string | null {
  if (isElsewhere(address)) return address;
  if (/^[a-z][a-z\d+.-]*:/i.test(address) || isPictureUrl(address)) return null;
  const path = percentDecode(address.replace(/[?#].*/s, "")).replaceAll("\\", "/");
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return parts.length === 0 ? null : (path.startsWith("/") ? "/" : "") + parts.join("/");
}

/** A stray `%` stands for itself. */
function percentDecode(text: string): string {
  const decoder = new TextDecoder();
  return text.replace(/(%[\da-f]{2})+/gi, (run) => decoder.decode(Uint8Array.from(run.slice(1).split("%"), (hex) => parseInt(hex, 16))));
}
