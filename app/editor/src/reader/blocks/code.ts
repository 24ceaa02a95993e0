/** Highlights code on the rendered page with the editor's grammars. The text is unchanged, so offsets stay valid. */
import { classHighlighter, highlightTree } from "@lezer/highlight";

import { codeLanguage } from "../../markdown/highlight/code-languages.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { tokenStyleSheet } from "../../markdown/highlight/token-style.ts";

/** In UTF-16 units. Longer code is usually data, and every token costs an element. */
const MAX_CODE_LENGTH = 100_000;

interface Token {
  from: number;
  to: number;
  name: string;
}

/** Highlights a `code` element whose class names its language. */
export async function highlightCode(code: HTMLElement): Promise<void> {
  const language = codeLanguage(/language-(\S+)/.exec(code.className)?.[1] ?? "");
  const text = code.textContent ?? "";
  if (!language || text.length > MAX_CODE_LENGTH) return;
  const support = await language.load();
  const tokens: Token[] = [];
  highlightTree(support.language.parser.parse(text), classHighlighter, (from, to, name) => tokens.push({ from, to, name }));
  adoptStyles("tokens", tokenStyleSheet());
  wrapTokens(code, tokens);
}

/** Wraps tokens in spans one text node at a time, preserving existing elements. */
function wrapTokens(code: HTMLElement, tokens: Token[]): void {
  const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
  const nodes: Text[] = [];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) nodes.push(node as Text);
  let start = 0;
  let next = 0;
  for (const node of nodes) {
    const end = start + node.data.length;
    while (next < tokens.length && tokens[next]!.to <= start) next++;
    const parts: (string | HTMLElement)[] = [];
    let at = start;
    for (let index = next; index < tokens.length && tokens[index]!.from < end; index++) {
      const token = tokens[index]!;
      const from = Math.max(token.from, start);
      const to = Math.min(token.to, end);
      parts.push(node.data.slice(at - start, from - start));
      const span = document.createElement("span");
      span.className = token.name;
      span.textContent = node.data.slice(from - start, to - start);
      parts.push(span);
      at = to;
    }
    if (parts.length > 0) node.replaceWith(...parts, node.data.slice(at - start));
    start = end;
  }
}
