/** The edits that paste text at the selection: plain text as it stands, Markdown as source, and cells and rows as a table. */
import { type EditorState, type StateCommand, StateEffect, type TransactionSpec } from "@codemirror/state";

import { visibleTexts } from "../preview/visible/visible-text.ts";
import { isLive } from "../basics/is-live.ts";
import type { Change } from "../../markdown/table/cells.ts";
import { gridAt, selectedGrid } from "../../markdown/table/grid.ts";
import { gapsAroundRows, rowsAsTable } from "../table/actions/insert-rows.ts";
import { escapeCell, flattenBlocks, parseMarkdownTable, parseTabSeparated, type Rows, toMarkdownTable } from "./cells.ts";
import { type Copied, placeOf } from "./copy.ts";
import { cellsOverCells, literalCells, overwriteCells } from "./paste-cells.ts";
import { aboveHeading, fitToContext, pasteStart } from "./paste-context.ts";
import { withLineBreaks } from "./paste-lines.ts";
import { asMarkdown } from "./text/as-markdown.ts";
import { couldBeMarkdown, isMarkdown } from "./text/proof.ts";
import { hasLayout, unwrap } from "./text/prose.ts";
import { fencedCode } from "../../markdown/formatting/fence.ts";
import { transferRows } from "./paste-rows.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";

/** A hunk's header, or a removed line above an added one. */
const DIFF = /^@@ .* @@|^-(?!-).*\n\+(?!\+)/m;

/** What is known about pasted text. */
export interface Origin {
  /** Set if an editor of ours copied it. */
  own?: Copied | null;
  /** Whether it came with HTML that has no table, so that its tabs are not cells. */
  hasHtml?: boolean;
  /** Whether it was pasted with Shift, and so is never Markdown. */
  isPlain?: boolean;
  /** What the user has chosen beside the paste. */
  reading?: Reading;
}

type Reading = "markdown" | "plain";

/** A paste that can be read in both ways, and the reading that was taken. */
export interface TakenReading {
  text: string;
  reading: Reading;
}

export const takenReading = StateEffect.define<TakenReading>();

/** Pastes plain text as the clipboard's handler does. */
export function pasteText(text: string, origin: Origin = {}): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly || text === "") return false;
    dispatch(state.update(textEdit(state, text, origin), { scrollIntoView: true }));
    return true;
  };
}

/** Returns the edit of `pasteText`. */
export function textEdit(state: EditorState, text: string, origin: Origin): TransactionSpec {
  const { own } = origin;
  const { from } = state.selection.main;
  if (origin.isPlain && state.facet(isLive)) return continuesVerbatim(state, from) ? codeEdit(state, text) : plainEdit(state, text);
  const table = own?.kind === "words" || origin.reading ? null : tableEdit(state, own?.markdown ?? text, origin);
  if (table) return table;
  if (continuesVerbatim(state, from)) return codeEdit(state, text);
  if (!state.facet(isLive)) return rawEdit(state, own?.markdown ?? text);
  if (own?.place && own.place === placeOf(state)) return sourceEdit(state, own.inPlace);
  if (own) return own.kind === "words" ? wordsEdit(state, text, own) : markdownEdit(state, own.markdown, own.endsMidLine);
  const reading = origin.reading ?? (isMarkdown(text) ? "markdown" : "plain");
  const effects = reading === "markdown" || couldBeMarkdown(text) ? takenReading.of({ text, reading }) : [];
  if (reading === "plain") return { ...plainEdit(state, text, true), effects };
  const isInCell = selectedGrid(state) !== null;
  const source = asMarkdown(text, !isInCell);
  return { ...(isInCell || !source.includes("\n") ? rawEdit(state, source) : markdownEdit(state, source)), effects };
}

function plainEdit(state: EditorState, text: string, joinsWrapped = false): TransactionSpec {
  if (selectedGrid(state) || !(hasLayout(text) || DIFF.test(text))) return literalEdit(state, joinsWrapped ? unwrap(text) : text);
  return markdownEdit(state, fencedCode(text.replace(/^\s*\n/, ""), DIFF.test(text) ? "diff" : ""));
}

