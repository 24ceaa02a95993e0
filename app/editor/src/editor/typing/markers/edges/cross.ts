/** Backspace and Delete at the edge of a block that cannot be joined to its neighbour. The caret crosses, and nothing is deleted. */
import { EditorSelection, type EditorState, type Line, type TransactionSpec } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo, type TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { afterMargin, isBlank, neighbour } from "../../paragraphs/lines.ts";
import { fitSelection } from "../../../table/selection.ts";
import { afterItemMark } from "../../../preview/visible/spans.ts";
import { contentStart, type Fence, fenceAt, inContent, partAt } from "./fence.ts";
import { languageOf } from "./write.ts";

/** Backspace (-1) or Delete (1). */
export type Side = 1 | -1;

/** What a key deletes, or what it does instead. */
export type Outcome = { range: TextRange } | { instead: TransactionSpec };

/** `range` is what the key would delete in plain text. */
export function deleteByKey(state: EditorState, range: TextRange, side: Side): Outcome {
  const { head } = state.selection.main;
  const fence = fenceAt(state, head);
  if (fence) return inFence(state, fence, range, side);
  const line = state.doc.lineAt(head);
  if (range.from >= line.from && range.to <= line.to) {
    const rule = lastNode(state, line);
    // What is left of a rule would be a paragraph, an item or an underline.
    return { range: rule.name === "HorizontalRule" && range.to > rule.from ? { from: rule.from, to: line.to } : range };
  }
  const near = neighbour(state, line, side);
  if (!near) return { range };
  if (isBlank(line.text)) return isSolid(state, near) ? { instead: leaveEmptyLine(state, line, near, side) } : { range };
  const other = beyond(state, line, side)!;
  return isSolid(state, other) || (isSolid(state, line) && !isBlank(other.text)) ? { instead: cross(state, line, side) } : { range };
}

function inFence(state: EditorState, fence: Fence, range: TextRange, side: Side): Outcome {
  const { doc, selection } = state;
  const { body, open } = fence;
  const { head } = selection.main;
  const part = partAt(state, fence, head);
  const language = languageOf(state, fence);
  if (part === "head" && !fence.isFormula && (side < 0 ? head > language.from : head >= language.from && head < language.to))
    return { range: { from: Math.max(range.from, language.from), to: Math.min(range.to, language.to) } };
  if (part === "body" && body) {
    const at = inContent(state, fence, body, head);
    if (at !== (side < 0 ? body.from : body.to)) return { range: inLine(state, fence, at, range, side) };
  }
  const isEmpty = !body || body.from === body.to;
  if (isEmpty && (part === "body" || (part === "head" && side < 0)))
    return { instead: { changes: { from: open.from, to: fence.to }, selection: { anchor: open.from } } };
  const isInwards = part !== "body" && (part === "tail") === side < 0;
  return {
    instead: isInwards ? caretAt(state, entry(state, fence, side)) : cross(state, doc.lineAt(side < 0 ? fence.from : fence.to), side),
  };
}

/** A line's margin goes with the break before it. */
function inLine(state: EditorState, fence: Fence, at: number, range: TextRange, side: Side): TextRange {
  const line = state.doc.lineAt(at);
  const start = contentStart(fence, line);
  if (side < 0) return { from: at === start ? line.from - 1 : Math.max(range.from, start), to: at };
  return { from: at, to: at === line.to ? line.to + 1 : Math.max(at, Math.min(range.to, fence.body!.to)) };
}

/** An empty line goes, unless it is all that keeps two blocks apart. */
function leaveEmptyLine(state: EditorState, line: Line, near: Line, side: Side): TransactionSpec {
  const at = landing(state, near, side);
  if (!isBlank(neighbour(state, line, side < 0 ? 1 : -1)?.text ?? "")) return caretAt(state, at);
  const changes = state.changes(side < 0 ? { from: near.to, to: line.to } : { from: line.from, to: near.from });
  return { changes, selection: { anchor: changes.mapPos(at) } };
}

/** Moves the caret from a line to the nearest content on one side. */
export function cross(state: EditorState, line: Line, side: Side): TransactionSpec {
  const other = beyond(state, line, side);
  return other ? caretAt(state, landing(state, other, side)) : {};
}

/** Returns the next line on one side, past the blank line between two blocks. */
export function beyond(state: EditorState, line: Line, side: Side): Line | null {
  const near = neighbour(state, line, side);
  return near && isBlank(near.text) ? (neighbour(state, near, side) ?? near) : near;
}

function landing(state: EditorState, line: Line, side: Side): number {
  const fence = fenceAt(state, line.from);
  if (fence) return entry(state, fence, side);
  return side < 0 ? line.to : Math.max(afterMargin(line), afterItemMark(state, line.from));
}

function entry(state: EditorState, fence: Fence, side: Side): number {
  return (side < 0 ? fence.body?.to : fence.body?.from) ?? languageOf(state, fence).to;
}

function caretAt(state: EditorState, at: number): TransactionSpec {
  return { selection: EditorSelection.create([fitSelection(state, EditorSelection.cursor(at))]), userEvent: "select" };
}

/** Whether a line is a mark that no words can share a line with. */
function isSolid(state: EditorState, line: Line): boolean {
  if (isBlank(line.text)) return false;
  const { name, parent } = lastNode(state, line);
  const isUnderline = name === "HeaderMark" && parent!.name.startsWith("Setext");
  return (
    name === "HorizontalRule" || isUnderline || (name === "FrontMatter" && /^-+\s*$/.test(line.text)) || fenceAt(state, line.from) !== null
  );
}

function lastNode(state: EditorState, line: Line): SyntaxNode {
  return parseUpTo(state, line.to).resolve(line.from + line.text.trimEnd().length, -1);
}
