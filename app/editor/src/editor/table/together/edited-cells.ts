/** Remembers what the user has typed and deleted in tables, which a colleague's change of rows or columns may not have known of. */
import type { ChangeDesc, EditorState, Transaction } from "@codemirror/state";

import { type Cell, columnAt, type Row, type TextRange } from "../../../markdown/table/cells.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../../../markdown/table/grid.ts";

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

export interface EditedCell extends Aging {
  /** A position in the cell. */
  at: number;
  /** The texts that the cell has had. */
  versions: string[];
  /** The words and parts of words that the user has deleted from it. */
  deleted: string[];
  isRecent: boolean;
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
  cells: EditedCell[] = [];
  #typed: (Aging & TextRange)[] = [];

  constructor(private readonly watchUnconfirmed: () => () => boolean) {}

  /** Forgets the edits that colleagues have had time to see, because a later change to those letters is meant. */
  age(): void {
    for (const edit of [...this.cells, ...this.#typed]) if (!edit.isUnconfirmed()) edit.age += 1;
    for (const cell of this.cells) cell.isRecent = cell.age <= MAX_AGE;
    // A colleague may be offline for long, and what their move brings back would go unnoticed.
    this.cells = this.cells.filter(({ isRecent, deleted }) => isRecent || deleted.length > 0);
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
    const ranges: (TextRange & { was: TextRange })[] = [];
    changes.iterChangedRanges((start, end, from, to) => ranges.push({ from, to, was: { from: start, to: end } }));
    for (const { was, ...range } of ranges.slice(0, MAX_CELLS)) {
      const outer = placeAt(state, range.to)?.cell.outer;
      if (!outer || outer.to - outer.from > MAX_LENGTH) continue;
      // A key may write an outer pipe too, but new rows and columns are not typed.
      if (tr.isUserEvent("input.table") && (range.from < outer.from || range.to > outer.to)) continue;
      const back = changes.invertedDesc;
      const erased = was.from < was.to ? placeAt(startState, was.to)?.cell.outer : null;
      const before = erased ?? { from: back.mapPos(outer.from, -1), to: back.mapPos(outer.to, 1) };
      const texts = [startState.sliceDoc(before.from, before.to), state.sliceDoc(outer.from, outer.to)];
      const known = this.cells.find(({ at }) => outer.from <= at && at <= outer.to);
      const versions = [...new Set([...(known?.versions ?? []), ...texts.map((text) => text.trim())])];
      // The first text stays, because a colleague knows no other while the user is offline.
      versions.splice(1, versions.length - MAX_VERSIONS);
      const fresh = { age: 0, isUnconfirmed: this.watchUnconfirmed() };
      const gone = startState.sliceDoc(was.from, Math.min(was.to, was.from + MAX_LENGTH));
      // A pipe goes with a row or a column, whose words were not in this cell.
      const words = /(?<!\\)\|/.test(gone) ? [] : (gone.match(/\S+|^\s+$/g) ?? []);
      const deleted = [...new Set([...(known?.deleted ?? []), ...words])].slice(-MAX_VERSIONS);
      const edited = { ...fresh, at: Math.min(range.to, outer.to), versions, deleted, isRecent: true };
      this.cells = [...this.cells.filter((cell) => cell !== known), edited].slice(-MAX_CELLS);
      this.#addTyped({ ...fresh, ...range });
    }
  }

  #addTyped(range: Aging & TextRange): void {
    const joined = [range, ...this.#typed.filter(({ from, to }) => from <= range.to && range.from <= to)];
    const whole = { ...range, from: Math.min(...joined.map(({ from }) => from)), to: Math.max(...joined.map(({ to }) => to)) };
    this.#typed = [...this.#typed.filter((typed) => !joined.includes(typed)), whole].slice(-MAX_VERSIONS);
  }
}
