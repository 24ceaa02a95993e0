/** Remembers what the user has typed in tables, which a colleague's change of rows or columns may not have known of. */
import type { ChangeDesc, EditorState, Transaction } from "@codemirror/state";

import { type Cell, columnAt, type Row, type TextRange } from "../cells.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../grid.ts";

/** Together these keep the memory to a few MB at worst. The length is in UTF-16 units. */
const MAX_CELLS = 50;
const MAX_VERSIONS = 200;
const MAX_LENGTH = 2_000;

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
  /** A position in each cell, and the texts that the cell has had. */
  cells: (Aging & { at: number; versions: string[] })[] = [];
  #typed: (Aging & TextRange)[] = [];

  constructor(private readonly watchUnconfirmed: () => () => boolean) {}

  /** Forgets the edits that colleagues have had time to see, because a later change to those letters is meant. */
  age(): void {
    for (const edit of [...this.cells, ...this.#typed]) if (!edit.isUnconfirmed()) edit.age += 1;
    this.cells = this.cells.filter(({ age }) => age <= MAX_AGE);
    this.#typed = this.#typed.filter(({ age }) => age <= MAX_AGE);
  }

  /** Whether the user has typed all of a range. */
  owns({ from, to }: TextRange): boolean {
    return this.#typed.some((typed) => typed.from <= from && to <= typed.to);
  }

  map(changes: ChangeDesc): void {
    for (const cell of this.cells) cell.at = changes.mapPos(cell.at, -1);
    const mapped = this.#typed.map((typed) => ({ ...typed, from: changes.mapPos(typed.from, 1), to: changes.mapPos(typed.to, -1) }));
    this.#typed = mapped.filter(({ from, to }) => from < to);
  }

  /** Notes an edit of the user's own, after `map`. */
  add(tr: Transaction): void {
    const { changes, state, startState } = tr;
    const ranges: TextRange[] = [];
    changes.iterChangedRanges((_from, _to, from, to) => ranges.push({ from, to }));
    for (const range of ranges.slice(0, MAX_CELLS)) {
      const outer = placeAt(state, range.to)?.cell.outer;
      if (!outer || outer.to - outer.from > MAX_LENGTH) continue;
      // A key may write an outer pipe too, but new rows and columns are not typed.
      if (tr.isUserEvent("input.table") && (range.from < outer.from || range.to > outer.to)) continue;
      const back = changes.invertedDesc;
      const texts = [startState.sliceDoc(back.mapPos(outer.from, -1), back.mapPos(outer.to, 1)), state.sliceDoc(outer.from, outer.to)];
      const known = this.cells.find(({ at }) => outer.from <= at && at <= outer.to);
      const versions = [...new Set([...(known?.versions ?? []), ...texts.map((text) => text.trim())])];
      // The first text stays, because a colleague knows no other while the user is offline.
      versions.splice(1, versions.length - MAX_VERSIONS);
      const fresh = { age: 0, isUnconfirmed: this.watchUnconfirmed() };
      this.cells = [...this.cells.filter((cell) => cell !== known), { ...fresh, at: Math.min(range.to, outer.to), versions }].slice(
        -MAX_CELLS,
      );
      this.#addTyped({ ...fresh, ...range });
    }
  }

  #addTyped(range: Aging & TextRange): void {
    const joined = [range, ...this.#typed.filter(({ from, to }) => from <= range.to && range.from <= to)];
    const whole = { ...range, from: Math.min(...joined.map(({ from }) => from)), to: Math.max(...joined.map(({ to }) => to)) };
    this.#typed = [...this.#typed.filter((typed) => !joined.includes(typed)), whole].slice(-MAX_VERSIONS);
  }
}
