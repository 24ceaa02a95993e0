/** Finds the signs that Markdown reads as syntax, and that a reader therefore does not see as they stand. */
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

import { type InlineNode, parseAsRead } from "../../../../markdown/syntax/as-read.ts";
import { EMPTY_TASK } from "../../../../markdown/syntax/commonmark.ts";
import { emojiIn } from "../../../../markdown/elements/emoji.ts";
import { HEADING_ID } from "../../../../markdown/anchors/heading-id.ts";
import { decodeEntities } from "../../../../markdown/elements/html-tags.ts";
import { TEXT_BLOCK, type TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { lookupsOf } from "../../../preview/lookups.ts";

/** One piece of syntax, such as a pair of markers, a tag or a list item's mark. */
export interface Syntax extends TextRange {
  name: string;
  /** Runs of positions. A backslash before each sign of any one run turns the syntax into words. The best run to escape comes first. */
  signs: readonly (readonly number[])[];
}

/** Syntax whose content is not Markdown. */
export const VERBATIM = /^(InlineCode|InlineMaths|DisplayMaths|Amounts|Autolink|HTMLTag|Comment|ProcessingInstruction|URL|LinkTitle)$/;
/** Blocks that their first sign begins, and that have no words of their own. */
const BY_FIRST_SIGN =
  /^(QuoteMark|HeaderMark|TaskMarker|HTMLBlock|CommentBlock|ProcessingInstructionBlock|LinkReference|FootnoteDefinition)$/;
const INLINE_SIGN = /[\\*_~`$<&[]/;
/** How far from an edit a very long paragraph is read, in UTF-16 units. */
const REACH = 5_000;

const run = ({ from, to }: TextRange): number[] => Array.from({ length: to - from }, (_, index) => from + index);
const single = (name: string, { from, to }: TextRange, sign = from): Syntax => ({ name, from, to, signs: [[sign]] });

/** Returns the syntax of the blocks that touch a range. */
export function syntaxIn(state: EditorState, tree: Tree, range: TextRange): Syntax[] {
  const found: Syntax[] = [];
  tree.iterate({
    ...range,
    enter: ({ name, node }) => {
      if (BY_FIRST_SIGN.test(name)) found.push(single(name, node));
      else if (name === "HorizontalRule") found.push(rule(state, node));
      else if (name === "ListMark") found.push(single(name, node, node.to - 1));
      else if (name === "FencedCode") found.push({ name, from: node.from, to: node.to, signs: [run(node.firstChild!)] });
      else if (TEXT_BLOCK.test(name)) found.push(...inWords(state, node, range));
      return name !== "FencedCode";
    },
  });
  return found;
}

/** A rule's first signs can be the bullets of items or markers, so each sign is a place for the backslash. */
function rule(state: EditorState, { name, from, to }: SyntaxNode): Syntax {
  return { name, from, to, signs: Array.from(state.sliceDoc(from, to).matchAll(/\S/g), ({ index }) => [from + index]) };
}

/** Returns the part of a paragraph, heading or cell that can matter to a range in it. */
export function near(block: TextRange, { from, to }: TextRange): TextRange {
  return { from: Math.max(block.from, from - REACH), to: Math.min(block.to, to + REACH) };
}

function inWords(state: EditorState, block: SyntaxNode, range: TextRange): Syntax[] {
  const words = near({ from: block.getChild("TaskMarker")?.to ?? block.from, to: block.to }, range);
  const text = state.sliceDoc(words.from, words.to);
  const found = INLINE_SIGN.test(text) ? parseAsRead(state.doc, words).flatMap((node) => inNode(state, node)) : [];
  const anchor = block.name.includes("Heading") ? HEADING_ID.exec(text) : null;
  if (anchor) found.push(single("HeadingId", { from: words.from + anchor.index + 1, to: words.to }));
  // Read draws the box of an empty task before its space is typed.
  if (block.name === "Paragraph" && block.prevSibling?.name === "ListMark" && EMPTY_TASK.test(text))
    found.push(single("TaskMarker", block));
  // A lone marker on a paragraph's later line is a word to Markdown, but an empty item to the editor.
  const lines = state.sliceDoc(words.from, Math.min(state.doc.lineAt(words.to).to, words.to + 1));
  for (const { 0: line, index } of lines.matchAll(/\n[ >]*(?:[-+*]|\d{1,9}[.)])(?= +$)/gm))
    found.push(single("ListMark", { from: words.from + index + line.length - 1, to: words.from + index + line.length }));
  const unparsed = [...emojiCodes(state, text, words.from), ...found.flatMap((outer) => closingTildes(state, outer))];
  return [...found, ...unparsed.filter(({ from }) => !found.some((outer) => isInVerbatim(from, outer)))];
}

/** After a tilde that could close but finds no partner, the server forgets the open tildes (`find_match` in pulldown-cmark). */
function closingTildes(state: EditorState, { name, from, to, signs: marks }: Syntax): Syntax[] {
  if (name !== "Strikethrough") return [];
  const signs = Array.from(state.sliceDoc(from, to).matchAll(/\\.|(?<=~)~|(?<=\S)~(?![\p{L}\p{N}])/gu));
  const tildes = signs.filter(([sign]) => sign === "~").map(({ index }) => from + index);
  return tildes.filter((at) => !marks.flat().includes(at)).map((at) => single("Tilde", { from: at, to: at + 1 }));
}

export function isInVerbatim(at: number, { name, from, to }: Syntax): boolean {
  return from <= at && at < to && VERBATIM.test(name);
}

/** Until the names have loaded, every code may be one. */
function emojiCodes(state: EditorState, text: string, offset: number): Syntax[] {
  const { emoji } = lookupsOf(state);
  const codes = emojiIn(text, emoji.size > 0 ? emoji : { size: 1, get: () => "" });
  return Array.from(codes, ({ from, to }) => single("Emoji", { from: offset + from, to: offset + to }, offset + to - 1));
}

function inNode(state: EditorState, node: InlineNode): Syntax[] {
  const { name, from, to, children } = node;
  const signs = signsOf(state, node);
  // The editor would draw a link whose words begin with a caret as a footnote.
  const caret = name === "Link" && state.sliceDoc(from, from + 2) === "[^" ? [single("Caret", { from: from + 1, to: from + 2 })] : [];
  return [
    ...(signs ? [{ name, from, to, signs }] : []),
    ...caret,
    ...(VERBATIM.test(name) ? [] : children.flatMap((child) => inNode(state, child))),
  ];
}

function signsOf(state: EditorState, { name, from, to, children }: InlineNode): number[][] | null {
  const marks = children
    .filter((child) => child.name.endsWith("Mark"))
    .map((mark) => run(mark).filter((at) => state.sliceDoc(at, at + 1) !== " "));
  const source = state.sliceDoc(from, to);
  switch (name) {
    case "Emphasis":
    case "StrongEmphasis":
    case "Strikethrough":
      // The closing marker is the one that was just typed, so the words before it stay untouched.
      return marks.reverse();
    case "InlineCode":
    case "InlineMaths":
    case "DisplayMaths":
    case "Link":
      return marks;
    case "Image":
      // Without its `!`, a picture would still be a link.
      return [[from + 1], [from], ...marks.slice(1)];
    case "URL":
    case "LinkTitle":
      return [];
    case "HardBreak":
      return source.startsWith("\\") ? [[from]] : null;
    case "Entity":
      return decodeEntities(source) === source ? null : [[from]];
    default:
      return name.endsWith("Mark") || name === "DesignName" || name === "LinkLabel" ? null : [[from]];
  }
}
