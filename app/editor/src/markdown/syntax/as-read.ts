/**
 * Parses one paragraph, heading or cell exactly as the server does. The editor's own parser cannot, because it reuses old blocks and so must not
 * depend on the definitions elsewhere in the text.
 */
import type { Text } from "@codemirror/state";
import { type Element, InlineContext, type MarkdownConfig } from "@lezer/markdown";

import { labelAt, plainBrackets } from "./brackets.ts";
import { isDefined } from "../elements/definitions.ts";
import { markdown } from "./language.ts";
import { endOfAmounts } from "./maths-syntax.ts";
import type { TextRange } from "../elements/text-ranges.ts";

export interface InlineNode extends TextRange {
  name: string;
  children: readonly InlineNode[];
}

const [OPEN, DOLLAR, ANGLE] = [91, 36, 60];
/** What would show as source between two amounts. */
const MARKUP = /[\\*~`[\n]|\]\(|<\/?[a-zA-Z]|(?<![\p{L}\p{N}])_/u;

/** The text whose definitions and margins count while `parseAsRead` runs. Configuring a parser for each text would be slow. */
let defining: Text;

function isLink(words: string, after: string): boolean {
  const hasAddress = after.startsWith("(") && (markdown.parseInline(`[a]${after}`, 0)[0]?.to ?? 0) > "[a]".length;
  return hasAddress || isDefined(defining, labelAt(after) || words);
}

/** Without its definition, `[^label]` is a pair of ordinary brackets. */
function parseUndefinedNote(cx: InlineContext, next: number, pos: number): number {
  if (next !== OPEN || cx.slice(pos + 1, pos + 2) !== "^" || isDefined(defining, labelAt(cx.slice(pos, cx.end)) ?? "")) return -1;
  return cx.addDelimiter(InlineContext.linkStart, pos, pos + 1, true, false);
}

/** The server shows the source between the dollars of `$5/$10`, with its markers and backslashes. */
function parseAmounts(cx: InlineContext, next: number, pos: number): number {
  const end = next === DOLLAR ? endOfAmounts(cx, pos) : -1;
  return end >= 0 && MARKUP.test(cx.slice(pos, end)) ? cx.addElement(cx.elt("Amounts", pos, end)) : end;
}

/** The server ends `<!doctype …>` at any `>`, even a quotation's mark. At the start of a line, such a declaration needs no end. */
function parseDeclaration(cx: InlineContext, next: number, pos: number): number {
  if (next !== ANGLE || !/^<![a-z]$/i.test(cx.slice(pos, pos + 3))) return -1;
  const length = defining.sliceString(pos, cx.end).indexOf(">") + 1 || (/(^|\n) *$/.test(cx.slice(cx.offset, pos)) ? 3 : 0);
  return length === 0 ? -1 : cx.addElement(cx.elt("HTMLTag", pos, pos + length));
}

const asRead: MarkdownConfig = {
  defineNodes: ["Amounts"],
  // The server links bare addresses only after it has read the markers in them.
  remove: ["Autolink"],
  parseInline: [
    { name: "UndefinedNote", before: "FootnoteReference", parse: parseUndefinedNote },
    { name: "Declaration", before: "HTMLTag", parse: parseDeclaration },
    { name: "Amounts", before: "Maths", parse: parseAmounts },
  ],
};

const parser = markdown.configure([asRead, plainBrackets(isLink)]);

function toNode(element: Element): InlineNode {
  const { type, from, to, children } = element as Element & { children: readonly Element[] };
  return { name: parser.nodeSet.types[type]!.name, from, to, children: children.map(toNode) };
}

/** Returns the inline nodes of a range that is one block's words. */
export function parseAsRead(doc: Text, { from, to }: TextRange): InlineNode[] {
  defining = doc;
  const words = doc.sliceString(from, to).replace(/(?<=\n)[ >]+/g, (margin) => " ".repeat(margin.length));
  return parser.parseInline(words, from).map(toNode);
}
