/** Reads a text as it is seen outside Source: block by block, without markers, and with the way back to the source. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { type Cover, htmlCovers, inlineCovers } from "./covers.ts";
import { HEADING_ID } from "../../../markdown/anchors/heading-id.ts";
import { TEXT_BLOCK, type TextRange } from "../../../markdown/elements/text-ranges.ts";

/** A range of the source that is seen from `offset` on. If their lengths differ, as an escape's do, it is one character. */
interface Part extends TextRange {
  offset: number;
  length: number;
}

/** The words of a paragraph, heading, cell or code block, up to anything that is not words, such as a picture. */
export interface VisibleText {
  text: string;
  /** At least one. */
  parts: Part[];
  /** The hidden tags among the words. */
  tags: TextRange[];
  isCode?: true;
}

const CODE = /^(FencedCode|CodeBlock)$/;
const HTML = /^(HTMLBlock|CommentBlock)$/;
/** What precedes the words of a heading, a task or an alert. */
const LEADING: readonly [RegExp, RegExp][] = [
  [/^ATX/, /^#+[ \t]*/],
  [/^Task$/, /^\[.\]\s*/],
  [/^Paragraph$/, /^\[!(note|tip|important|warning|caution)\][ \t]*(\n[ \t>]*|$)/i],
];

/** Yields what is seen of the blocks that touch a range, as far as they are parsed. */
export function* visibleTexts(state: EditorState, { from, to }: TextRange): Generator<VisibleText> {
  const cursor = syntaxTree(state).cursor();
  for (let enters = true; cursor.next(enters) && cursor.from <= to;) {
    const { name } = cursor;
    const isLeaf = TEXT_BLOCK.test(name) || CODE.test(name) || HTML.test(name) || name === "FrontMatter";
    enters = !isLeaf && cursor.to >= from;
    if (isLeaf && cursor.to >= from) yield* readBlock(state, cursor.node);
  }
}

function readBlock(state: EditorState, block: SyntaxNode): VisibleText[] {
  if (CODE.test(block.name)) return readCode(state, block);
  const source = state.sliceDoc(block.from, block.to);
  if (HTML.test(block.name)) return uncover(state, block, htmlCovers(source, block.from));
  if (TEXT_BLOCK.test(block.name)) return uncover(state, wordsOf(state, block, source), inlineCovers(state, block, source));
  const closing = /\n(---|\.\.\.)\s*$/.exec(source)?.index ?? source.length;
  return uncover(state, { from: block.from + source.indexOf("\n") + 1, to: block.from + closing }, []);
}

/** Between the pieces of code are the margins of its list or quote. */
function readCode(state: EditorState, block: SyntaxNode): VisibleText[] {
  const pieces = block.getChildren("CodeText");
  const margins = pieces.slice(1).map(({ from }, index) => ({ from: pieces[index]!.to, to: from, text: "" }));
  const texts = pieces.length === 0 ? [] : uncover(state, { from: pieces[0]!.from, to: pieces.at(-1)!.to }, margins);
  return texts.map((text) => ({ ...text, isCode: true }));
}

function wordsOf(state: EditorState, block: SyntaxNode, source: string): TextRange {
  const leading = LEADING.find(([name]) => name.test(block.name))?.[1].exec(source)?.[0] ?? "";
  const mark = block.lastChild?.name === "HeaderMark" && block.lastChild.from > block.from ? block.lastChild : null;
  const end = mark && block.name.startsWith("Setext") ? state.doc.lineAt(mark.from).from : (mark?.from ?? block.to);
  const words = source.slice(0, end - block.from).trimEnd();
  return {
    from: block.from + leading.length,
    to: block.from + (block.name.includes("Heading") ? words.replace(HEADING_ID, "") : words).length,
  };
}

/** Of covers that overlap, the first counts. */
function uncover(state: EditorState, range: TextRange, covers: Cover[]): VisibleText[] {
  const texts: VisibleText[] = [{ text: "", parts: [], tags: [] }];
  const add = (from: number, to: number, text = state.sliceDoc(from, to)): void => {
    const last = texts.at(-1)!;
    if (text !== "") last.parts.push({ from, to, offset: last.text.length, length: text.length });
    last.text += text;
  };
  let at = range.from;
  for (const { from, to, text, isTag } of covers.sort((a, b) => a.from - b.from)) {
    if (from < at || to > range.to) continue;
    add(at, from);
    if (text === null) texts.push({ text: "", parts: [], tags: [] });
    else add(from, to, text);
    if (isTag) texts.at(-1)!.tags.push({ from, to });
    at = to;
  }
  if (at < range.to) add(at, range.to);
  return texts.filter(({ text }) => text !== "");
}

/** Returns the last part that passes a test which holds for the first few, or else the first part. */
function lastPart({ parts }: VisibleText, test: (part: Part) => boolean): Part {
  let [low, high] = [0, parts.length];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (test(parts[middle]!)) low = middle;
    else high = middle;
  }
  return parts[low]!;
}

/** Returns the source of some of the characters, without the markers around them. */
export function sourceOf(visible: VisibleText, start: number, end: number): TextRange {
  const position = ({ from, to, offset, length }: Part, at: number, isEnd: boolean): number =>
    to - from === length ? from + at - offset : isEnd || at === offset + length ? to : from;
  const first = lastPart(visible, ({ offset }) => offset <= start);
  const last = lastPart(visible, ({ offset }) => offset < end);
  const from = position(first, start, false);
  return { from, to: start === end ? from : position(last, end, true) };
}

/** Returns how many characters are seen before a position. */
export function offsetOf(visible: VisibleText, at: number): number {
  const { from, to, offset, length } = lastPart(visible, (part) => part.from <= at);
  return offset + (at >= to ? length : to - from === length ? Math.max(0, at - from) : 0);
}

/** Returns what is seen of a range, with a blank line between blocks. */
export function visibleSlice(state: EditorState, range: TextRange): string {
  return [...visibleTexts(state, range)]
    .map((visible) => visible.text.slice(offsetOf(visible, range.from), offsetOf(visible, range.to)))
    .filter((text) => text !== "")
    .join("\n\n");
}
