/** Chatbots write formulas between `\(` and `\)`, or `\[` and `\]`. Markdown would take those for escaped brackets. */
import { inlineFormula, keepFormulaClosed } from "../../../markdown/formatting/formula.ts";
import { markdown } from "../../../markdown/syntax/language.ts";

const CODE = /^(FencedCode|CodeBlock|InlineCode|InlineMaths|DisplayMaths|HTMLBlock|CommentBlock|FrontMatter)$/;
/** Like a typed formula, it begins a word. The groups are its TeX within a line or displayed, and the character after it. */
const FORMULA = /(?<![\w\\/^|])(?:\\\((.{1,500}?)(?<!\\)\\\)|\\\[([\s\S]{1,5000}?)(?<!\\)\\\])(\w?)/g;
/** Spaces inside the brackets, a command, or a sign of arithmetic. `\[1\]` and `\(s\)` have none. */
const TEX = /^\s.*\s$|\\[a-zA-Z]{2}|(?<!\\)[\^_=]/s;
/** A line end in a displayed formula after which Markdown would begin a list, a heading or a paragraph. */
const BEFORE_BLOCK = /\s*\n(?=[ \t]*([-+*] |[-=]*[ \t]*\n))/g;

/** Returns the text with its formulas between dollar signs, and where these begin. */
export function withDollars(pasted: string): { text: string; formulas: Set<number> } {
  const formulas = new Set<number>();
  if (!/\\[([]/.test(pasted)) return { text: pasted, formulas };
  const isCode = new Uint8Array(pasted.length);
  markdown.parse(pasted).iterate({ enter: ({ name, from, to }) => !(CODE.test(name) && isCode.fill(1, from, to)) });
  let growth = 0;
  const text = pasted.replace(FORMULA, (whole: string, inline: string | undefined, display: string, next: string, at: number) => {
    const tex = inline ?? display;
    const isTex = tex.trim() !== "" && (TEX.test(tex) || (inline !== undefined && !/^[^a-z]*$|^[\p{L} ]{2,}$/iu.test(tex)));
    if (!isTex || isCode[at] || isCode[at + whole.length - next.length - 1]) return whole;
    const displayed = (): string => `$$${tex.includes("\n") ? tex.replace(BEFORE_BLOCK, " ") : tex.trim()}$$${next}`;
    const formula = inline === undefined ? displayed() : inlineFormula(tex) + keepFormulaClosed(next);
    formulas.add(at + growth);
    growth += formula.length - whole.length;
    return formula;
  });
  return { text, formulas };
}
