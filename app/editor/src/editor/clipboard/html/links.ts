/** Turndown rules for links and pictures. URLs on this host become relative. */
import type TurndownService from "turndown";

import { designUrl, parseDesignName, designName } from "../../../markdown/references/names.ts";
import { currentTeam } from "../../../base/session/teams.ts";
import { flattenBlocks } from "../cells.ts";
import { markdownLink } from "../../../markdown/formatting/link.ts";

const LINK_URL = /^(https?:\/\/|mailto:)/;
/** Anchors of terms and footnotes, which each document numbers itself. */
const LOCAL_ANCHOR = /^\/.*#[nt]-\d+$/;
const PICTURE_URL = /^(https?:|blob:|\/|data:image\/(png|jpeg|gif|webp);base64,)/;

export const linkRules: TurndownService.Plugin = (service) => {
  service.addRule("link", {
    filter: "a",
    replacement: (text, node) => {
      const url = node.getAttribute("href") ?? "";
      // Headings often have icon-only anchor links.
      if (text.trim() === "" || !LINK_URL.test(url) || LOCAL_ANCHOR.test(toRelative(url))) return text;
      if (isAutolinked(node.textContent ?? "", url)) return node.textContent!.trim();
      const line = markdownLink(flattenBlocks(text.trim()).replace(/\s*\n\s*/g, " "), toRelative(url));
      // Some pages wrap whole blocks in a link.
      return /^\n|\n$/.test(text) ? `\n\n${line}\n\n` : line;
    },
  });
  service.addRule("picture", {
    filter: "img",
    replacement: (_, node) => {
      const [url, text] = [toRelative((node.getAttribute("src") ?? "").replace(/\s/g, "")), service.escape(node.getAttribute("alt") ?? "")];
      if (node.matches(".emoji, [data-stringify-emoji]")) return node.getAttribute("data-stringify-emoji") ?? text;
      return PICTURE_URL.test(url) ? `!${markdownLink(text, url)}` : text;
    },
  });
};

function toRelative(url: string): string {
  return url.startsWith(`${location.origin}/`) ? url.slice(location.origin.length) : url;
}

/** Whether the text links to the URL without markup, as a bare URL or the name of one of this team's designs. */
function isAutolinked(text: string, url: string): boolean {
  const number = parseDesignName(text.trim(), "");
  if (number !== null) return text.trim() === designName(number) && toRelative(url) === designUrl(currentTeam() ?? "", number);
  return text.trim() === url && /[\w/]$/.test(url);
}
