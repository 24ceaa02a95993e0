/** Holds a passage at one height of the window while the layout around it settles, until the user moves on. */
import { holdRoom, releaseRoom } from "./room.ts";

/** After this many frames without a correction the layout counts as settled. */
const CALM_FRAMES = 3;
/** Each scroll lays out new text, which may call for another one. */
const MAX_ROUNDS = 4;

export interface PinTarget {
  /** The text, whose changes of size are watched. */
  root: Element;
  /** Returns the passage's distance from the viewport's top, or null while it is not shown. */
  measure(): number | null;
  y: number;
  /** Whether the page may grow below the text to bring the passage up to `y`. */
  mayGrow: boolean;
}

/** One for the whole page, because two would pull against each other. */
let current: Pin | null = null;

/** Scrolls a target to its height and holds the target there. Returns a function that lets go. */
export function hold(target: PinTarget): () => void {
  releaseHold();
  const pin = new Pin(target);
  current = pin;
  return () => pin.release();
}

export function releaseHold(): void {
  current?.release();
}

/** Call after a scroll that the user did not ask for, which would otherwise end the hold. */
export function restoreHold(): void {
  current?.correct();
}

/** Call before the layout changes. A page that becomes shorter scrolls by itself, which would otherwise end the hold. */
export function unsettleHold(): void {
  current?.unsettle();
}

/** Whether the page still stands where a link or a key has put it. */
export function isHolding(): boolean {
  return current !== null;
}

class Pin {
  readonly #target: PinTarget;
  readonly #abort = new AbortController();
  readonly #resized = new ResizeObserver(() => this.correct());
  #frame = 0;
  #calm = 0;
  /** How the last correction left the page. */
  #left = { scroll: 0, top: 0 };

  constructor(target: PinTarget) {
    this.#target = target;
    const options = { capture: true, passive: true, signal: this.#abort.signal };
    for (const type of ["wheel", "touchmove", "pointerdown", "keydown"]) addEventListener(type, this.#onInput, options);
    addEventListener("scroll", this.#onScroll, options);
    this.#resized.observe(target.root);
    this.#resized.observe(document.body);
    this.#settle();
  }

  release(): void {
    if (this.#abort.signal.aborted) return;
    if (current === this) current = null;
    this.#abort.abort();
    this.#resized.disconnect();
    cancelAnimationFrame(this.#frame);
  }

  unsettle(): void {
    cancelAnimationFrame(this.#frame);
    this.#calm = 0;
    this.#frame = requestAnimationFrame(this.#settle);
  }

  readonly #settle = (): void => {
    this.#calm = this.correct() ? 0 : this.#calm + 1;
    if (this.#calm > CALM_FRAMES) releaseRoom();
    else this.#frame = requestAnimationFrame(this.#settle);
  };

  /** Returns whether the page moved. */
  correct(): boolean {
    const { measure, y, mayGrow } = this.#target;
    const before = scrollY;
    let top = measure();
    for (let round = 0; round < MAX_ROUNDS && top !== null && Math.abs(top - y) >= 1; round++) {
      const [from, by] = [scrollY, top - y];
      if (mayGrow && from + by + innerHeight > document.documentElement.scrollHeight) holdRoom(by);
      scrollBy({ top: by, behavior: "instant" });
      top = measure();
      if (scrollY === from) break;
    }
    this.#left = { scroll: scrollY, top: top ?? y };
    return Math.abs(scrollY - before) >= 1;
  }

  /** Working in the bar or the rail, or pressing a shortcut, does not mean leaving the passage. */
  readonly #onInput = (event: Event): void => {
    const target = event.target instanceof HTMLElement ? event.target : null;
    const isShortcut = event instanceof KeyboardEvent && /^\S$/.test(event.key) && !target?.isContentEditable;
    const isBeside = (event.type === "pointerdown" || event.type === "keydown") && target?.closest(".review-bar, #threads");
    if (!isShortcut && !isBeside) this.release();
  };

  /** Anchoring by the browser leaves the passage in place, so a scroll that moves it is somebody's wish. */
  readonly #onScroll = ({ target }: Event): void => {
    if (target !== document || this.#calm <= CALM_FRAMES || Math.abs(scrollY - this.#left.scroll) <= 1) return;
    if (Math.abs((this.#target.measure() ?? Infinity) - this.#left.top) > 1) this.release();
  };
}
