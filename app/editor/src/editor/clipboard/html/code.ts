/** Turndown rules for code, with or without syntax highlighting. */
import type TurndownService from "turndown";

import { fencedCode, inlineCode } from "../../../markdown/formatting/fence.ts";
import { textWithScripts } from "./scripts.ts";
import { styleOf } from "./styles.ts";

const LANGUAGE = /(?:\blanguage-|\blang-|\bhighlight-source-|\bbrush:\s*)([\w+#-]+)/;
/** Slack ends lines with a paragraph-break element. */
const BREAK = "br, [data-stringify-type=paragraph-break]";

export const codeRules: TurndownService.Plugin = (service) => {
  service.addRule("code", {
    filter: "code",
    replacement: (_, node) => {
      // The backticks of two pieces of code that touch would run together, so the first takes them all.
      if (touches(node.previousSibling, node)) return "";
      let text = textWithScripts(node);
      for (let last: Node = node; touches(last, last.nextSibling); last = last.nextSibling!) text += textWithScripts(last.nextSibling!);
      return inlineCode(text.replace(/\s+/g, " "));
    },
  });
  service.addRule("block of code", {
    filter: "pre",
    replacement: (_, node) => {
      const inside = node.querySelector("code");
      const text = textWithLineBreaks(inside && isAllOf(inside, node) ? inside : node).replace(/\u00a0/g, " ");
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

function touches(left: Node | null, right: Node | null): boolean {
  return left?.nodeName === "CODE" && right?.nodeName === "CODE" && /\S$/.test(left.textContent!) && /^\S/.test(right.textContent!);
}

/** Whether a block has only its code, besides buttons and a line above with the language's name. */
function isAllOf(code: Element, block: Element): boolean {
  const [own, all] = [textWithLineBreaks(code).trim(), textWithLineBreaks(block).trim()];
  return all.endsWith(own) && (all === own || all.slice(0, -own.length).trim().toLowerCase() === languageOf([code]));
}

/** Returns the language named by a class on one of the elements. */
function languageOf(elements: readonly (Element | null | undefined)[]): string {
  const classes = elements.map((element) => element?.getAttribute("class") ?? "").join(" ");
  return LANGUAGE.exec(classes)?.[1]?.toLowerCase() ?? "";
}

function textWithLineBreaks(node: Node): string {
  // It copies the code, and is no part of it.
  if (node.nodeName === "BUTTON") return "";
  if (node.nodeType === 3 || /^SU[PB]$/.test(node.nodeName)) return textWithScripts(node);
  if (node.nodeType === 1 && (node as Element).matches(BREAK)) return "\n";
  const text = Array.from(node.childNodes).map(textWithLineBreaks).join("");
  return /^(DIV|P|LI)$/.test(node.nodeName) && !text.endsWith("\n") ? `${text}\n` : text;
}
