/** Pastes a spreadsheet's cells. */
import { ChangeSet, EditorState, type TransactionSpec } from "@codemirror/state";

import { markdownLanguage } from "../../markdown/syntax/language.ts";
import { hasMarkup } from "../typing/markers/conversions/conversions.ts";
import { hiddenMarkers } from "../typing/markers/hidden-markers.ts";
import { isLive } from "../basics/is-live.ts";
import { gridAfter } from "../table/actions/actions.ts";
import { editRows } from "../table/actions/columns.ts";
import { caretCell, extendRow } from "../table/caret.ts";
import { type Change, columnAt } from "../../markdown/table/cells.ts";
import { type Grid, RULE } from "../../markdown/table/grid.ts";
import { EMPTY_CELL, emptyRow, RULE_CELL } from "../table/actions/new-table.ts";
import { splitRow } from "../../markdown/table/row-lines.ts";
import { escapeCell, type Rows } from "./cells.ts";
import { replaceWithAltText } from "../pictures/embedded-pictures.ts";

/** Returns the edit that overwrites cells from the selection's start rightwards and downwards, growing the table as needed. */
export function overwriteCells(state: EditorState, grid: Grid, pasted: Rows): TransactionSpec {
  const { from, empty } = state.selection.main;
  const top = Math.max(0, grid.rowAt(from));
  const left = empty ? caretCell(state, grid).column : columnAt(grid.row(grid.rowAt(from)), from);
  const room = grow(grid, top + pasted.length, Math.max(grid.width, ...pasted.map((row) => left + row.length)));
  const grown = gridAfter(grid, room);
  const extensions = pasted.flatMap(({ length }, down) => {
    const row = grown.row(top + down);
    // An empty first or last cell would vanish from a row without outer pipes.
    return [{ from: row.from, insert: row.isOpened ? "" : "| " }, extendRow(row, Math.max(row.cells.length, left + length) - 1).change];
  });
  const changes = room.compose(ChangeSet.of(extensions, room.newLength));
  const ready = gridAfter(grid, changes);
  const filled = pasted.flatMap((texts, down) => {
    const { cells } = ready.row(top + down);
    return texts.map((text, right): Change => {
      const { from, to, outer } = cells[left + right]!;
      const insert = replaceWithAltText(escapeCell(text.trim()));
      return { from, to, insert: to === outer.to && insert.endsWith("\\") ? `${insert} ` : insert };
    });
  });
  const texts = ChangeSet.of(filled, changes.newLength);
  return { changes: changes.compose(texts), selection: { anchor: texts.mapPos(filled.at(-1)!.to, 1) } };
}

function grow(grid: Grid, height: number, width: number): ChangeSet {
  const widen = (): ChangeSet =>
    editRows(grid, { has: grid.width, opens: false, closes: Infinity }, ({ cells }, number) => ({
      from: cells.at(-1)!.outer.to + 1,
      insert: (number === RULE ? RULE_CELL : EMPTY_CELL).repeat(Math.max(0, width - cells.length)),
    }));
  const columns = width > grid.width ? widen() : ChangeSet.empty(grid.doc.length);
  const insert = `\n${grid.margin}${emptyRow(width)}`.repeat(Math.max(0, height - grid.height));
  return columns.compose(ChangeSet.of({ from: columns.mapPos(grid.to, 1), insert }, columns.newLength));
}

/** Returns the cells of `a | b` if it is pasted over several cells of a row. In one cell it is that cell's text. */
export function cellsOverCells(state: EditorState, grid: Grid, text: string): Rows | null {
  const { from, to } = state.selection.main;
  const row = grid.row(grid.rowAt(from));
  const cells = splitRow(text.trim());
  return to <= row.to && columnAt(row, from) < columnAt(row, to) && !text.trim().includes("\n") && cells.length > 1 ? [cells] : null;
}

/** Returns the source of plain cells. A table's own edits are not filtered, so each cell is first pasted between a word and a full stop. */
export function literalCells(rows: Rows): Rows {
  const plain = [...new Set(rows.flat())].filter((cell) => /[\\*_~`$<&[]|:\S+:/.test(cell) && !hasMarkup(cell));
  const empty = EditorState.create({ extensions: [markdownLanguage(), isLive.of(true), hiddenMarkers] });
  const insert = plain.map((cell) => `a ${cell.trimEnd()}.`).join("\n\n");
  const written = empty.update({ changes: { from: 0, insert }, userEvent: "input.paste.text" }).newDoc;
  const sources = new Map(plain.map((cell, index) => [cell, written.line(2 * index + 1).text.slice(2, -1) + /\s*$/.exec(cell)![0]]));
  return rows.map((row) => row.map((cell) => sources.get(cell) ?? cell));
}
