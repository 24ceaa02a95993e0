/** Tells whether plain text would lose a sign, a line or its indentation by being read as Markdown, as settings, code and diffs do. */
import type { SyntaxNode, Tree } from "@lezer/common";

import { hasMarkup } from "../typing/markers/conversions/conversions.ts";

/** Nobody wraps a text at fewer columns. */
const MIN_WIDTH = 60;
const SENTENCE_END = /[\p{Sentence_Terminal}:][\p{Pe}\p{Pf}"'*_`\s]*$/u;
const DIFF = /^(@@ .*@@|--- .*\n\+\+\+ |diff --git )|^-(?!-).*\n\+|^\+.*\n-(?!-)/m;
/** A key with its items below, or a first line of dashes that no later one makes front matter. */
const YAML = /(^|\n)[a-z_][\w.-]*:\n[ \t]+- |^---\n(?![\s\S]*\n---\n)(#.*\n)*[\w.-]+:/;

const isFull = (line: string, next: string): boolean => line.length + /^\s*\S*/.exec(next)![0].length >= MIN_WIDTH;

/** Whether a paragraph's lines are full, break a sentence, and end with one. */
export function isWrapped(paragraph: string): boolean {
  const lines = paragraph.split("\n");
  const upper = lines.slice(0, -1);
  return (
    upper.every((line, at) => isFull(line, lines[at + 1]!)) &&
    upper.some((line) => !SENTENCE_END.test(line)) &&
    SENTENCE_END.test(lines.at(-1)!)
  );
}

export const isDiff = (text: string): boolean => DIFF.test(text);

/** Whether some lines are indented more than others. Only a block of code shows that. */
export function hasIndentation(text: string): boolean {
  return new Set(text.match(/^[ \t]*(?=\S)/gm)).size > 1;
}

/** `tree` is the text as Markdown. A fence or a table leaves no doubt that it is meant so. */
export function losesAsMarkdown(text: string, tree: Tree): boolean {
  const found = { sure: false, loss: false, comments: 0, others: 0 };
  tree.iterate({
    enter({ name, node, from, to }): void {
      if (name === "FencedCode" || name === "Table") found.sure = true;
      else if (name === "Paragraph") found.loss ||= losesInParagraph(text, node);
      else if (name === "SetextHeading2" || name === "SetextHeading1") found.loss ||= text.slice(from, to).split("\n").length > 2;
      // A title has a blank line below it, and a comment has what it explains.
      if (name === "ATXHeading1" && /^\n.*\S/.test(text.slice(to, to + 200))) found.comments += 1;
      else if (/^(ATXHeading[2-6]|BulletList|OrderedList|Blockquote|Link|StrongEmphasis)$/.test(name)) found.others += 1;
    },
  });
  if (found.sure) return false;
  const isCommented = found.comments > 0 && found.others === 0;
  return isCommented || isDiff(text) || ((found.loss || YAML.test(text)) && !hasMarkup(text));
}

function losesInParagraph(text: string, paragraph: SyntaxNode): boolean {
  const source = text.slice(paragraph.from, paragraph.to);
  const lines = source.split("\n");
  const flows = lines.slice(0, -1).every((line, at) => SENTENCE_END.test(line) || isFull(line, lines[at + 1]!) || /( {2}|\\)$/.test(line));
  const isIndented = paragraph.parent?.name === "Document" && /\n[ \t]+\S/.test(source);
  const hasStars = ["Emphasis", "StrongEmphasis"].some((name) => paragraph.getChild(name)) && !hasMarkup(source);
  return !flows || isIndented || hasStars;
}
