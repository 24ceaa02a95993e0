/** Turns a selection into Markdown that looks the same by itself. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";

import { textBlockAt } from "../../markdown/elements/text-ranges.ts";
import { type Fence, fenceAt, partAt } from "../typing/markers/edges/fence.ts";
import { copiedText } from "../typing/markers/selected.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";
import { afterItemMark, inlineMarkers, lineMarks, skip } from "../preview/visible/spans.ts";
import { type Grid, RULE, selectedGrid } from "../../markdown/table/grid.ts";
import { marginAt } from "./paste-lines.ts";

/** The place for a backslash, if words would begin a block at the start of a line. */
const BLOCK_SIGN = /^(\d+(?=[.)] )|(?=#{1,6} |[-+*] |>))/;

export function copiedSource(state: EditorState): string {
  const { from, to } = state.selection.main;
  const grid = selectedGrid(state);
  if (to > state.doc.lineAt(from).to) return grid ? copiedRows(state, grid) : copiedLines(state);
  const block = textBlockAt(syntaxTree(state), from);
  return block && block.from < from ? copiedText(state).replace(BLOCK_SIGN, "$1\\") : copiedText(state);
}

/** Without their outer pipes, rows would not be known as rows. */
function copiedRows(state: EditorState, grid: Grid): string {
  const { from, to } = state.selection.main;
  const [top, bottom] = [Math.max(0, grid.rowAt(from)), Math.max(0, grid.rowAt(to))];
  const rows = Array.from({ length: bottom - top + 1 }, (_, index) => grid.row(top + index));
  if (top === 0) rows.splice(1, 0, grid.row(RULE));
  return rows.map((row) => `${row.isOpened ? "" : "| "}${grid.text(row).trim()}${row.isClosed ? "" : " |"}`).join("\n");
}

/** Drops the margin that all the lines are in, and adds the marks and fences of the blocks that the selection leaves. */
function copiedLines(state: EditorState): string {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  const [opened, closed] = [fenceAround(state, from), fenceAround(state, to)];
  const block = opened ?? textBlockAt(syntaxTree(state), Math.min(from, line.to - 1));
  const isOneBlock = block !== null && block.from <= from && to <= block.to;
  const outer = /^[\s>]*/.exec(line.text)![0];
  const margin = isOneBlock || opened ? marginAt(state, block!.from + 1) : outer;
  const [first, ...later] = copiedText(state).split("\n");
  if (endsBeforeWords(state)) later.splice(-1, 1, "");
  const isInside = from >= line.from + margin.length && later.every((text) => text === "" || text.startsWith(margin.trimEnd()));
  const unindent = (text: string): string => text.slice(text.startsWith(margin) ? margin.length : margin.trimEnd().length);
  const marksEnd = Math.min(from, Math.max(line.from + outer.length, afterItemMark(state, line.from)));
  const marks = isOneBlock || opened || first === "" ? "" : state.sliceDoc(line.from + (isInside ? margin.length : 0), marksEnd);
  const lines = [marks + first, ...(isInside ? later.map(unindent) : later)];
  // Without a blank line, the last of several blocks would join the words that it is pasted before.
  if (!closed && state.doc.lineAt(to).length === 0 && to < state.doc.length && lines.slice(1, -2).includes("") && lines.at(-2) !== "")
    lines.push("");
  if (opened && opened.to < to) lines.unshift(state.sliceDoc(opened.from, state.doc.lineAt(opened.from).to));
  if (closed && from <= closed.from) lines.push(state.sliceDoc(closed.close.from, closed.close.to));
  return lines.join("\n");
}

/** Whether a selection of several lines has only the marks of its last line, such as the `##` of the next heading. */
export function endsBeforeWords(state: EditorState): boolean {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(to);
  const words = skip(lineMarks(state, to), afterItemMark(state, line.from), true);
  return from < line.from && to < line.to && skip(inlineMarkers(state, to), to, false) <= words && !continuesVerbatim(state, to);
}

/** Returns the code block or formula whose lines of content hold a position. */
function fenceAround(state: EditorState, at: number): Fence | null {
  const fence = fenceAt(state, at);
  return fence && partAt(state, fence, at) === "body" && at > state.doc.lineAt(fence.from).to ? { ...fence, from: fence.open.from } : null;
}
