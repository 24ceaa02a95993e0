/** Tells and restores the reading position, in the same way for the reader and the editor. */
import type { Position } from "../../contract/contract.ts";
import { hold, isHolding, unsettleHold } from "./pin.ts";
import { keepOnResize } from "./resize.ts";
import { storeReviewPosition } from "./resume.ts";
import { leaveText, storePosition } from "./return.ts";
import { isOnScreen, readingBand, sheetTop } from "../screen.ts";

/** A passage is comfortably in view if its first line is this far from the edges, in px. */
const COMFORT = { above: 16, below: 96 };
/** The space between the bars and a chosen heading, in px. */
const ABOVE_HEADING = 20;

/** What a view knows about its text. Offsets are UTF-16 units of the source, and tops are px from the viewport's top. */
export interface ShownText {
  root: HTMLElement;
  topAt(offset: number): number | null;
  /** Returns null for a thread without a passage here. */
  topOfThread(id: string): number | null;
  /** Where the active thread's passage and the selection start, if there are any. */
  landmarks(): number[];
  /** The first text at or below a height. */
  offsetBelow(y: number): number | null;
  /** Opens what hides an offset, so that it can stand at `y`. */
  uncover?(offset: number, y: number): void;
  uncoverThread?(id: string): void;
}

/** That of the text on the page. */
let newest: PlaceKeeper | null = null;

/** Call before a drawing changes its height, but not during an update of the editor. The caret or open passage below then stays. */
export function holdBelow(drawing: Element): void {
  const { top, bottom } = drawing.getBoundingClientRect();
  if (isHolding()) unsettleHold();
  else if (bottom > 0 && top < innerHeight) newest?.holdLandmark(drawing);
}

export class PlaceKeeper {
  readonly #text: ShownText;
  readonly #unwatchWidth: () => void;
  #letGo: (() => void) | null = null;
  #placed: Position | null = null;
  #awaited: { id: string; y: number } | null = null;

  constructor(text: ShownText) {
    this.#text = text;
    this.#unwatchWidth = keepOnResize(
      text.root,
      () => this.#notePosition(),
      ({ offset, y }) => this.#hold(() => text.topAt(offset), y, false),
    );
    newest = this;
  }

  /** Returns null at the top of the page, unless `evenAtTop`. */
  position(evenAtTop = false): Position | null {
    if (scrollY < 1 && !evenAtTop) return null;
    const text = this.#text;
    for (const offset of text.landmarks()) {
      const y = text.topAt(offset);
      if (isOnScreen(y)) return { offset, y: Math.round(y) };
    }
    // Lines wrap differently in each view, so choosing anew at every switch would drift.
    const placed = this.#placed;
    if (placed && Math.abs((text.topAt(placed.offset) ?? Infinity) - placed.y) <= 1) return placed;
    return this.#firstVisible();
  }

  scrollTo(offset: number, y: number): void {
    this.#awaited = null;
    this.#text.uncover?.(offset, y);
    this.#hold(() => this.#text.topAt(offset), y, true);
    this.#placed = { offset, y };
  }

  showHeading(offset: number): void {
    this.scrollTo(offset, readingBand().top + ABOVE_HEADING);
  }

  scrollToThread(id: string, y: number): void {
    this.#text.uncoverThread?.(id);
    const measure = (): number | null => this.#text.topOfThread(id);
    const now = measure();
    this.#awaited = now === null ? { id, y } : null;
    if (now === null) return;
    const { top, bottom } = readingBand();
    if (y >= 0) this.#hold(measure, y, true);
    else if (now < top + COMFORT.above || now > bottom - COMFORT.below) this.#hold(measure, (top + bottom) / 2, sheetTop() !== null);
    else this.#hold(measure, now, false);
  }

  /** Shows a thread's passage if it has one that is off the screen. Returns whether that was so. */
  showIfAway(id: string): boolean {
    const top = this.#text.topOfThread(id);
    if (top === null || isOnScreen(top)) return false;
    this.scrollToThread(id, -1);
    return true;
  }

  holdLandmark(below: Element): void {
    const text = this.#text;
    if (!text.root.contains(below)) return;
    for (const offset of text.landmarks()) {
      const y = text.topAt(offset);
      if (!isOnScreen(y) || y < below.getBoundingClientRect().bottom) continue;
      this.#hold(() => text.topAt(offset), y, false);
      return;
    }
  }

  /** Call when passages have arrived. */
  onThreads(): void {
    if (this.#awaited) this.scrollToThread(this.#awaited.id, this.#awaited.y);
  }

  /** Stops holding the passage in place. */
  release(): void {
    this.#letGo?.();
    this.#letGo = this.#placed = null;
  }

  destroy(): void {
    this.release();
    this.#unwatchWidth();
    if (newest === this) leaveText();
  }

  /** No event tells that the router is about to leave the page, so the position is stored whenever the text comes to rest. */
  #notePosition(): Position | null {
    const position = scrollY < 1 ? null : this.#firstVisible();
    if (!this.#text.root.isConnected) return position;
    storePosition(position);
    storeReviewPosition(this.#text.root, position);
    return position;
  }

  #firstVisible(): Position | null {
    const offset = this.#text.offsetBelow(readingBand().top);
    const y = offset === null ? null : this.#text.topAt(offset);
    return offset === null || y === null ? null : { offset, y: Math.round(y) };
  }

  #hold(measure: () => number | null, y: number, mayGrow: boolean): void {
    this.release();
    this.#letGo = hold({ root: this.#text.root, measure, y, mayGrow });
  }
}
