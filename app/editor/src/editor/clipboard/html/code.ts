/** Turndown rules for code, with or without syntax highlighting. */
import type TurndownService from "turndown";

import { fencedCode, inlineCode } from "../../../markdown/formatting/fence.ts";
import { textWithScripts } from "./scripts.ts";
import { styleOf } from "./styles.ts";

const LANGUAGE = /(?:\blanguage-|\blang-|\bhighlight-source-|\bbrush:\s*)([\w+#-]+)/;
/** Slack ends lines with a paragraph-break element. */
const BREAK = "br, [data-stringify-type=paragraph-break]";

export const codeRules: TurndownService.Plugin = (service) => {
  service.addRule("code", { filter: "code", replacement: (_, node) => inlineCode(textWithScripts(node).replace(/\s+/g, " ")) });
  service.addRule("block of code", {
    filter: "pre",
    replacement: (_, node) => {
      const [inside, ...more] = Array.from(node.querySelectorAll("code"));
      // The block may also contain a copy button.
      const text = textWithLineBreaks(inside && more.length === 0 ? inside : node).replace(/\u00a0/g, " ");
      const info = node.getAttribute("data-fence-info")?.replace(/[\s`]+/g, " ").trim();
      return `\n\n${fencedCode(text, info ?? languageOf([inside, node, node.parentElement]))}\n\n`;
    },
  });
};

/** Confluence copies a block of code as a `code` element whose style keeps its lines, with the lines' numbers inside. */
export function wrapPreformatted(body: Element): void {
  for (const code of Array.from(body.querySelectorAll("code"))) {
    const keepsLines = /^(pre|break-spaces)/.test(styleOf(code).get("white-space") ?? "") || /^(preserve|break-spaces)/.test(styleOf(code).get("white-space-collapse") ?? "");
    if (!keepsLines || code.closest("pre") || !textWithLineBreaks(code).trim().includes("\n")) continue;
    for (const number of Array.from(code.querySelectorAll(".linenumber"))) number.remove();
    const block = code.ownerDocument.createElement("pre");
    code.before(block);
    block.appendChild(code);
  }
}

/** Returns the language named by a class on one of the elements. */
function languageOf(elements: readonly (Element | null | undefined)[]): string {
  const classes = elements.map((element) => element?.getAttribute("class") ?? "").join(" ");
  return LANGUAGE.exec(classes)?.[1]?.toLowerCase() ?? "";
}

function textWithLineBreaks(node: Node): string {
  if (node.nodeType === 3 || /^SU[PB]$/.test(node.nodeName)) return textWithScripts(node);
  if (node.nodeType === 1 && (node as Element).matches(BREAK)) return "\n";
  const text = Array.from(node.childNodes).map(textWithLineBreaks).join("");
  return /^(DIV|P|LI)$/.test(node.nodeName) && !text.endsWith("\n") ? `${text}\n` : text;
}
