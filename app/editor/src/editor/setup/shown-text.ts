/** Converts between offsets in the shared text and heights in the window, for the editor. */
import type { EditorView } from "@codemirror/view";

import { cellsOf, drawnBlocks, isTable } from "../basics/drawn-ranges.ts";
import type { ShownText } from "../../base/viewport/place/place-keeper.ts";
import { readingBand } from "../../base/viewport/screen.ts";
import { activeThread, firstAnchors, topOf } from "../threads/anchors.ts";
import { baseText, toBase, toView } from "../../sync/positions/base-text.ts";

/** Lines that the rendered text does not show, so that it could not keep them in place. */
const UNRENDERED = /^[\s>]*(```.*|~~~.*|[-=]*)$/;
/** A heading in this share of the window is the one being read, as in the reader. */
const READING_BOTTOM = 1 / 3;

export class EditedText implements ShownText {
  constructor(
    readonly root: HTMLElement,
    private readonly view: EditorView,
  ) {}

  topAt(offset: number): number {
    const { state } = this.view;
    return this.#topOf(toView(state, Math.min(offset, baseText(state).length), 1));
  }

  topOfThread(id: string): number | null {
    const at = firstAnchors(this.view.state).get(id);
    return at === undefined ? null : this.#topOf(at);
  }

  landmarks(): number[] {
    const { state } = this.view;
    const { from, to } = state.selection.main;
    // A caret at the very start has not been placed by anyone.
    const starts = [firstAnchors(state).get(state.field(activeThread)), to > 0 ? from : undefined];
    return starts.flatMap((at) => (at === undefined ? [] : [toBase(state, at, 1)]));
  }

  offsetBelow(y: number): number {
    this.#measure();
    return toBase(this.view.state, this.#firstBelow(y), 1);
  }

  /** Returns the offset that the outline should mark. */
  offsetBeingRead(): number {
    const { state, viewportLineBlocks, documentTop } = this.view;
    const { top } = readingBand();
    const lines = viewportLineBlocks.filter((line) => documentTop + line.bottom > top);
    const near = lines.filter((line) => documentTop + line.top <= innerHeight * READING_BOTTOM);
    const heading = near.find(({ from }) => /^#{1,6} /.test(state.sliceDoc(from, from + 7)));
    return toBase(state, (heading ?? lines[0])?.from ?? state.doc.length, 1);
  }

  #firstBelow(y: number): number {
    const { view } = this;
    const drawn = drawnBlocks(view);
    for (const { from, to, bottom } of view.viewportLineBlocks) {
      if (view.documentTop + bottom <= y) continue;
      const block = drawn.find((each) => each.from === from);
      const cell = block && isTable(block) ? cellsOf(block).find((each) => each.getBoundingClientRect().top >= y) : undefined;
      if (cell) return from + Number(cell.dataset["at"]);
      if (block || UNRENDERED.test(view.state.doc.lineAt(from).text)) continue;
      if (this.#topOf(from) >= y) return from;
      // The bar cuts the paragraph, so one of the next two rows of it is the first whole one.
      for (const rows of [0.5, 1.5]) {
        const at = view.posAtCoords({ x: view.contentDOM.getBoundingClientRect().left, y: y + rows * view.defaultLineHeight }, false);
        if (at <= to && this.#topOf(at) >= y) return at;
      }
    }
    return view.viewport.to;
  }

  #topOf(at: number): number {
    this.#measure();
    return this.view.documentTop + topOf(this.view, at);
  }

  /** Draws the lines that a scroll has just brought into view, which CodeMirror would leave to the next frame. */
  #measure(): void {
    this.view.requestMeasure();
    this.view.lineBlockAtHeight(0);
  }
}
