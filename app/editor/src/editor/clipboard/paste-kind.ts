/** Tells pasted Markdown from plain text, and wrapped lines from lines of their own. */
import type { SyntaxNode } from "@lezer/common";

import { markdown } from "../../markdown/syntax/language.ts";
import { hasMarkup } from "../typing/markers/conversions/conversions.ts";
import { HARD_BREAK } from "../typing/paragraphs/lines.ts";
import { isWrapped, losesAsMarkdown } from "./paste-loss.ts";

/** Markdown shows itself early, and a longer text would be parsed twice. In UTF-16 units. */
const SAMPLE_LENGTH = 50_000;
/** How the blocks begin that can be typed. `>5 ms`, `1986. A year`, a tag and indentation are not among them. */
const TYPED_BLOCK = /^(#{1,6} |> |[-+*] |\d{1,3}[.)] |```|~~~|---|<!--|\[\^[\p{L}\p{N}_-]+\]: |\[[^\]]+\]: +(https?:|[./#<])|.*\n[-=]{3})/u;
/** In UTF-16 units. Typing a longer text would keep the writer waiting. */
const MAX_REMARK = 2_000;

function blocksOf(text: string): SyntaxNode[] {
  const blocks: SyntaxNode[] = [];
  for (let block = markdown.parse(text).topNode.firstChild; block; block = block.nextSibling) blocks.push(block);
  return blocks;
}

function hasBlocks(text: string): boolean {
  const sample = text.slice(0, SAMPLE_LENGTH);
  return blocksOf(sample).some(
    ({ name, from, to }) =>
      name === "Table" || (!/^(Paragraph|CodeBlock)$/.test(name) && TYPED_BLOCK.test(sample.slice(from, to).trimStart())),
  );
}

/** Text is Markdown if typing it would format something. Amid other words, a single line begins no block. */
export function isMarkdown(text: string, beginsLine: boolean): boolean {
  return ((beginsLine || text.includes("\n")) && hasBlocks(text)) || hasMarkup(text.slice(0, SAMPLE_LENGTH));
}

/** Whether several lines that look like Markdown would lose something by being read so. */
export function isBetterPlain(text: string): boolean {
  const sample = text.slice(0, SAMPLE_LENGTH);
  return text.trim().includes("\n") && losesAsMarkdown(sample, markdown.parse(sample));
}

/** Whether Markdown was written as source: it has blocks or escapes, or is too long to be a remark. Other text has only the markup that typing it gives. */
export function isSource(text: string): boolean {
  return text.length > MAX_REMARK || /\\[*_~`[\]<$]/.test(text) || hasBlocks(text);
}

/** Joins the lines of plain text's wrapped paragraphs. */
export function unwrap(text: string): string {
  return text.replace(/^.*\S.*(\n.*\S.*)+/gm, (paragraph) => (isWrapped(paragraph) ? paragraph.replace(/\s*\n\s*/g, " ") : paragraph));
}

/** Breaks the lines of Markdown that is only paragraphs, unless they are wrapped. Markdown with blocks is a document, whose lines are as it wants them. */
export function keepLines(text: string): string {
  if (!text.includes("\n") || hasBlocks(text)) return text;
  let [kept, at] = ["", 0];
  for (const block of blocksOf(text)) {
    const source = text.slice(block.from, block.to);
    let flows = block.name !== "Paragraph" || isWrapped(source);
    // So does a paragraph with formatting or a formula across a line's end, or with a break of its own.
    for (let child = block.firstChild; child; child = child.nextSibling) flows ||= text.slice(child.from, child.to).includes("\n");
    kept += text.slice(at, block.from) + (flows ? source : source.replace(/ ?\n/g, `${HARD_BREAK}\n`));
    at = block.to;
  }
  return kept + text.slice(at);
}
