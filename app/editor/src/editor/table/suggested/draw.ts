/** Draws suggested rows and columns in the grid: new cells are green, and cells that would go are red and struck through. */
import type { EditorState, Extension, Range } from "@codemirror/state";
import { Decoration } from "@codemirror/view";

import { wordDifference } from "../../../sync/positions/difference.ts";
import { activeThread } from "../../threads/anchors.ts";
import type { Cell, TextRange } from "../../../markdown/table/cells.ts";
import { LAST_SIDE } from "../drawing/draw-row.ts";
import type { Grid } from "../../../markdown/table/grid.ts";
import { gridOverlay } from "../drawing/layout.ts";
import { columnWidth } from "../drawing/widths.ts";
import type { RowMatch } from "./compare.ts";
import { type Ghost, ghostStyle, GhostWidget } from "./ghosts.ts";
import { keptMarks } from "./kept.ts";
import { type Edit, type TableSuggestion, tableSuggestions } from "./suggestions.ts";

const ALIGNED = { "": "(aligned left)", left: "(aligned left)", centre: "(centred)", right: "(aligned right)" };

/** A column on the page: one of the text's own, or one that only a suggestion's other table has. */
type Track = { column: number; of: TableSuggestion | null };

function tracksOf(grid: Grid, suggestions: TableSuggestion[]): Track[] {
  const places = grid.aligns.map((_, column) => ({ column, of: null as TableSuggestion | null, place: column }));
  for (const of of suggestions) {
    let place = -0.5;
    for (const [shown, other] of of.columns) {
      if (shown === null) places.push({ column: other!, of, place });
      else place = shown + 0.5;
    }
  }
  return places.sort((a, b) => a.place - b.place);
}

function alignStyle({ otherAligns }: TableSuggestion, column: number | null): string {
  return `text-align: ${{ "": "start", left: "start", centre: "center", right: "end" }[otherAligns[column ?? -1] ?? ""]}`;
}

class RowPainter {
  readonly ranges: Range<Decoration>[] = [];
  readonly #cells: Cell[];
  readonly #style: string[] = [];
  readonly #ghosts: Ghost[] = [];

  constructor(
    private readonly state: EditorState,
    private readonly grid: Grid,
    private readonly tracks: Track[],
    private readonly row: number,
  ) {
    this.#cells = grid.row(row).cells;
  }

