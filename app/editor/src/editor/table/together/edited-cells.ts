/** Remembers what the user has typed in tables, which a colleague's change of rows or columns may not have known of. */
import { type ChangeDesc, type EditorState, MapMode, type Transaction } from "@codemirror/state";

import { type Cell, columnAt, type Row, type TextRange } from "../../../markdown/table/cells.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../../../markdown/table/grid.ts";
import { intent } from "../../basics/intent.ts";

const MAX_RANGES = 200;

/** How many calls of `age` an edit outlasts once the server has confirmed the edit. */
const MAX_AGE = 3;

interface Aging {
  age: number;
  isUnconfirmed(): boolean;
}

export interface Place extends CellPosition {
  grid: Grid;
  line: Row;
  cell: Cell;
}

export function placeAt(state: EditorState, at: number): Place | null {
  const grid = gridAt(state, at);
  if (!grid || grid.rowAt(at) === RULE) return null;
  const row = grid.rowAt(at);
  const line = grid.row(row);
  const column = columnAt(line, at);
  return { grid, row, column, line, cell: line.cells[column]! };
}

export class EditedCells {
  /** A position in each row that the user has added. A colleague may be offline for long, so these do not age. */
  rows: number[] = [];
  #typed: (Aging & TextRange)[] = [];

  constructor(private readonly watchUnconfirmed: () => () => boolean) {}

  /** A position in each cell that the user has typed in, oldest first. */
  get cells(): number[] {
    return this.#typed.map(({ from, to }) => (to - from > 1 ? to - 1 : to));
  }

  /** Forgets the edits that colleagues have had time to see, because a later change to those letters is meant. */
  age(): void {
    for (const edit of this.#typed) if (!edit.isUnconfirmed()) edit.age += 1;
    this.#typed = this.#typed.filter(({ age }) => age <= MAX_AGE);
  }

  /** Whether the user has typed all of a range. */
  owns({ from, to }: TextRange): boolean {
    return this.#typed.some((typed) => typed.from <= from && to <= typed.to);
  }

  map(changes: ChangeDesc): void {
    this.rows = this.rows.flatMap((at) => changes.mapPos(at, 1, MapMode.TrackBefore) ?? []);
    const mapped = this.#typed.map((typed) => ({ ...typed, from: changes.mapPos(typed.from, 1), to: changes.mapPos(typed.to, -1) }));
    this.#typed = mapped.filter(({ from, to }) => from < to);
  }

  /** Notes an edit of the user's own, after `map`. */
  add(tr: Transaction): void {
    const ranges: TextRange[] = [];
    tr.changes.iterChangedRanges((_start, _end, from, to) => void (from < to && ranges.push({ from, to })));
    for (const range of ranges.slice(0, MAX_RANGES)) {
      if (tr.annotation(intent) !== "move" && !tr.isUserEvent("move")) this.#addRows(tr.state, range);
      const outer = placeAt(tr.state, range.to)?.cell.outer;
      // A key may write an outer pipe too, but new rows and columns are not typed.
      if (!outer || (tr.isUserEvent("input.table") && (range.from < outer.from || range.to > outer.to))) continue;
      const joined = [range, ...this.#typed.filter(({ from, to }) => from <= range.to && range.from <= to)];
      const whole = { from: Math.min(...joined.map(({ from }) => from)), to: Math.max(...joined.map(({ to }) => to)) };
      this.#typed = [
        ...this.#typed.filter((typed) => !joined.includes(typed)),
        { ...whole, age: 0, isUnconfirmed: this.watchUnconfirmed() },
      ].slice(-MAX_RANGES);
    }
  }

  #addRows({ doc }: EditorState, { from, to }: TextRange): void {
    const [first, last] = [doc.lineAt(from).number, doc.lineAt(to).number];
    for (let number = first; number <= Math.min(last, first + MAX_RANGES) && first < last; number++) {
      const line = doc.line(number);
      const pipe = line.text.indexOf("|");
      if (from <= line.from && line.to <= to && pipe >= 0) this.rows = [...this.rows.slice(1 - MAX_RANGES), line.from + pipe + 1];
    }
  }
}
