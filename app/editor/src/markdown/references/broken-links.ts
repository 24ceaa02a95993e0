/** Tells why a link leads nowhere, in the same words for the editor and the rendered text. */
import { rpc } from "../../base/net/rpc.ts";
import { currentTeam } from "../../base/session/teams.ts";

export const NO_HEADING = "This link leads nowhere: the text has no such heading.";
export const NO_FILE = "This link leads nowhere: no such file was imported. To link a design, use its number, such as D-12.";
export const NO_ADDRESS = "This link leads nowhere: it has no address that can be opened.";

/** A file may be imported meanwhile. */
const CACHE_MS = 60_000;

const missing = new Map<string, { at: number; isMissing: Promise<boolean> }>();
/** One question at a time, because an index can link hundreds of files. */
let queue: Promise<unknown> = Promise.resolve();

/** Whether an address is a path among files, which means nothing in a design that came from no file. */
export function isFilePath(address: string): boolean {
  if (/^([a-z][a-z\d+.-]*:|\/\/|\/(teams|pictures|help|api)\/|[#?]|$)/i.test(address)) return false;
  // Quorum's own pages have no extension.
  return !address.startsWith("/") || /^[^?#]*\.\w+([?#]|$)/.test(address);
}

/** Whether a link to a file of the team's archive finds none. A link that cannot be checked counts as working. */
export function isMissingFile({ origin, pathname }: URL | HTMLAnchorElement): Promise<boolean> {
  const [, team, path] = /^\/teams\/([^/]+)\/files\/(.+)/.exec(pathname) ?? [];
  const isOffline = !navigator.onLine || document.documentElement.hasAttribute("data-offline");
  if (!path || path.length > 1_000 || origin !== location.origin || team !== currentTeam() || isOffline) return Promise.resolve(false);
  const known = missing.get(pathname);
  if (known && Date.now() - known.at < CACHE_MS) return known.isMissing;
  const isMissing = queue
    .then(async () => "Missing" in (await rpc("archives/find", { team, path: decodeURIComponent(path) })))
    .catch(() => false);
  missing.set(pathname, { at: Date.now(), isMissing });
  queue = isMissing;
  return isMissing;
}
