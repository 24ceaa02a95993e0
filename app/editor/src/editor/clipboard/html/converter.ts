/** HTML to Markdown conversion with Turndown, for pasted text and imported pages. Source-specific rules are in the files beside this one. */
import TurndownService from "turndown";

import { codeRules } from "./code.ts";
import { isBlock } from "./element.ts";
import { emphasisRules, insertDelimiters } from "./emphasis.ts";
import { listRules } from "./lists.ts";
import { tableRules } from "./tables.ts";

const CALLOUT = /\balert-(note|tip|important|warning|caution)\b/;

/** Returns a converter. The caller gives the rules for links and pictures, because their addresses depend on where the HTML is from. */
export function createConverter(linkRules: TurndownService.Plugin): (html: HTMLElement) => string {
  const service = new TurndownService({
    hr: "---",
    // Slack puts these elements between paragraphs.
    blankReplacement: (_, node) => (isBlock(node) || node.getAttribute("data-stringify-type") === "paragraph-break" ? "\n\n" : ""),
  });
  service.remove(["script", "style", "title", "meta", "link", "noscript", "template", "button"]);
  // Icons and diagrams, whose text is not content.
  service.remove(({ nodeName }) => nodeName.toLowerCase() === "svg");
  const escapeAll = service.escape;
  // Turndown over-escapes: negative numbers, spreadsheet formulas and names_with_underscores are not markup.
  // It misses tags, character references and strikethrough.
  service.escape = (text) =>
    escapeAll(text)
      .replace(/<(?=[a-z/!?])|&(?=#?\w+;)|~(?=~)|(?<=~)~/gi, "\\$&")
      .replace(/^\\([-=])(?=[^\s=-])/, "$1")
      .replace(/(?<=[\p{L}\p{N}])\\_(?=[\p{L}\p{N}])/gu, "_");
  service.use([emphasisRules, codeRules, linkRules, tableRules, listRules, otherRules]);
  return (html) => insertDelimiters(service.turndown(html));
}

function otherRules(service: TurndownService): void {
  service.addRule("heading", {
    filter: ["h1", "h2", "h3", "h4", "h5", "h6"],
    replacement: (text, { localName }) =>
      text.trim() === ""
        ? "\n\n"
        : `\n\n${"#".repeat(Number(localName[1]))} ${text
            .trim()
            .replace(/\s+/g, " ")
            .replace(/^(\d+)\\\./, "$1.")}\n\n`,
  });
  service.addRule("line break", {
    filter: "br",
    replacement: (_, node) => {
      if (node.previousSibling?.nodeName === "BR") return "\n\n";
      return hasInlineSibling(node, "previousSibling") && hasInlineSibling(node, "nextSibling") ? "  \n" : "";
    },
  });
  service.addRule("HTML that texts may have", {
    filter: ["kbd", "sub", "sup"],
    replacement: (text, { localName }) => `<${localName}>${text}</${localName}>`,
  });
  service.addRule("formula", {
    filter: (node) => node.matches(".katex"),
    replacement: (text, node) => {
      // Not every browser copies the hidden annotation, so our formulas (`reader/blocks/formula.ts`) also carry their source in `data-tex`.
      const source = node.closest("[data-tex]")?.getAttribute("data-tex") ?? node.querySelector("annotation")?.textContent;
      if (!source) return text;
      return node.parentElement?.matches(".katex-display") ? `\n\n$$\n${source.trim()}\n$$\n\n` : `$${source.trim()}$`;
    },
  });
  service.addRule("callout", {
    filter: (node) => node.nodeName === "DIV" && CALLOUT.test(node.className),
    replacement: (text, node) => `\n\n${`[!${CALLOUT.exec(node.className)![1]!.toUpperCase()}]\n${text.trim()}`.replace(/^/gm, "> ")}\n\n`,
  });
  service.addRule("title of a callout", { filter: (node) => /\balert-title\b/.test(node.className), replacement: () => "" });
}

/** Whether there is inline content on one side of a line break. */
function hasInlineSibling(node: Node, side: "previousSibling" | "nextSibling"): boolean {
  while (!node[side] && !isBlock(node.parentNode!)) node = node.parentNode!;
  return node[side] !== null && !isBlock(node[side]);
}
