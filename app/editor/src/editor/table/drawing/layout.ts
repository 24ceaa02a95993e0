/** Draws the tables near the window as grids, each in a box that scrolls sideways by itself. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, type Extension, Facet, Prec, type Range, RangeSet, type Transaction } from "@codemirror/state";
import { BlockWrapper, Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { hasFocus } from "../../basics/focus.ts";
import { suggestedEdits } from "../../preview/blocks/marked.ts";
import { isRtl } from "../../preview/scan/scan-direction.ts";
import { caretCell } from "../caret.ts";
import type { TextRange } from "../../../markdown/table/cells.ts";
import { type Drawing, drawRow } from "./draw-row.ts";
import { Grid, treeUpTo } from "../../../markdown/table/grid.ts";
import { columnWidths } from "./widths.ts";

const CONTAINER = /^(Document|BulletList|OrderedList|ListItem|Blockquote|FootnoteDefinition)$/;

/** Draws suggestions over the part of a table that is near the window. The drawing loads later than the grid. */
export const gridOverlay = Facet.define<(state: EditorState, grid: Grid, window: TextRange, widths: string[]) => Range<Decoration>[]>();

/** What stays the same while people type in a table. */
interface Shape {
  /** Where the delimiter row ends, which typing in cells never touches. */
  at: number;
  /** Keeps a table's element, and so its scroll position, apart from those of other tables. */
  id: number;
  columns: number;
  widths: string[];
}

class GridLayout {
  cells: DecorationSet = RangeSet.empty;
  inner: DecorationSet = RangeSet.empty;
  atoms: DecorationSet = RangeSet.empty;
  boxes: RangeSet<BlockWrapper> = RangeSet.empty;
  #shapes: Shape[] = [];
  #lastId = 0;
  #suggested: number[] = [];
  #hasOverlay = false;

  constructor(view: EditorView) {
    this.#build(view);
  }

  update(update: ViewUpdate): void {
    for (const tr of update.transactions) if (tr.docChanged) this.#follow(tr);
    const { state, startState } = update;
    const isRedrawn = update.docChanged || update.viewportChanged || syntaxTree(state) !== syntaxTree(startState);
    if (isRedrawn || (this.boxes.size > 0 && this.#isOutdated(update))) this.#build(update.view);
  }

  #isOutdated({ state, startState, selectionSet, transactions, view }: ViewUpdate): boolean {
    if (selectionSet || hasFocus(state) !== hasFocus(startState)) return true;
    return (
      transactions.some((tr) => tr.effects.length > 0) &&
      (this.#hasOverlay || this.#suggested.length + suggestedNearWindow(view).length > 0)
    );
  }

  /** Widths are estimated again only when the columns change or cells are pasted. */
  #follow(tr: Transaction): void {
    const { head } = tr.startState.selection.main;
    const pasted = tr.isUserEvent("input.paste.table")
      ? this.#shapes.findLast(({ at }) => tr.startState.doc.lineAt(at).number - 1 <= tr.startState.doc.lineAt(head).number)
      : null;
    for (const shape of this.#shapes) {
      const rule = tr.startState.doc.lineAt(shape.at);
      if (shape === pasted || tr.changes.touchesRange(rule.from, rule.to - 1)) shape.columns = 0;
      shape.at = tr.changes.mapPos(shape.at, -1);
    }
  }

  #shapeOf(grid: Grid): Shape {
    const rule = grid.doc.lineAt(grid.line(0).to + 1);
    let shape = this.#shapes.find(({ at }) => rule.from <= at && at <= rule.to);
    if (!shape) {
      shape = { at: 0, id: ++this.#lastId, columns: 0, widths: [] };
      this.#shapes.push(shape);
    }
    if (shape.columns !== grid.width) Object.assign(shape, { at: rule.to, columns: grid.width, widths: columnWidths(grid) });
    return shape;
  }

  #build(view: EditorView): void {
    const { state } = view;
    const { head } = state.selection.main;
    const drawing: Drawing = { cells: [], inner: [], atoms: [] };
    const boxes: Range<BlockWrapper>[] = [];
    const grids = gridsNearWindow(view, this.boxes.size > 0);
    this.#suggested = grids.length > 0 ? suggestedNearWindow(view) : [];
    this.#hasOverlay = false;
    for (const grid of grids) {
      const { id, widths } = this.#shapeOf(grid);
      const caret = hasFocus(state) && !state.readOnly && grid.from <= head && head <= grid.to ? caretCell(state, grid) : null;
      const [first, last] = [
        state.doc.lineAt(Math.max(grid.from, view.viewport.from)),
        state.doc.lineAt(Math.min(grid.to, view.viewport.to)),
      ];
      for (let line = first.number; line <= last.number; line++) {
        drawRow(
          { state, grid, widths: widths.join(" "), caret, suggested: this.#suggested },
          grid.rowAt(state.doc.line(line).from),
          drawing,
        );
      }
      const overlay = state.facet(gridOverlay).flatMap((draw) => draw(state, grid, { from: first.from, to: last.to }, widths));
      drawing.inner.push(...overlay);
      this.#hasOverlay ||= overlay.length > 0;
      const attributes = { class: "cm-grid", role: "table", "data-table": String(id), dir: isRtl(grid.line(0).text) ? "rtl" : "ltr" };
      boxes.push(BlockWrapper.create({ tagName: "div", attributes }).range(first.from, last.to));
    }
    this.cells = Decoration.set(drawing.cells, true);
    this.inner = Decoration.set(drawing.inner, true);
    this.atoms = Decoration.set(drawing.atoms, true);
    this.boxes = BlockWrapper.set(boxes);
  }
}

function suggestedNearWindow({ state, viewport }: EditorView): number[] {
  const ends = suggestedEdits(state).flatMap(({ from, to }) => [from, to]);
  return ends.filter((at) => viewport.from <= at && at <= viewport.to).sort((a, b) => a - b);
}

function gridsNearWindow({ state, viewport }: EditorView, hadGrids: boolean): Grid[] {
  const grids: Grid[] = [];
  (hadGrids ? treeUpTo(state, viewport.to) : syntaxTree(state)).iterate({
    from: viewport.from,
    to: viewport.to,
    enter({ name, from, to }) {
      if (name === "Table") grids.push(new Grid(state.doc, from, to));
      return CONTAINER.test(name);
    },
  });
  return grids;
}

export const gridLayout: Extension = ViewPlugin.fromClass(GridLayout, {
  provide: (plugin) => [
    // A mark with a higher precedence, such as that of code, would be cut in two at a hidden backslash.
    Prec.high(EditorView.decorations.of((view) => view.plugin(plugin)?.inner ?? RangeSet.empty)),
    EditorView.outerDecorations.of((view) => view.plugin(plugin)?.cells ?? RangeSet.empty),
    EditorView.atomicRanges.of((view) => view.plugin(plugin)?.atoms ?? RangeSet.empty),
    EditorView.blockWrappers.of((view) => view.plugin(plugin)?.boxes ?? RangeSet.empty),
  ],
});
