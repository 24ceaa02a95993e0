/** Plain text is literal unless it proves to be Markdown: its blocks with Markdown's own marks must outweigh those that read as code. */
import type { SyntaxNode } from "@lezer/common";

import { markdown } from "../../../markdown/syntax/language.ts";
import { hasMarkup } from "../../typing/markers/conversions/conversions.ts";
import { isProse, isWords } from "./prose.ts";

/** Markdown shows itself early, and a longer text would be parsed twice. In UTF-16 units. */
const SAMPLE_LENGTH = 50_000;

/** The weight of a block that only Markdown has, that other texts have too, that says nothing, and that Markdown would not have. */
const [SURE, LIKELY, NEUTRAL, CODE] = [3, 1, 0, -1];

/** What Markdown reads differently from plain text, besides the markup that can be typed. */
const SYNTAX = /Heading|List$|^(Blockquote|FencedCode|Table|HorizontalRule|LinkReference|HTML\w+|Comment\w*|Escape|Entity)$/;

/** Whether a text plainly is Markdown. */
export function isMarkdown(text: string): boolean {
  // The lines of a displayed formula are no blocks.
  const sample = text.slice(0, SAMPLE_LENGTH).replace(/^\\\[\n[\s\S]{1,5000}?\n\\\]$/gm, () => "$$x$$");
  const weights = childrenOf(markdown.parse(sample).topNode).map((block) => weigh(sample, block));
  // A mark above code may be that code's comment or string, so it does not outweigh it.
  return sum(weights.map((weight, at) => (weights[at + 1] === CODE ? Math.min(weight, LIKELY) : weight))) > 0;
}

/** Whether reading a text as Markdown would format anything. */
export function couldBeMarkdown(text: string): boolean {
  const sample = text.slice(0, SAMPLE_LENGTH);
  for (const cursor = markdown.parse(sample).cursor(); cursor.next();) if (SYNTAX.test(cursor.name)) return true;
  return hasMarkup(sample);
}

function weigh(text: string, block: SyntaxNode): number {
  const source = text.slice(block.from, block.to);
  const weight = weighKind(text, block, source);
  // Indented marks are those of a diff, a comment or nested settings.
  return /[ \t]/.test(text.charAt(block.from - 1)) ? Math.min(weight, NEUTRAL) : weight;
}

function weighKind(text: string, block: SyntaxNode, source: string): number {
  if (block.name.startsWith("ATXHeading")) return weighHeading(text, block);
  switch (block.name) {
    case "Table":
      return SURE;
    case "FencedCode":
      return source.startsWith("`") && block.getChildren("CodeMark").length === 2 ? SURE : CODE;
    case "SetextHeading1":
    case "SetextHeading2":
      return /^.*\n.{3,}$/.test(source) && isProse(source.split("\n")[0]!) ? LIKELY : CODE;
    case "BulletList":
    case "OrderedList":
      return weighList(text, block);
    case "Blockquote":
      return /^> \[![A-Z]+\]\n/.test(source) ? SURE : Math.max(NEUTRAL, ...childrenOf(block).map((inner) => weighMarkup(text, inner)));
    case "LinkReference":
    case "FootnoteDefinition":
      return /^\[\^|\]: +<?https?:/.test(source) ? LIKELY : NEUTRAL;
    case "CodeBlock":
      return block.prevSibling && isProse(text.slice(block.prevSibling.from, block.prevSibling.to)) ? NEUTRAL : CODE;
    case "Paragraph":
      if (/^\$\$[^$]+\$\$/.test(source)) return LIKELY;
      return weighMarkup(text, block) || (isProse(source) ? NEUTRAL : CODE);
    default:
      return NEUTRAL;
  }
}

/** A heading stands by itself, and a comment stands on what it explains. Few comments begin with two signs. */
function weighHeading(text: string, { name, from, to }: SyntaxNode): number {
  const words = text.slice(from, to).replace(/^#+/, "");
  const isFreeAbove = /(^|\n\s*\n)$/.test(text.slice(Math.max(0, from - 80), from));
  const isFreeBelow = /^\s*$|^\n\s*\n/.test(text.slice(to, to + 80));
  if (!/[\p{L}\p{N}]/u.test(words) || words.endsWith("#")) return CODE;
  if (name === "ATXHeading1") return isFreeAbove && isFreeBelow && isProse(words) ? LIKELY : NEUTRAL;
  return (isFreeAbove ? LIKELY : NEUTRAL) + (isFreeAbove && isFreeBelow ? LIKELY : NEUTRAL);
}

/** A list has several items of words. A plus begins the lines of diffs and traces, and numbers that do not count would be changed. */
function weighList(text: string, list: SyntaxNode): number {
  const marks = list.getChildren("ListItem").map(({ firstChild: mark }) => text.slice(mark!.from, mark!.to));
  const first = Number.parseInt(marks[0]!, 10);
  const isCounted = marks.every((mark, at) => /^([-*]|1[.)])$/.test(mark) || Number.parseInt(mark, 10) === first + at);
  const items = list.getChildren("ListItem").map((item) => {
    const words = item.firstChild!.nextSibling;
    if (!words || !/^(Paragraph|Task)$/.test(words.name)) return CODE;
    const source = text.slice(words.from, words.to);
    if (words.name === "Task" || weighMarkup(text, words) > NEUTRAL) return SURE;
    return isProse(source) || (isWords(source) && !/\n|^[a-z]\S*:(\s|$)/.test(source)) ? LIKELY : CODE;
  });
  if (sum(items) < 0) return CODE;
  const marked = items.filter((weight) => weight === SURE).length;
  return isCounted ? Math.min(SURE, marked + (items.length > 1 ? LIKELY : NEUTRAL)) : NEUTRAL;
}

/** Bold words and links count among words, or as a label. Backticks count only in prose, because shells and Go have them too. */
function weighMarkup(text: string, paragraph: SyntaxNode): number {
  const source = text.slice(paragraph.from, paragraph.to);
  const isMarkup = ({ name, from, to, node }: SyntaxNode): boolean =>
    (/^(StrongEmphasis|Strikethrough)$/.test(name) || node.getChild("URL") !== null) &&
    hasMarkup(text.slice(Math.max(paragraph.from, from - 1), to));
  const first = childrenOf(paragraph).find(isMarkup);
  if (first && (first.from === paragraph.from || (/^[\p{L}\p{N}].*(\n.*)?$/u.test(source) && isWords(source)))) return LIKELY;
  return (first || paragraph.getChild("InlineCode")) && isProse(source) ? LIKELY : NEUTRAL;
}

function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}

function sum(weights: readonly number[]): number {
  return weights.reduce((total, weight) => total + weight, 0);
}
