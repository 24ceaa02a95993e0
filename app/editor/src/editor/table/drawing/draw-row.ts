/** Turns a line of a table into a row of a CSS grid. The cells are the editor's own text, so whatever works in a paragraph works in a cell. */
import type { EditorState, Range } from "@codemirror/state";
import { Decoration } from "@codemirror/view";

import { BreakWidget } from "../../preview/inline/widgets.ts";
import { isSourceRow, shownRange } from "../caret.ts";
import { type Cell, signsIn, type TextRange } from "../../../markdown/table/cells.ts";
import { type CellPosition, type Grid, RULE } from "../../../markdown/table/grid.ts";
import { HiddenWidget, MissingCellWidget } from "./widgets.ts";

export interface Drawing {
  /** The cells, which wrap every other decoration. */
  cells: Range<Decoration>[];
  inner: Range<Decoration>[];
  /** The signs that the caret steps over. */
  atoms: Range<Decoration>[];
}

export interface RowContext {
  state: EditorState;
  grid: Grid;
  /** The table's `grid-template-columns`. */
  widths: string;
  caret: CellPosition | null;
  /** Where suggestions begin and end, in order. */
  suggested: readonly number[];
}

const hidden = Decoration.replace({ widget: new HiddenWidget() });
const lineBreak = Decoration.replace({ widget: new BreakWidget() });
const marker = Decoration.mark({ class: "cm-row-marker", inclusive: true });
const sourceLine = Decoration.line({ class: "cm-table-source" });
const ruleLine = Decoration.line({ class: "cm-row-rule", attributes: { "aria-hidden": "true" } });

/** The largest `side` of a widget. Missing cells come after carets and suggestions. */
export const LAST_SIDE = 10_000;
/** A kludge: no option makes a mark wrap the widgets after its end, and outside its last cell a row has no place for them. */
const AROUND_WIDGETS = { endSide: Decoration.widget({ widget: new HiddenWidget(), side: LAST_SIDE / 2 }).endSide };
/** A mark that reached beyond its hidden pipe would be opened again for a widget there, as a second cell. */
const AROUND_PIPE = { endSide: hidden.endSide };

export function drawRow(context: RowContext, number: number, into: Drawing): void {
  const { state, grid, widths, caret } = context;
  const line = grid.line(number);
  if (isSourceRow(state, grid, number)) return void into.inner.push(sourceLine.range(line.from));
  if (number === RULE) return void into.inner.push(ruleLine.range(line.from), hidden.range(line.from, line.to));
  const row = grid.row(number);
  const hasCaret = caret?.row === number;
  // The row says which cell has the caret. A class on the cell would replace the cell's element in the middle of a click.
  const extra = Math.max(0, row.cells.length - grid.width);
  const { from: start, to: end } = state.selection.main;
  // Selected empty cells have no text to highlight.
  const selected = row.cells.flatMap((cell, column) => {
    const isSelected = start <= cell.from && cell.to <= end && (start < cell.outer.from || end > cell.outer.to);
    return isSelected ? `; --tint-${column}: var(--selected)` : [];
  });
  const style = `grid-template-columns: var(--suggested-columns, ${widths}); --extra: ${extra}${selected.join("")}${hasCaret ? `; --ring-${caret.column}: var(--ring)` : ""}`;
  const name = `cm-row${number === 0 ? " cm-row-head" : ""}${hasCaret && caret.column >= row.cells.length ? " cm-row-waits" : ""}`;
  into.inner.push(Decoration.line({ class: name, attributes: { role: "row", style } }).range(line.from));
  let from = line.from;
  if (/[^\s>]/.test(line.text.slice(0, row.from - line.from))) {
    into.cells.push(marker.range(from, row.from));
    from = row.from;
  }
  row.cells.forEach((cell, column) => {
    const isLast = column === row.cells.length - 1;
    const to = isLast ? row.to : cell.outer.to + 1;
    const mark = Decoration.mark({ inclusive: true, attributes: cellAttributes(grid, { row: number, column }) });
    into.cells.push(Object.assign(mark, shownRange(state, cell).to < to ? AROUND_PIPE : AROUND_WIDGETS).range(from, to));
    drawCell(context, cell, { from, to }, into);
    from = to;
  });
  for (let column = row.cells.length; column < grid.width; column++) {
    const widget = new MissingCellWidget(cellAttributes(grid, { row: number, column }));
    const side = Math.min(LAST_SIDE - 1, LAST_SIDE / 2 + 1 + column);
    into.inner.push(Decoration.widget({ widget, side }).range(row.to));
  }
}

/** `box` includes the cell's pipes. */
function drawCell({ state, grid, suggested }: RowContext, cell: Cell, box: TextRange, into: Drawing): void {
  const { from, to } = shownRange(state, cell);
  // A colleague's caret would vanish inside a hidden range, and after a typed space it is one step into the padding.
  const split = to + 1 < cell.outer.to ? to + 1 : to;
  for (const [start, end] of [
    [box.from, from],
    [to, split],
    [split, box.to],
  ] as const) {
    // So would a suggested row or column.
    let at = start;
    for (const stop of [...suggested.filter((each) => start < each && each < end), end]) {
      if (at < stop) into.inner.push(hidden.range(at, stop));
      at = stop;
    }
  }
  for (const sign of signsIn(grid.text(cell), cell.from)) {
    const isPipe = sign.to - sign.from === 2;
    // In code, `<br>` is text.
    if (!isPipe && grid.text({ from: cell.from, to: sign.from }).split("`").length % 2 === 0) continue;
    into.inner.push(isPipe ? hidden.range(sign.from, sign.from + 1) : lineBreak.range(sign.from, sign.to));
    into.atoms.push(hidden.range(sign.from, sign.to));
  }
}

function cellAttributes(grid: Grid, { row, column }: CellPosition): Record<string, string> {
  const align = grid.aligns[column];
  return {
    class: `cm-cell${align === undefined ? " cm-cell-extra" : align ? ` cm-cell-${align}` : ""}`,
    role: row === 0 ? "columnheader" : "cell",
    style: `outline: var(--ring-${column}); --caret: var(--ring-${column}); grid-column: var(--at-${column}); background-image: var(--tint-${column})`,
    ...(align === undefined && { title: "Readers do not see this cell. Add a column to show it." }),
  };
}
