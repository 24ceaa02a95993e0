/** Mod-click opens a link; a plain click places the caret. */
import { syntaxTree } from "@codemirror/language";
import { Facet, type EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { definedAddress, definitionsIn, plainAddress } from "../../markdown/elements/definitions.ts";
import { decodeEntities, tagsIn } from "../../markdown/elements/html-tags.ts";
import { loadNow } from "../../base/net/chunks.ts";
import { sourcePositionAt } from "../basics/mouse-selection.ts";

const ALLOWED_PROTOCOLS: ReadonlySet<string> = new Set(["http:", "https:", "mailto:"]);
const LINKS: ReadonlySet<string> = new Set(["Link", "Autolink", "URL"]);
/** An address that does not depend on where the design's file is: it has a scheme or a host, or is one of Quorum's own, or stays in the page. */
const INDEPENDENT = /^([a-z][a-z\d+.-]*:|\/\/|\/teams\/|\/pictures\/|[#?])/i;

/** Asks for the address of the file that the design was imported from, such as `/teams/x/files/docs/0004-dns.md`. Undefined while it is not known. */
export const designFile = Facet.define<() => Promise<string | null | undefined>>();

/** Puts the caret on the line at an offset, and that line at the top of the page. */
export const goToLine = Facet.define<(offset: number) => void>();

/** Returns the address of the link at a position, or `""`. */
export function addressAt(state: EditorState, position: number, definitions = () => definitionsIn(state.doc.toString())): string {
  let [link, block]: (SyntaxNode | undefined)[] = [];
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(position, 0); node; node = node.parent) {
    // Takes the outermost node, because a URL in a link's text is not a link itself.
    if (LINKS.has(node.name)) link = node;
    if (node.type.is("Block")) block ??= node;
  }
  if (!link) return block && !/Code|Document/.test(block.name) ? hrefAt(state, block, position) : "";
  const url = link.name === "URL" ? link : link.getChildren("URL").at(-1);
  const written = url ? state.sliceDoc(url.from, url.to) : definedAddress(definitions(), state.sliceDoc(link.from, link.to));
  const text = plainAddress(written ?? "");
  return (/^www\./i.test(text) ? "https://" : /^[^/:?#]+@[^/]+$/.test(text) ? "mailto:" : "") + text;
}

function hrefAt(state: EditorState, { from, to }: SyntaxNode, position: number): string {
  const last = tagsIn(state.sliceDoc(from, to), from).findLast((tag) => tag.name === "a" && tag.from < position);
  return decodeEntities(last?.attributes.get("href") ?? "").trim();
}

/** Resolves an address against the design's file, if it has one. Returns null unless the protocol is allowed. */
export function resolveAddress(address: string, file: string | null): string | null {
  try {
    const base = new URL(file === null || INDEPENDENT.test(address) ? "" : file, location.href);
    // A leading slash means the root of the archive.
    const root = /^\/[^/]/.test(address) && !INDEPENDENT.test(address) ? (/^\/teams\/[^/]+\/files/.exec(file ?? "")?.[0] ?? "") : "";
    const url = new URL(root + address, base);
    return address !== "" && ALLOWED_PROTOCOLS.has(url.protocol) ? url.href : null;
  } catch {
    return null;
  }
}

/** Opens a link in a new tab, or goes to its heading. A link that leads nowhere says why. */
export async function openLink(view: EditorView, address: string): Promise<void> {
  const href = resolveAddress(address, null);
  if (href !== null && INDEPENDENT.test(address) && !address.startsWith("#")) window.open(href, "_blank", "noopener,noreferrer");
  else await (await loadNow(() => import("./follow-link.ts")))?.followLink(view, address);
}

export const openLinks = EditorView.domEventHandlers({
  mousedown(event, view) {
    if (event.button !== 0 || !(event.metaKey || event.ctrlKey)) return false;
    const position = sourcePositionAt(view, event)?.at ?? view.posAtCoords({ x: event.clientX, y: event.clientY });
    const address = position === null ? "" : addressAt(view.state, position);
    if (address === "") return false;
    void openLink(view, address);
    return true;
  },
});
