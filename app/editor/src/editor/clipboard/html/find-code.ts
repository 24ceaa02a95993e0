/** Finds the code in a word processor's HTML, which has a paragraph for each line and only fonts, styles or markers to tell it by. */
import { linksIn, writeBlock, writeInline } from "./write-code.ts";
import { isCodeStyle, isFromWord } from "./office.ts";
import { isCode, type Paragraph, paragraphsOf, textOf } from "./paragraphs.ts";
import { isInDataTable } from "./tables.ts";

/** Google Docs puts U+EC03 before the first line of a code block, and U+EC02 after the last, mostly at the start of the next paragraph. */
const MARKERS = /[\uec02\uec03]/g;
/** Two words and the end of a sentence, or the full stop of a script without spaces. */
const SENTENCE = /\p{L}\s\p{L}+[.!?](\s|$)|。/u;
const SIGN_OF_CODE = /^[\t\u00a0 ]{2}|[{}=#$]|\s\/\/|^(\/[/*]|--)|;\s*$/;
/** Code has sentences too, in its comments and strings, but fewer than this. */
const MIN_SHARE_OF_PROSE = 0.25;

/** Turns code into `pre` and `code` elements. */
export function restoreCode(body: Element): void {
  const marked = markedBlocks(paragraphsOf(body));
  removeMarkers(body);
  for (const block of marked) writeBlock(block);
  for (const block of typedFences(paragraphsOf(body))) writeBlock(block);
  const paragraphs = paragraphsOf(body);
  if (isTypewritten(paragraphs)) for (const { pieces } of paragraphs) for (const piece of pieces) piece.isMonospace = false;
  const blocks = runsOfCode(paragraphs, isFromWord(body)).filter((run) => isBlockOfCode(run, paragraphs.length === 1));
  for (const block of blocks) writeBlock(block);
  const written = new Set(blocks.flat());
  for (const paragraph of paragraphs) if (!written.has(paragraph)) writeInline(paragraph);
}

function markedBlocks(paragraphs: readonly Paragraph[]): Paragraph[][] {
  const blocks: Paragraph[][] = [];
  let start: number | null = null;
  for (const [at, { pieces }] of paragraphs.entries()) {
    const text = textOf(pieces).trim();
    for (const { 0: marker, index } of text.matchAll(MARKERS)) {
      if (marker === "\uec02" && start !== null) blocks.push(paragraphs.slice(start, index === 0 ? at : at + 1));
      start = marker === "\uec03" && index === (text.startsWith("\uec02") ? 1 : 0) ? at : null;
    }
  }
  return blocks.filter(areLines);
}

function removeMarkers(node: Node): void {
  if (node.nodeType === node.TEXT_NODE) node.nodeValue = node.nodeValue!.replace(MARKERS, "");
  for (const child of Array.from(node.childNodes)) removeMarkers(child);
}

/** People who know Markdown type its fences into any editor. */
function typedFences(paragraphs: readonly Paragraph[]): Paragraph[][] {
  const blocks: Paragraph[][] = [];
  let start: number | null = null;
  for (const [at, { pieces }] of paragraphs.entries()) {
    const text = textOf(pieces).trim();
    if (start !== null && text === "```") {
      blocks.push(paragraphs.slice(start, at + 1));
      start = null;
    } else if (/^```[^`]*$/.test(text)) start = at;
  }
  return blocks.filter(areLines);
}

/** Whether the document's own sentences are in a monospace font, so that the font says nothing about code. */
function isTypewritten(paragraphs: readonly Paragraph[]): boolean {
  let [prose, monospace, other] = [0, 0, 0];
  for (const { element, pieces } of paragraphs) {
    const isHeading = element?.matches("h1, h2, h3, h4, h5, h6");
    const text = textOf(pieces.filter((piece) => piece.isMonospace && !piece.hasCodeStyle));
    monospace += text.trim().length;
    if (isHeading || (SENTENCE.test(text) && !SIGN_OF_CODE.test(text))) prose += text.trim().length;
    if (!isHeading) other += textOf(pieces.filter((piece) => !isCode(piece))).trim().length;
  }
  return prose > other && prose > monospace * MIN_SHARE_OF_PROSE;
}

/** Returns each row of lines of code, with the blank lines in and after it. Word writes a `pre` for each preformatted line. */
function runsOfCode(paragraphs: readonly Paragraph[], joinsPre: boolean): Paragraph[][] {
  const runs: Paragraph[][] = [[]];
  for (const paragraph of paragraphs) {
    const isLineOfCode = isAllCode(paragraph) || (joinsPre && paragraph.element?.matches("pre:not([class]):not([data-fence-info])"));
    const run = runs.at(-1)!;
    const continues = isBlank(paragraph) || (isLineOfCode && hasBlockStyle(paragraph) === hasBlockStyle(run[0]));
    if (continues && run[0]?.container === paragraph.container) run.push(paragraph);
    else runs.push(isLineOfCode ? [paragraph] : []);
  }
  return runs.filter((run) => run.length > 0);
}

/** A line in another style, such as a file's name above its content, is no part of the block. */
function hasBlockStyle(paragraph: Paragraph | undefined): boolean {
  return isCodeStyle(paragraph?.element?.className ?? "");
}

/** One line stays inline code in an item, in a cell, in a style for words, or if it is all that was copied. So does a list of links. */
function isBlockOfCode(run: readonly Paragraph[], isAlone: boolean): boolean {
  const lines = run.filter((line) => !isBlank(line));
  const { container, element, pieces } = lines[0]!;
  if (lines.every((line) => linksIn(line.element!).length > 0)) return false;
  if (lines.length > 1 || element!.querySelector("br")) return true;
  if (pieces.some((piece) => piece.hasCodeStyle)) return hasBlockStyle(lines[0]);
  return !isAlone && container.nodeName !== "LI" && !isInDataTable(container);
}

/** A block of code could not show that words are struck out. */
function isAllCode(paragraph: Paragraph): boolean {
  const words = paragraph.pieces.filter(({ text }) => text.trim());
  return isLine(paragraph) && words.length > 0 && words.every((piece) => isCode(piece) && !piece.isStruck);
}

function isBlank({ element, pieces }: Paragraph): boolean {
  return (element?.matches("p") ?? true) && pieces.every(({ node, text }) => /^(#text|BR)$/.test(node.nodeName) && !text.trim());
}

function isLine({ element }: Paragraph): boolean {
  return element?.matches('p:not([data-style*="mso-list:l"])') ?? false;
}

function areLines(block: readonly Paragraph[]): boolean {
  return block.every((line) => line.container === block[0]!.container && (isLine(line) || isBlank(line)));
}
