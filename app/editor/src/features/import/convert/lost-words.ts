/** The last check of a conversion, whatever its source: each word of the cleaned page is in the Markdown, or the preview names it. */

const WORD = /[\p{L}\p{N}]+/gu;
/** What a browser does not show as words, and what Markdown writes with other signs. */
const NO_WORDS = "script, style, title, template, noscript, noframes, svg, .katex, [class*=alert-title], [data-style*=mso-list]";
const MAX_NAMED = 8;

/** Returns a warning, or nothing. */
export function lostWords(body: HTMLElement, markdown: string): string[] {
  const written = new Set(markdown.match(WORD));
  const lost = [...new Set(wordsIn(body))].filter((word) => !written.has(word) && !markdown.includes(word));
  if (lost.length === 0) return [];
  const more = lost.length > MAX_NAMED ? ` and ${lost.length - MAX_NAMED} more` : "";
  return [`These words were not imported: ${lost.slice(0, MAX_NAMED).join(" ")}${more}.`];
}

function wordsIn(node: Node): string[] {
  if (node.nodeName === "#text") return node.nodeValue!.match(WORD) ?? [];
  return (node as Element).matches?.(NO_WORDS) ? [] : Array.from(node.childNodes).flatMap(wordsIn);
}
