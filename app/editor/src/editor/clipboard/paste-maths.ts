/** Chatbots write formulas between `\(` and `\)`, or `\[` and `\]`. Markdown would take those for escaped brackets. */

const CODE = /(^[\s>]*(?:```|~~~)[\s\S]*?^[\s>]*(?:```|~~~)|`[^`\n]+`)/m;
const INLINE = /(?<!\\)\\\((.{1,500}?)(?<!\\)\\\)/g;
const DISPLAY = /(?<!\\)\\\[([\s\S]{1,5000}?)(?<!\\)\\\]/g;
/** Spaces inside the brackets, a command, or a sign of arithmetic. `\[1\]` and `\(s\)` have none. */
const TEX = /^\s.*\s$|\\[a-zA-Z]{2}|[\^_=]/s;

/** Returns the text with its formulas between dollar signs. */
export function withDollars(text: string): string {
  const inline = (whole: string, tex: string): string =>
    TEX.test(tex) || /^(?:[a-rt-zA-Z]|\w\(.*\))$/.test(tex) ? `$${tex.trim()}$` : whole;
  const display = (whole: string, tex: string): string =>
    TEX.test(tex) && tex.trim() !== "" ? `$$${tex.includes("\n") ? tex : tex.trim()}$$` : whole;
  return text
    .split(CODE)
    .map((part, at) => (at % 2 === 1 ? part : part.replace(DISPLAY, display).replace(INLINE, inline)))
    .join("");
}
