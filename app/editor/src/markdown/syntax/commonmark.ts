/**
 * Fixes the cases where Lezer nests blocks differently from CommonMark, and so from the rendered text. Lezer has no options for these, so this patches its
 * internals; `test/markdown/syntax/commonmark.test.ts` compares the result with the reference parser.
 */
import type { BlockContext, LeafBlock, Line, MarkdownParser } from "@lezer/markdown";

const ITEM = /^(?:[-+*]|(\d{1,9})[.)])(?:[ \t]+(\S)?|$)/;
export const EMPTY_TASK = /^\[[ xX]\][ \t]*$/;
/** The indentation, in columns, that makes a line code. */
const CODE_INDENT = 4;

interface ParserInternals {
  /** Tests for whether a line ends a paragraph. `depth` is the number of open blocks that the line continues. */
  endLeafBlock: ((cx: BlockContext, line: Line & { depth: number }, leaf: LeafBlock) => boolean)[];
  /** Tests for whether a line continues an open block, by block type. */
  skipContextMarkup: Record<number, (block: unknown, cx: BlockContext, line: Line) => boolean>;
}

/** Returns a copy of the parser that nests blocks as CommonMark does. */
export function asCommonMark(parser: MarkdownParser): MarkdownParser {
  const copy = parser.configure({ parseBlock: [{ name: "BlankItem", before: "LinkReference", parse: parseBlankItem }] }) as MarkdownParser & ParserInternals;
  const { endLeafBlock, skipContextMarkup } = copy;
  // An item ends a paragraph, unless it would start a list in the same container and is empty or numbered other than 1.
  copy.endLeafBlock = [
    (cx, line, leaf) => {
      const [item, number = "1", text] = ITEM.exec(line.text.slice(line.pos)) ?? [];
      if (item === undefined) return endLeafBlock.some((ends) => ends(cx, line, leaf));
      return line.depth < cx.depth || (Number(number) === 1 && (text !== undefined || isNewNestedItem(cx, line)));
    },
  ];
  const quote = parser.nodeSet.types.findIndex(({ name }) => name === "Blockquote");
  copy.skipContextMarkup = { ...skipContextMarkup, [quote]: (block, cx, line) => line.indent < line.baseIndent + CODE_INDENT && skipContextMarkup[quote]!(block, cx, line) };
  return copy;
}

/** Treats a freshly indented empty item as an item so that list keys work in it, provided the lines below are unaffected. */
function isNewNestedItem(cx: BlockContext, line: Line): boolean {
  const next = cx.peekLine();
  const margin = /^[\s>]*/.exec(next)![0].length;
  return cx.parentType().name === "ListItem" && (margin === next.length || (margin < line.baseIndent && ITEM.test(next.slice(margin))));
}

/** An item with only white space or a task's box counts as empty, as in Read: a blank line ends the item, and no paragraph is open. */
function parseBlankItem(cx: BlockContext, line: Line): boolean {
  if (cx.parentType().name !== "ListItem") return false;
  const rest = line.text.slice(line.pos);
  const isTask = EMPTY_TASK.test(rest) && /[^\s>]/.test(line.text.slice(0, line.pos)) && line.indent < line.baseIndent + CODE_INDENT;
  if (line.next < 0 || isTask) (cx as unknown as { block: { blank: boolean } }).block.blank = true;
  if (!isTask) return false;
  const box = cx.elt("TaskMarker", cx.lineStart + line.pos, cx.lineStart + line.pos + "[ ]".length);
  // The box is drawn only once its space is typed.
  cx.addElement(rest.endsWith("]") ? cx.elt("Paragraph", box.from, box.to) : cx.elt("Task", box.from, box.from + rest.length, [box]));
  cx.nextLine();
  return true;
}
