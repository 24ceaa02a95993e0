/** Writes a cleaned page as Markdown. Unlike in pasted text, relative addresses stay, because their files come along. */
import type TurndownService from "turndown";

import { flattenBlocks } from "../../../editor/clipboard/cells.ts";
import { createConverter } from "../../../editor/clipboard/html/converter.ts";
import { markdownLink } from "../../../markdown/formatting/link.ts";

/** Any scheme but these would run or open something on the reader's machine. */
const OTHER_SCHEME = /^(?!https?:|mailto:)[a-z][a-z\d+.-]*:/i;

const convert = createConverter(archiveRules);

/** Returns the text of the Markdown file, with the fields as front matter. */
export function toMarkdown(body: HTMLElement, fields: ReadonlyMap<string, string>): string {
  // A string in JSON is also one in YAML.
  const lines = [...fields].map(([name, value]) => `${name}: ${/^[\p{L}\d][\p{L}\d .-]*$/u.test(value) ? value : JSON.stringify(value)}\n`);
  const text = convert(body)
    .replaceAll("\u00a0", " ")
    .replace(/^(>*) +$/gm, "$1");
  return `${lines.length > 0 ? `---\n${lines.join("")}---\n\n` : ""}${text}\n`;
}

function archiveRules(service: TurndownService): void {
  const escapeMarkup = service.escape;
  // The import would take the words between two `%%` for a remark of Obsidian's, and leave them out.
  service.escape = (text) => escapeMarkup(text).replace(/(?<=%)%/g, "\\%");
  service.addRule("link", {
    filter: "a",
    replacement: (text, node) => {
      if (node.hasAttribute("data-anchor")) return `<a name="${node.getAttribute("data-anchor")}"></a>`;
      const address = addressIn(node, "href");
      if (address === "" || text.trim() === "") return text;
      if (node.textContent?.trim() === address && /^https?:.*[\w/]$/.test(address)) return address;
      return markdownLink(flattenBlocks(text.trim()).replace(/\s*\n\s*/g, " "), address);
    },
  });
  service.addRule("picture", {
    filter: "img",
    replacement: (_, node) => {
      const [address, words] = [addressIn(node, "src"), service.escape((node.getAttribute("alt") ?? "").replace(/\s+/g, " ").trim())];
      return address === "" ? words : `!${markdownLink(words, address)}`;
    },
  });
  // Turndown would join a summary to the words that it unfolds.
  service.addRule("folded text", { filter: ["details", "summary"], replacement: (text) => `\n\n${text.trim()}\n\n` });
  service.addRule("footnote", {
    filter: (node) => node.hasAttribute("data-note"),
    replacement: (text, node) => `\n\n[^${Number(node.getAttribute("data-note"))}]: ${text.trim().replace(/\n(?=.)/g, "\n    ")}\n\n`,
  });
  service.addRule("reference to a footnote", {
    filter: (node) => node.hasAttribute("data-note-reference"),
    replacement: (_, node) => `[^${Number(node.getAttribute("data-note-reference"))}]`,
  });
}

function addressIn(node: Element, attribute: string): string {
  const address = (node.getAttribute(attribute) ?? "")
    .trim()
    .replace(/[\t\n\r]/g, "")
    .replaceAll("\\", "/");
  return OTHER_SCHEME.test(address) ? "" : address.replace(/[ <>]/g, encodeURIComponent);
}
