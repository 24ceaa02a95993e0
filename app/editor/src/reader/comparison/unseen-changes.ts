/** Tells the page which changes of a comparison have been on the screen whole. Jumping past a change does not count. */
import type { Emit } from "../../base/contract/contract.ts";
import { type Band, readingBand } from "../../base/viewport/screen.ts";
import { revealSpan } from "../../base/viewport/scroll.ts";
import { type Change, findChanges } from "./changes.ts";
import { shownPart, stillUnread } from "./unread.ts";

/** Text that is gone again after this long has only flown by. */
const LOOK_MS = 120;

let current: SeenChanges | undefined;

class SeenChanges {
  readonly #changes: Change[];
  readonly #emit: Emit;
  readonly #unread = new Map<Element, Band[]>();
  /** The unread blocks in the window, each with its part at the last look. */
  readonly #inWindow = new Map<Element, Band | undefined>();
  readonly #timer = setInterval(() => this.#look(), LOOK_MS);
  readonly #observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      if (isIntersecting && this.#unread.has(target)) this.#inWindow.set(target, undefined);
      else this.#inWindow.delete(target);
    }
  });

  constructor(root: HTMLElement, emit: Emit) {
    this.#changes = findChanges(root);
    this.#emit = emit;
    for (const block of this.#changes.flatMap(({ elements }) => elements)) {
      this.#unread.set(block, [{ top: 0, bottom: 1 }]);
      this.#observer.observe(block);
    }
    emit({ type: "changes", changes: this.#changes.map(({ number, heading, key, blocks }) => ({ number, heading, key, blocks })) });
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#observer.disconnect();
  }

  /** What the user has asked to see counts at once, so that a quick second key press goes on. */
  readOn(number: number): void {
    const blocks = this.#changes.find((change) => change.number === number)?.elements.filter((block) => this.#unread.has(block)) ?? [];
    for (const block of blocks) for (let fold = foldOf(block); fold; fold = foldOf(block)) fold.open = true;
    // A block that the page never draws, such as the source behind a drawing, cannot be waited for.
    for (const block of blocks) if (!block.checkVisibility()) this.#unread.delete(block);
    const drawn = blocks.filter((block) => this.#unread.has(block));
    const [first, last] = [drawn[0], drawn.at(-1)];
    if (first && last) {
      const { top, height } = first.getBoundingClientRect();
      revealSpan({ top: top + height * (this.#unread.get(first)?.[0]?.top ?? 0), bottom: last.getBoundingClientRect().bottom });
    }
    for (const block of drawn) this.#inWindow.set(block, { top: 0, bottom: 1 });
    this.#look();
    this.#report();
  }

  #look(): void {
    if (this.#inWindow.size === 0 || document.hidden) return;
    const [band, count] = [readingBand(), this.#unread.size];
    for (const [block, before] of this.#inWindow) {
      const now = foldOf(block) ? undefined : shownPart(block.getBoundingClientRect(), band);
      this.#inWindow.set(block, now);
      if (before && now) this.#unread.set(block, stillUnread(this.#unread.get(block) ?? [], before, now));
      if (this.#unread.get(block)?.length === 0) for (const all of [this.#unread, this.#inWindow]) all.delete(block);
    }
    if (this.#unread.size < count) this.#report();
  }

  #report(): void {
    const seen = this.#changes.filter(({ elements }) => !elements.some((block) => this.#unread.has(block)));
    this.#emit({ type: "seen", keys: seen.map(({ key }) => key) });
  }
}

/** Returns a closed fold around or inside a block. */
function foldOf(block: Element): HTMLDetailsElement | null {
  return block.closest("details:not([open])") ?? block.querySelector("details:not([open])");
}

/** Reports the changes, and then those that have been seen. Returns the function that stops it. */
export function trackUnseenChanges(root: HTMLElement, emit: Emit): () => void {
  const own = new SeenChanges(root, emit);
  current = own;
  return () => {
    own.stop();
    if (current === own) current = undefined;
  };
}

/** Scrolls to the first part of a change that has not been on the screen. */
export function readOn(number: number): void {
  current?.readOn(number);
}
