/** Writes the source for text that is pasted as Markdown. Its signs follow the rules for typing, and its lines and columns stay. */
import { Text } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { TEXT_BLOCK, type TextRange } from "../../../markdown/elements/text-ranges.ts";
import { fencedCode } from "../../../markdown/formatting/fence.ts";
import { parseAsRead } from "../../../markdown/syntax/as-read.ts";
import { markdown } from "../../../markdown/syntax/language.ts";
import { escapeLiteral, LITERAL, markLiteral } from "../../typing/markers/escapes/literal-signs.ts";
import { HARD_BREAK } from "../../typing/paragraphs/lines.ts";
import { hasLayout, isProse, wrappedEnds } from "./prose.ts";
import { withDollars } from "./tex-brackets.ts";
import { readWords } from "./typed-signs.ts";

/** The words are parsed later, as the server reads them, and only in the blocks that need it. */
const blocksOnly = markdown.configure({ parseInline: [{ name: "Skip", before: "Escape", parse: (cx) => cx.end }] });

interface Source {
  text: string;
  doc: Text;
  /** Where the formulas begin that were written between brackets. */
  formulas: ReadonlySet<number>;
}

interface Insertion {
  at: number;
  insert: string;
}

/** Rows for a table keep their line ends, so they are passed with `breaksLines` off. */
export function asMarkdown(pasted: string, breaksLines = true): string {
  const { text, formulas } = withDollars(pasted.replaceAll(LITERAL, ""));
  const source = { text, doc: Text.of(text.split("\n")), formulas };
  const pieces: string[] = [];
  let at = 0;
  for (let block = blocksOnly.parse(text).topNode.firstChild; block; block = block.nextSibling) {
    const from = Math.max(at, text.lastIndexOf("\n", block.from) + 1);
    pieces.push(text.slice(at, from), writeBlock(source, block, from, breaksLines));
    at = block.to;
  }
  return escapeLiteral([...pieces, text.slice(at)]).join("");
}

/** Returns a top-level block from the start of its line, with its literal signs marked. */
function writeBlock(source: Source, block: SyntaxNode, start: number, breaksLines: boolean): string {
  const { text } = source;
  const own = text.slice(start, block.to);
  if (breaksLines && isCode(source, block, own)) return fencedCode(own, "");
  if (block.name === "LinkReference" && !isDefinition(text, own)) return markLiteral(own) + (text[block.to + 1] === "[" ? HARD_BREAK : "");
  const insertions: Insertion[] = [];
  block.cursor().iterate(({ name, node }) => {
    if (TEXT_BLOCK.test(name)) for (const insertion of writeWords(source, node, breaksLines)) insertions.push(insertion);
    return !TEXT_BLOCK.test(name);
  });
  let [written, done] = ["", start];
  for (const { at, insert } of insertions.sort((a, b) => a.at - b.at)) [written, done] = [written + text.slice(done, at) + insert, at];
  return written + text.slice(done, block.to);
}

/** Whether a block is code without a fence: columns or indented lines without markup, or a line of cron, which is no list of lists. */
function isCode(source: Source, { name, from, to }: SyntaxNode, own: string): boolean {
  if (name === "BulletList") return own.startsWith("* * ");
  if (name !== "Paragraph" || !hasLayout(own) || (isProse(own) && !hasLayout(own.replace(/\n\s+/g, "\n")))) return false;
  return readInline(source, { from, to }).syntax.every((node) => source.text[node.from] === "\\" || /^\s/.test(source.text[node.from]!));
}

/** Read shows no definition, so a line such as `[ERROR]: timeout` is one only if its label is used or it has an address. */
function isDefinition(text: string, line: string): boolean {
  const label = line.slice(line.indexOf("["), line.indexOf("]:") + 1).toLowerCase();
  return (
    /\]:\s*(<|https?:|[./#])/.test(line) ||
    text
      .toLowerCase()
      .split(label)
      .slice(1)
      .some((after) => !after.startsWith(":"))
  );
}

function readInline({ text, doc, formulas }: Source, range: TextRange): ReturnType<typeof readWords> {
  return readWords(text, { ...range, name: "Words", children: parseAsRead(doc, range) }, formulas);
}

function writeWords(source: Source, block: SyntaxNode, breaksLines: boolean): Insertion[] {
  const from = block.getChild("TaskMarker")?.to ?? block.from;
  const words = source.text.slice(from, block.to);
  const ends = breaksLines && /^(Paragraph|Task)$/.test(block.name) ? ownLineEnds(words, from) : [];
  if (ends.length === 0 && !/[*_~$]|\]\(/.test(words)) return [];
  const { syntax, hasStray } = readInline(source, { from, to: block.to });
  const isSyntax = new Uint8Array(words.length);
  for (const node of syntax) isSyntax.fill(1, node.from - from, node.to - from);
  const signs = hasStray ? Array.from(words.matchAll(/[*_~$[]/g), ({ index }) => from + index) : [];
  return [
    ...signs.filter((at) => !isSyntax[at - from]).map((at) => ({ at: at + 1, insert: LITERAL })),
    ...ends.filter((at) => !isSyntax[at - from]).map((at) => ({ at, insert: HARD_BREAK })),
  ];
}

/** Returns the positions of the line ends that need a break to be seen. A callout's kind and a tag end their lines by themselves. */
function ownLineEnds(words: string, offset: number): number[] {
  if (!words.includes("\n")) return [];
  const lines = words.split("\n").map((line) => line.replace(/^[\s>]+/, "").trimEnd());
  const skipped = Number(/^\[![A-Z]+\]$/i.test(lines[0]!));
  const wrapped = wrappedEnds(lines.slice(skipped));
  const isOwn = (line: number): boolean =>
    !wrapped[line - skipped] && !/(<br ?\/?>|\$\$)$/i.test(lines[line]!) && !lines[line + 1]!.startsWith("$$");
  return Array.from(words.matchAll(/\n/g), ({ index }) => offset + index).filter((_, line) => line >= skipped && isOwn(line));
}
