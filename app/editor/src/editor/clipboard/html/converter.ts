/** HTML to Markdown conversion with Turndown, for pasted text and imported pages. Source-specific rules are in the files beside this one. */
import TurndownService from "turndown";

import { escapeLiteral, markLiteral } from "../../typing/markers/escapes/literal-signs.ts";
import { codeRules } from "./code.ts";
import { isBlock } from "./element.ts";
import { emphasisRules, insertDelimiters } from "./emphasis.ts";
import { closeFormulas, formulaRules } from "./formulas.ts";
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
  // A drawing's `title` and `desc` are not shown.
  service.remove(({ localName }) => /^(script|style|title|desc|meta|link|noscript|template)$/.test(localName));
  // Whether a sign needs a backslash depends on its whole block, so it is only marked here.
  service.escape = (text) => markLiteral(text.replace(/[\ufdd0-\ufdef]/g, ""));
  service.use([emphasisRules, codeRules, formulaRules, linkRules, tableRules, listRules, otherRules]);
  return (html) => escapeLiteral(insertDelimiters(closeFormulas(service.turndown(html))).split(/(\n\n)(?=\S)/)).join("");
}

function otherRules(service: TurndownService): void {
  service.addRule("heading", {
    filter: ["h1", "h2", "h3", "h4", "h5", "h6"],
    replacement: (text, { localName }) =>
      text.trim() === "" ? "\n\n" : `\n\n${"#".repeat(Number(localName[1]))} ${text.trim().replace(/\s+/g, " ")}\n\n`,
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
  // Turndown would join a summary to the words that it unfolds.
  service.addRule("folded text", { filter: ["details", "summary"], replacement: (text) => `\n\n${text.trim()}\n\n` });
  service.addRule("quotation", { filter: "q", replacement: (text) => `“${text}”` });
  service.addRule("words in a box", {
    filter: ({ localName }) => /^(button|option|text|tspan)$/.test(localName),
    replacement: (text, node) => (node.nextSibling?.nodeName === node.nodeName ? `${text.trim()} ` : text.trim()),
  });
  service.addRule("words in a field", {
    filter: (node) => node.matches("input[value]") && !/^(checkbox|radio|hidden|password|range)$/i.test(node.getAttribute("type") ?? ""),
    replacement: (_, node) => service.escape(node.getAttribute("value")!),
  });
  service.addRule("callout", {
    filter: (node) => node.nodeName === "DIV" && CALLOUT.test(node.className),
    replacement: (text, node) => `\n\n${`[!${CALLOUT.exec(node.className)![1]!.toUpperCase()}]\n${text.trim()}`.replace(/^/gm, "> ")}\n\n`,
  });
  service.addRule("title of a callout", {
    filter: (node) => /\balert-title\b/.test(node.className) && CALLOUT.test(`alert-${node.textContent!.trim().toLowerCase()}`),
    replacement: () => "",
  });
}

/** Whether there is inline content on one side of a line break. */
function hasInlineSibling(node: Node, side: "previousSibling" | "nextSibling"): boolean {
  while (!node[side] && !isBlock(node.parentNode!)) node = node.parentNode!;
  return node[side] !== null && !isBlock(node[side]);
}
