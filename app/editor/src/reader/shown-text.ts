/** Converts between source offsets and heights in the window, for the rendered text. */
import type { ShownText } from "../base/viewport/place/place-keeper.ts";
import { expandAncestors, expandRange } from "../base/dom/dom.ts";
import { revealSideways } from "../base/viewport/scroll.ts";
import { firstIndex } from "./text/bisect.ts";
import { foldOver, startOf, topOfRange } from "./text/geometry.ts";
import { PART, revealPart } from "./text/parts.ts";
import type { ThreadHighlights } from "./threads/marks.ts";
import { isExact, runOf } from "./text/runs.ts";
import { REMOVED, type TextSource } from "./text/text-source.ts";

export class RenderedText implements ShownText {
  constructor(
    readonly root: HTMLElement,
    private readonly source: TextSource,
    private readonly marks: ThreadHighlights,
    /** Returns the selection, or the passage of the open form. */
    private readonly chosen: () => Range | null,
  ) {}

  topAt(offset: number): number | null {
    const character = this.source.shown.characterAt(offset);
    if (!character) return null;
    const start = startOf(character);
    // The source of an architecture stays folded under its diagram.
    const diagram = start.closest("details.drawn-from:not([open])")?.previousElementSibling;
    return diagram && !foldOver(diagram) ? diagram.getBoundingClientRect().top : topOfRange(character);
  }

  topOfThread(id: string): number | null {
    const range = this.marks.rangeOf(id);
    return range ? topOfRange(range) : null;
  }

  landmarks(): number[] {
    const range = this.chosen();
    const selected = range && this.source.shown.sourceOf(range);
    return [this.marks.active?.thread.from, selected?.from].filter((offset) => offset !== undefined);
  }

  offsetBelow(y: number): number | null {
    for (const run of runsBelow(this.root, y)) {
      const { from, to } = runOf(run);
      const length = isExact(run) ? to - from : 1;
      const at = firstIndex(length, (index) => (this.topAt(from + index) ?? y) >= y);
      if (at < length) return from + at;
    }
    return null;
  }

  uncover(offset: number, y: number): void {
    const character = this.source.shown.characterAt(offset);
    if (!character) return;
    const start = startOf(character);
    expandAncestors(start.closest("details.drawn-from")?.parentElement ?? start);
    // With too much folded away above it, the passage could not come down to `y`.
    const folds = [...this.root.querySelectorAll<HTMLDetailsElement>("details.same:not([open])")];
    for (const fold of folds.filter((each) => character.comparePoint(each, 0) < 0).reverse()) {
      if (topOfRange(character) + scrollY >= y - 1) break;
      fold.open = true;
    }
  }

  /** Opens a comparison's fold around an offset, and those that follow until they fill the window. */
  reopenFrom(offset: number): void {
    const character = this.source.shown.characterAt(offset);
    if (!character) return;
    for (let fold = startOf(character).closest("details.same"); fold?.matches("details.same:not([open])"); fold = fold.nextElementSibling) {
      fold.setAttribute("open", "");
      if (fold.getBoundingClientRect().bottom - topOfRange(character) > innerHeight) return;
    }
  }

  uncoverThread(id: string): void {
    const range = this.marks.rangeOf(id);
    if (!range) return;
    expandRange(range);
    // A wide table scrolls sideways by itself.
    const [cell, table] = [startOf(range).closest("td, th"), startOf(range).closest(".table")];
    if (cell && table) revealSideways(cell, table);
    const part = startOf(range).closest(PART);
    if (part) revealPart(part);
  }
}

/** Yields the visible runs of the new text that reach below a height. It looks only into blocks that do, which spares a long text their layout. */
function* runsBelow(parent: Element, y: number): Generator<HTMLElement> {
  for (const child of parent.children) {
    const { bottom, height } = child.getBoundingClientRect();
    if (height === 0 || bottom <= y || child.matches(`${REMOVED}, details:not([open]), .before-after, svg`)) continue;
    if (child.matches("[data-s]")) yield child as HTMLElement;
    else yield* runsBelow(child, y);
  }
}
