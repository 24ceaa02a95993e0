/** The edits that paste text at the selection: plain text as it stands, Markdown as source, and cells and rows as a table. */
import { type EditorState, type StateCommand, StateEffect, type TransactionSpec } from "@codemirror/state";

import { visibleTexts } from "../preview/visible/visible-text.ts";
import { typedWords } from "../typing/markers/keyboard.ts";
import { isLive } from "../basics/is-live.ts";
import type { Change } from "../../markdown/table/cells.ts";
import { gridAt, selectedGrid } from "../../markdown/table/grid.ts";
import { gapsAroundRows, rowsAsTable } from "../table/actions/insert-rows.ts";
import { contentOf } from "../../markdown/table/row-lines.ts";
import { escapeCell, flattenBlocks, parseMarkdownTable, parseTabSeparated, type Rows, toMarkdownTable } from "./cells.ts";
import { type Copied, placeOf } from "./copy.ts";
import { cellsOverCells, literalCells, overwriteCells } from "./paste-cells.ts";
import { aboveHeading, fitToContext, pasteStart } from "./paste-context.ts";
import { isBetterPlain, isMarkdown, isSource, keepLines, unwrap } from "./paste-kind.ts";
import { withLineBreaks } from "./paste-lines.ts";
import { hasIndentation, isDiff } from "./paste-loss.ts";
import { withDollars } from "./paste-maths.ts";
import { fencedCode } from "../../markdown/formatting/fence.ts";
import { transferRows } from "./paste-rows.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";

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

/** How a paste could have been read instead. */
export interface OtherReading {
  text: string;
  reading: Reading;
}

export const otherReading = StateEffect.define<OtherReading>();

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
  const table = own?.kind === "words" ? null : tableEdit(state, own?.markdown ?? text, origin);
  if (table) return table;
  if (continuesVerbatim(state, from)) return codeEdit(state, text);
  if (!state.facet(isLive)) return rawEdit(state, own?.markdown ?? text);
  if (own?.place && own.place === placeOf(state)) return sourceEdit(state, own.inPlace);
  if (own) return own.kind === "words" ? wordsEdit(state, text, own) : markdownEdit(state, own.markdown, own.endsMidLine);
  const grid = selectedGrid(state);
  const beginsLine = !grid && /^(#+|\[.\])?$/.test(contentOf(state.sliceDoc(state.doc.lineAt(from).from, from)));
  const formulas = withDollars(text);
  const couldBeMarkdown = isMarkdown(formulas, beginsLine) || formulas !== text;
  const reading = origin.reading ?? (couldBeMarkdown && !isBetterPlain(formulas) ? "markdown" : "plain");
  const effects = couldBeMarkdown ? otherReading.of({ text, reading: reading === "plain" ? "markdown" : "plain" }) : [];
  if (reading === "plain") return { ...plainEdit(state, couldBeMarkdown ? text : unwrap(text)), effects };
  const source = isSource(formulas) || formulas !== text ? formulas : typedWords(text);
  return { ...(grid || !text.includes("\n") ? rawEdit(state, source) : markdownEdit(state, keepLines(source))), effects };
}

/** Only a block of code shows indentation. */
function plainEdit(state: EditorState, text: string): TransactionSpec {
  if (selectedGrid(state) || !(hasIndentation(text) || isDiff(text))) return literalEdit(state, text);
  return markdownEdit(state, fencedCode(text.replace(/^\s*\n|\s+$/g, ""), isDiff(text) ? "diff" : ""));
}

/** Returns null unless the text is rows or cells. */
function tableEdit(state: EditorState, text: string, { own, hasHtml }: Origin): TransactionSpec | null {
  const { main } = state.selection;
  const rows = transferRows(state, main, text);
  if (rows) return { ...rows, userEvent: "input.paste.table" };
  const [grid, isFormatted] = [selectedGrid(state), state.facet(isLive)];
  // A selection of several cells may begin in code.
  const overCells = grid && cellsOverCells(state, grid, text.replaceAll("\t", " | "));
  if (continuesVerbatim(state, main.from) && !overCells) return null;
  const tabbed = parseTabSeparated(text);
  const cells = (tabbed && isFormatted && !own ? literalCells(tabbed) : tabbed) ?? overCells;
  if (grid) return cells && cellsEdit(state, cells);
  if (cells && cells.length > 1 && !hasHtml && !own) return sourceEdit(state, `${fitToContext(state, toMarkdownTable(cells))}\n`);
  const table = isFormatted ? rowsAsTable(state, text) : null;
  return table === null ? null : markdownEdit(state, table);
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
