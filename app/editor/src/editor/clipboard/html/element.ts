/** Element helpers for the Turndown rules. */

const BLOCK = /^(ADDRESS|ARTICLE|ASIDE|BLOCKQUOTE|BODY|D[DLT]|DETAILS|DIV|FIGCAPTION|FIGURE|FOOTER|H[1-6R]|HEADER|LI|MAIN|NAV|OL|P|PRE|SECTION|SUMMARY|T(ABLE|BODY|D|FOOT|H|HEAD|R)|UL|X-TURNDOWN)$/;

export function isBlock(node: Node): boolean {
  return BLOCK.test(node.nodeName);
}

/** Returns an inline style property, or "". `neutraliseStyles` has moved inline styles to `data-style`. */
export function inlineStyle(node: Element, property: string): string {
  const style = node.getAttribute("data-style");
  return (style && new RegExp(`(?<![\\w-])${property}:\\s*([^;]+)`).exec(style)?.[1]) ?? "";
}
