/** Turns what somebody types into the link field into an address. */
import { designUrl, parseDesignName } from "../../markdown/references/names.ts";

/** A name with a dot or a port, or an IP address, up to where its path begins. */
const HOST = /^(?:(?:[\p{L}\d-]+\.)+(?:\p{L}{2,}|\d+)(?::\d+)?|[\p{L}\d-]+:\d+|localhost)(?=[/?#]|$)/u;
/** `notes.md` is a file beside this one, although it could be a host. */
const FILE = /^[^/?#]+\.(md|markdown|txt|pdf|png|jpe?g|gif|svg|webp|html?|json|ya?ml|toml|csv)([?#]|$)/i;

/** Returns null for an address that would run code. */
export function completeAddress(typed: string, team: string | null): string | null {
  const address = typed.trim();
  if (/^(javascript|data|vbscript):/i.test(address.replace(/\s/g, ""))) return null;
  const design = /^d-\d+$/i.test(address) ? parseDesignName(address.toUpperCase(), "") : null;
  if (design !== null && team !== null) return designUrl(team, design);
  if (/^[^\s/:?#@]+@[^\s/@]+\.[^\s/@]+$/.test(address)) return `mailto:${address}`;
  return HOST.test(address) && !FILE.test(address) ? `https://${address}` : address;
}