  paint(suggestions: TableSuggestion[], rest: Edit[], widths: string): this {
    const { grid, row, tracks } = this;
    const all = suggestions.flatMap((of) => of.rows.map((match) => ({ of, match })));
    const own = all.filter(({ match }) => match.isShown && match.row === row);
    for (const { of, match } of own) this.#paintCells(of, match);
    tracks.forEach(({ column, of }, at) => {
      const other = own.find((each) => each.of === of)?.match.other;
      if (of) this.#ghosts.push(this.#ghostCell(other ? of : null, other?.[column] ?? "", at, `grid-row: 2; ${alignStyle(of, column)}`));
      else this.#style.push(`--at-${column}: ${at + 1}`);
    });
    for (const [above, place] of row === 0
      ? ([
          [-1, 1],
          [0, 3],
        ] as const)
      : ([[row, 3]] as const)) {
      const children = all
        .filter(({ match }) => !match.isShown && match.row === above)
        .flatMap(({ of, match }) => this.#ghostRow(of, match));
      if (children.length > 0) this.#ghosts.push({ tag: "span", class: "cm-ghost-rows", style: `grid-row: ${place}`, children });
    }
    const { from, to } = grid.line(row);
    const attributes = { style: [`--suggested-columns: ${widths}`, ...this.#style].join("; ") };
    this.ranges.push(Decoration.line({ class: own.length > 0 ? "cm-row-redrawn" : "", attributes }).range(from));
    if (own.length > 0) this.ranges.push(...keptMarks(this.state, rest, { from, to }));
    for (const ghost of this.#ghosts) this.#widget(ghost, to, LAST_SIDE);
    return this;
  }

  #paintCells(of: TableSuggestion, { other }: RowMatch): void {
    for (const [column, index] of of.columns) {
      if (column === null) continue;
      const [cell, text] = [this.#cells[column], other && index !== null ? (other[index] ?? "") : null];
      if (text === null) {
        const colour = of.isTyped ? "var(--inserted)" : "var(--deleted)";
        this.#style.push(`--tint-${column}: linear-gradient(${colour}, ${colour})`);
        if (cell) this.#mark(of, cell);
      } else if (cell) {
        this.#paintWords(of, cell, text);
        const [shown, suggested] = [ALIGNED[this.grid.aligns[column]!], ALIGNED[of.otherAligns[index!] ?? ""]];
        const note = { tag: "ins", class: "cm-ghost-ins cm-ghost-note", text: of.isTyped ? shown : suggested, thread: of.thread } as const;
        if (this.row === 0 && shown !== suggested) this.#widget(note, cell.to, 2);
      } else if (text !== "") {
        const at = this.tracks.findIndex((track) => !track.of && track.column === column);
        this.#ghosts.push(this.#ghostCell(of, text, at, "grid-row: 2"));
      }
    }
  }

  #paintWords(of: TableSuggestion, cell: Cell, other: string): void {
    const text = this.grid.text(cell);
    if (text === other) return;
    // A part of a cell with formatting could hold half of a pair of markers.
    const isPlain = !/[*_~`[<\\]/.test(text + other);
    const { from, to, insert } = isPlain ? wordDifference(text, other) : { from: 0, to: text.length, insert: other };
    this.#mark(of, { from: cell.from + from, to: cell.from + to });
    if (insert !== "") this.#widget(this.#ghost(of, insert), cell.from + (of.isTyped ? from : to), of.isTyped ? -1 : 1);
  }

  #ghostRow(of: TableSuggestion, { other }: RowMatch): Ghost[] {
    return this.tracks.map((track, at) => {
      const index = track.of ? (track.of === of ? track.column : null) : of.columns.find(([shown]) => shown === track.column)![1];
      return this.#ghostCell(of, other![index ?? -1] ?? "", at, alignStyle(of, index));
    });
  }

  /** Without a suggestion, the cell only fills a gap in a column. */
  #ghostCell(of: TableSuggestion | null, text: string, at: number, style: string): Ghost {
    const ghost = of ? this.#ghost(of, text) : ({ tag: "span", class: "" } as const);
    return {
      ...ghost,
      class: `${ghost.class} cm-ghost-cell${at === 0 ? " cm-ghost-first" : ""}`,
      style: `grid-column: ${at + 1}; ${style}`,
    };
  }

  #ghost(of: TableSuggestion, text: string): Ghost {
    const tag = of.isTyped ? "del" : "ins";
    const isActive = this.state.field(activeThread, false) === of.thread;
    return { tag, class: `cm-ghost-${tag}${isActive ? " cm-ghost-active" : ""}`, text, thread: of.thread };
  }

  #mark({ isTyped, thread }: TableSuggestion, { from, to }: TextRange): void {
    const mark = Decoration.mark({ class: isTyped ? "cm-ghost-ins" : "cm-ghost-del", attributes: { "data-thread": thread } });
    if (from < to) this.ranges.push(mark.range(from, to));
  }

  #widget(ghost: Ghost, at: number, side: number): void {
    this.ranges.push(Decoration.widget({ widget: new GhostWidget(ghost), side }).range(at));
  }
}

const overlay = gridOverlay.of((state, grid, window, ownWidths) => {
  const { suggestions, rest } = tableSuggestions(state, grid, window);
  if (suggestions.length === 0) return [];
  const tracks = tracksOf(grid, suggestions);
  const widths = tracks.map(({ column, of }) => (of ? columnWidth(of.rows.map(({ other }) => other?.[column] ?? "")) : ownWidths[column]));
  const ranges: Range<Decoration>[] = [];
  for (let row = Math.max(0, grid.rowAt(window.from)); row <= Math.max(0, grid.rowAt(window.to)); row++) {
    ranges.push(...new RowPainter(state, grid, tracks, row).paint(suggestions, rest, widths.join(" ")).ranges);
  }
  return ranges;
});

export const suggestedCells: Extension = [overlay, ghostStyle];