/** Returns null unless the text is rows or cells. */
function tableEdit(state: EditorState, text: string, { own, hasHtml }: Origin): TransactionSpec | null {
  const { main } = state.selection;
  const [grid, isFormatted] = [selectedGrid(state), state.facet(isLive)];
  const source = (rows: string): string => (isFormatted && !own ? asMarkdown(rows, false) : rows);
  if (transferRows(state, main, text)) return { ...transferRows(state, main, source(text)), userEvent: "input.paste.table" };
  // A selection of several cells may begin in code.
  const overCells = grid && cellsOverCells(state, grid, text.replaceAll("\t", " | "));
  if (continuesVerbatim(state, main.from) && !overCells) return null;
  const tabbed = parseTabSeparated(text);
  const cells = (tabbed && isFormatted && !own ? literalCells(tabbed) : tabbed) ?? overCells;
  if (grid) return cells && cellsEdit(state, cells);
  if (cells && cells.length > 1 && !hasHtml && !own) return sourceEdit(state, `${fitToContext(state, toMarkdownTable(cells))}\n`);
  const table = isFormatted ? rowsAsTable(state, text) : null;
  return table === null ? null : markdownEdit(state, source(table));
}

function edit(change: Change, userEvent: string): TransactionSpec {
  return { changes: change, selection: { anchor: change.from + change.insert.length }, userEvent };
}

function sourceEdit(state: EditorState, insert: string, from = state.selection.main.from): TransactionSpec {
  return edit({ from, to: state.selection.main.to, insert }, "input.paste");
}

/** Inserts source unchanged, except that a cell stays a cell and an empty item takes a list. */
function rawEdit(state: EditorState, source: string): TransactionSpec {
  if (selectedGrid(state)) return sourceEdit(state, escapeCell(source));
  return pasteStart(state, source) < state.selection.main.from ? markdownEdit(state, source) : sourceEdit(state, source);
}

/** The markers' filters add the backslashes. */
function literalEdit(state: EditorState, text: string): TransactionSpec {
  const { from, to } = state.selection.main;
  return edit({ from, to, insert: withLineBreaks(state, from, text) }, "input.paste.text");
}

/** A move takes along only what is pasted as it was cut, so copied words keep their wrapping and backslashes if they look the same with them. */
function wordsEdit(state: EditorState, text: string, { markdown }: Copied): TransactionSpec {
  const [literal, source] = [literalEdit(state, text), markdownEdit(state, markdown, true)];
  const look = (edit: TransactionSpec): string => {
    const tr = state.update(edit);
    const range = { from: tr.changes.mapPos(state.selection.main.from, -1), to: tr.newSelection.main.head };
    return JSON.stringify([...visibleTexts(tr.state, range)].map(({ text, isCode }) => [text, isCode]));
  };
  return markdown !== text && look(source) === look(literal) ? source : literal;
}

/** Code in a cell stays on one line. */
function codeEdit(state: EditorState, text: string): TransactionSpec {
  const grid = gridAt(state, state.selection.main.from);
  const code = grid ? text.replace(/^\s*\n|\n\s*$/g, "").replace(/\s*\n\s*/g, " ") : text;
  return state.facet(isLive) ? literalEdit(state, code) : sourceEdit(state, grid ? escapeCell(code) : code);
}

function cellsEdit(state: EditorState, cells: Rows): TransactionSpec {
  return { ...overwriteCells(state, selectedGrid(state)!, cells), userEvent: "input.paste.table" };
}

/** Returns the edit that fits Markdown in at the selection. `extract` may take parts out of the text that is inserted at a position. */
export function markdownEdit(
  state: EditorState,
  markdown: string,
  endsMidLine = false,
  extract = (text: string, _at: number): string => text,
): TransactionSpec {
  const { main } = state.selection;
  if (selectedGrid(state)) {
    const cells = parseMarkdownTable(markdown) ?? [[flattenBlocks(markdown)]];
    return cells.flat().length > 1 ? cellsEdit(state, cells) : sourceEdit(state, extract(escapeCell(cells[0]![0]!), main.from));
  }
  const above = aboveHeading(state, markdown);
  if (above) return { changes: { from: above.from, insert: extract(above.insert, above.from) }, userEvent: "input.paste" };
  const [from, fitted] = [pasteStart(state, markdown), fitToContext(state, markdown, endsMidLine)];
  const { before, after } = gapsAroundRows(state, main, fitted);
  const insert = before + extract(fitted, from + before.length);
  return { ...sourceEdit(state, insert, from), changes: { from, to: main.to, insert: insert + after } };
}
