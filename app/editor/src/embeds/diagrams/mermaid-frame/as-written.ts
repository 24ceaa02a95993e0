/** Mermaid drops some signs from labels. Each is drawn as a stand-in of the same width, and put back in the finished drawing. */
import { kindOf, labelsOf } from "./labels.ts";

const STAND_INS: Readonly<Record<string, string>> = { "<": "≺", ">": "≻", "#": "♯" };

/** Formatting, which Mermaid either draws or leaves out. `crates/mermaid/src/names.rs` has the same list. */
export const FORMATTING = /<\/?(?:br|b|i|u|em|strong|small|code|sub|sup) ?\/?>/gi;

/** After a semicolon, a comment's words would become a statement. `crates/mermaid/src/sequence.rs` has the same rule. */
const COMMENT_SIGN = /#(?!.*;)/g;

export function withStandIns(source: string): string {
  const isSequence = kindOf(source).startsWith("sequenceDiagram");
  if (Object.values(STAND_INS).some((sign) => source.includes(sign)) || !(isSequence || /^(flowchart|graph)/.test(kindOf(source))))
    return source;
  const signs = isSequence ? COMMENT_SIGN : new RegExp(`${FORMATTING.source}|[<>]`, "gi");
  const letters = source.split("");
  for (const { from, text } of labelsOf(source)) {
    const isNamed = !isSequence || /(:| as )[^;\n]*$/.test(source.slice(source.lastIndexOf("\n", from) + 1, from));
    for (const { 0: sign, index } of isNamed && !text.includes("$$") ? text.matchAll(signs) : [])
      letters[from + index] = STAND_INS[sign] ?? sign[0]!;
  }
  return letters.join("");
}

export function restoreSigns(svg: SVGSVGElement): void {
  const walker = document.createTreeWalker(svg, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    for (const [sign, standIn] of Object.entries(STAND_INS))
      if (node.nodeValue!.includes(standIn)) node.nodeValue = node.nodeValue!.replaceAll(standIn, sign);
}
