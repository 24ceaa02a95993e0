/** A deletion leaves the blocks around it what they were. Markdown would make a heading of words above a rule, or continue a quotation with them. */
import { type ChangeSet, type ChangeSpec, type EditorState, type Line, Transaction, type TransactionSpec } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo } from "../../../../markdown/elements/text-ranges.ts";
import { hasAddedLine } from "../../paragraphs/join.ts";
import { blankBetween } from "../../paragraphs/gaps.ts";
import { afterMargin, blockOf, isBlank, isParagraph, marginOf, neighbour } from "../../paragraphs/lines.ts";
import type { Edit } from "../replacing/replace.ts";
import { cross, type Side } from "./cross.ts";
import { editsOf, keySide } from "./guard.ts";

const DELETES = /^(delete.*|input|input\.(type|paste(\.text)?)(\.formatted|\.fence)?|move\.drop)$/;
const CONTAINER = /^(Document|Blockquote|ListItem|BulletList|OrderedList|FootnoteDefinition)$/;
/** Any edit may turn a rule into words. */
const RULE = /^[\s>]*([-*_] *){3,}$/;
/** The signs that say what kind of block a line is. */
const MARKS = /^(?:[\s>#]|[-+*] |\d+[.)] )*/;

/** The transaction filter. */
export function keepKinds(tr: Transaction): Transaction | TransactionSpec | readonly TransactionSpec[] {
  const state = tr.startState;
  const event = tr.annotation(Transaction.userEvent) ?? "";
  if (!DELETES.test(event)) return tr;
  const edits = editsOf(tr);
  const side = keySide(tr, edits);
  // Markdown that is typed at a caret may remove a line on purpose, as an underline does.
  const isAtCaret = event.startsWith("input") && state.selection.main.empty && !side;
  const structural = edits.filter((edit) => RULE.test(state.doc.lineAt(edit.from).text) || (!isAtCaret && isStructural(state, edit)));
  if (structural.length === 0) return tr;
  const [above, lower] = [blockBeside(tr, structural[0]!.from, -1), blockBeside(tr, structural.at(-1)!.to, 1)];
  const upper = above && joinsRest(state, structural[0]!, above) ? null : above;
  const holds = (after: EditorState, changes: ChangeSet): boolean =>
    [upper, lower].every((block) => !block || stays(block, after, changes));
  if (holds(tr.state, tr.changes)) return tr;
  // Backspace takes back the Enter that parted two lines of one paragraph.
  if (side === -1 && state.field(hasAddedLine, false) && upper?.name === "Paragraph" && lower?.name === "Paragraph") return tr;
  for (const repair of repairsFor(tr, upper, lower)) {
    const { changes, state: after } = tr.state.update({ changes: repair, filter: false });
    if (!holds(after, tr.changes.compose(changes))) continue;
    const isGapOnly = side && edits.every(({ from, to }) => /^[\s>]*\n[\s>]*$/.test(state.sliceDoc(from, to)));
    if (isGapOnly) return { ...cross(state, state.doc.lineAt(state.selection.main.head), side), scrollIntoView: true };
    return [tr, { changes, sequential: true }];
  }
  return tr;
}

/** Whether an edit removes a line's break or one of its marks, or fills a blank line. Typing and deleting words needs no second look. */
function isStructural({ doc }: EditorState, { from, to }: Edit): boolean {
  const line = doc.lineAt(from);
  if (from === to) return isBlank(line.text);
  return to > line.to || from < line.from + MARKS.exec(line.text)![0].length;
}

/** Whether an edit reaches from a paragraph's end into the words of another, whose later lines then continue the first. */
function joinsRest(state: EditorState, { from, to }: Edit, upper: SyntaxNode): boolean {
  const cut = blockOf(state, state.doc.lineAt(to));
  return isParagraph(upper) && from <= state.doc.lineAt(upper.to).to && isParagraph(cut) && cut.from < to && to < cut.to;
}

/** Returns the nearest block on one side of a position, if its lines are still whole lines after the edit. */
function blockBeside({ startState: state, changes, newDoc }: Transaction, at: number, side: Side): SyntaxNode | null {
  for (let line: Line | null = state.doc.lineAt(at); line; line = neighbour(state, line, side)) {
    const block = isBlank(line.text) ? null : leafAt(state, line.from + line.text.trimEnd().length);
    if (!block) continue;
    const [from, to] = [state.doc.lineAt(block.from).from, state.doc.lineAt(block.to).to];
    const [start, end] = [changes.mapPos(from, 1), changes.mapPos(to, -1)];
    const isWhole = end - start === to - from && newDoc.lineAt(start).from === start && newDoc.lineAt(end).to === end;
    if (isWhole && (side < 0 ? to <= at : from >= at)) return block;
    line = state.doc.lineAt(side < 0 ? from : to);
  }
  return null;
}

/** Returns the innermost block that holds the character before a position. In an empty item that is its marker. */
function leafAt(state: EditorState, at: number): SyntaxNode | null {
  let node: SyntaxNode | null = parseUpTo(state, at).resolve(at, -1);
  while (node?.parent && !CONTAINER.test(node.parent.name)) node = node.parent;
  return node && !CONTAINER.test(node.name) ? node : null;
}

function stays(block: SyntaxNode, after: EditorState, changes: ChangeSet): boolean {
  const [from, to] = [changes.mapPos(block.from, 1), changes.mapPos(block.to, -1)];
  const now = leafAt(after, to);
  return now?.name === block.name && now.from === from && now.to === to;
}

/** Returns the repairs to try, the smallest first. Positions are in the text after the edit. */
function repairsFor(tr: Transaction, upper: SyntaxNode | null, lower: SyntaxNode | null): ChangeSpec[] {
  const { state, changes } = tr;
  const gap = (line: Line | null, side: Side): ChangeSpec[] => {
    const other = line && neighbour(state, line, side);
    if (!line || !other) return [];
    return [{ from: Math.min(line.to, other.to), insert: `\n${blankBetween(line, other)}` }];
  };
  const [last, first] = [upper && state.doc.lineAt(changes.mapPos(upper.to, -1)), lower && state.doc.lineAt(changes.mapPos(lower.from, 1))];
  const [below, above, outdented] = [gap(last, 1), gap(first, -1), lower ? outdent(tr, lower) : []];
  return [above, below, [below, above], outdented, [above, outdented]].filter((repair) => repair.flat().length > 0);
}

/** What was nested in an item is indented like code once the item's first line has gone. */
function outdent({ startState, state, changes }: Transaction, block: SyntaxNode): ChangeSpec[] {
  let orphaned: SyntaxNode | null = null;
  for (let node = block.parent; node; node = node.parent) {
    const mark = node.name === "ListItem" ? node.getChild("ListMark") : null;
    if (mark && changes.mapPos(mark.from, 1) >= changes.mapPos(mark.to, -1)) orphaned = node;
  }
  if (!orphaned) return [];
  const [first, last] = [state.doc.lineAt(changes.mapPos(block.from, 1)), state.doc.lineAt(changes.mapPos(orphaned.to, -1))];
  const own = startState.doc.lineAt(orphaned.from);
  const column = Math.min(afterMargin(own) - own.from, marginOf(own).length);
  const width = afterMargin(first) - first.from - column;
  return Array.from({ length: last.number - first.number + 1 }, (_, index) => {
    const { from, text } = state.doc.line(first.number + index);
    const spaces = /^[ \t]*/.exec(text.slice(column, column + width))![0].length;
    return spaces > 0 ? { from: from + column, to: from + column + spaces } : [];
  });
}
