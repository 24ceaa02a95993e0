/** Mermaid drops some signs from labels. Each is drawn as a stand-in of the same width, and put back in the finished drawing. */
import { kindOf, labelsOf } from "./labels.ts";

const STAND_INS: Readonly<Record<string, string>> = { "<": "≺", "#": "♯" };

/** Formatting, which Mermaid either applies or draws as written. `crates/mermaid/src/names.rs` has the same list. */
export const FORMATTING = /<\/?(?:br|b|i|u|em|strong|small|code|sub|sup) ?\/?>/gi;

/** Any other tag that Mermaid reads, and drops with its attributes: `Set<S>`, `Vec<A>`, `x <b and c> d`. */
const TAG_SIGN = new RegExp(
  String.raw`${FORMATTING.source}|<br\s*/?>|(<)(?=/?(?:a|b|br|del|em|i|img|ins|s|strike|strong|sub|sup|u)[\s/>])`,
  "gi",
);

/** After a semicolon, a comment's words would become a statement. `crates/mermaid/src/sequence.rs` has the same rule. */
const COMMENT_SIGN = /#(?!.*;)/g;

export function withStandIns(source: string): string {
  if (Object.values(STAND_INS).some((sign) => source.includes(sign))) return source;
  const letters = source.replace(TAG_SIGN, (found, sign?: string) => (sign ? STAND_INS[sign]! : found)).split("");
  for (const { from, text } of kindOf(source).startsWith("sequenceDiagram") ? labelsOf(source) : []) {
    const isNamed = /(:| as )[^;\n]*$/.test(source.slice(source.lastIndexOf("\n", from) + 1, from));
    for (const { 0: sign, index } of isNamed && !text.includes("$$") ? text.matchAll(COMMENT_SIGN) : [])
      letters[from + index] = STAND_INS[sign]!;
  }
  return letters.join("");
}

export function restoreSigns(svg: SVGSVGElement): void {
  const walker = document.createTreeWalker(svg, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    for (const [sign, standIn] of Object.entries(STAND_INS))
      if (node.nodeValue!.includes(standIn)) node.nodeValue = node.nodeValue!.replaceAll(standIn, sign);
}
