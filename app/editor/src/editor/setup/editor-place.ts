/** The editor's reading position: restored once the text is there, reported while scrolling and kept for a return. */
import type { EditorView } from "@codemirror/view";

import type { Emit, Position } from "../../base/contract/contract.ts";
import { parseFragment } from "../../embeds/passage/link.ts";
import { followOutline } from "../../base/viewport/outline.ts";
import { PlaceKeeper } from "../../base/viewport/place/place-keeper.ts";
import { awaitedPosition, storePosition, takePosition } from "../../base/viewport/place/return.ts";
import { toBase } from "../../sync/positions/base-text.ts";
import { MARGINS } from "../basics/text-editing.ts";
import { EditedText } from "./shown-text.ts";

/** Often enough for the outline to keep up. */
const THROTTLE_MS = 150;

export class EditorPlace {
  readonly #view: EditorView;
  readonly #text: EditedText;
  readonly #keeper: PlaceKeeper;
  readonly #emit: Emit;
  readonly #abort = new AbortController();
  readonly #unfollow = followOutline();
  /** The scroll that waits for the text. */
  #waiting: Position | { thread: string; y: number } | null = null;
  #isReady = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #reported = -1;

  constructor(root: HTMLElement, view: EditorView, emit: Emit) {
    this.#view = view;
    this.#text = new EditedText(root, view);
    this.#keeper = new PlaceKeeper(this.#text);
    this.#emit = emit;
    const { signal } = this.#abort;
    addEventListener("scroll", this.#scheduleReport, { passive: true, signal });
    addEventListener("pagehide", () => storePosition(this.position()), { signal });
  }

  /** Call when the text has first arrived. */
  onReady(): void {
    this.#isReady = true;
    const returned = takePosition(this.#text.root);
    const waiting = this.#waiting ?? returned;
    this.#waiting = null;
    if (!waiting) void Promise.all([this.#showLinkedPassage(), this.#showLinkedHeading()]).catch(() => undefined);
    else if ("thread" in waiting) this.scrollToThread(waiting.thread, waiting.y);
    else this.scrollTo(waiting.offset, waiting.y);
    this.#scheduleReport();
  }

  /** Call when passages have arrived. */
  onThreads(): void {
    this.#keeper.onThreads();
  }

  /** Call when the text has changed under the held offset. `viewport/editor/edit-anchor.ts` keeps the place from then on. */
  onEdit(): void {
    this.#keeper.release();
  }

  position(evenAtTop?: boolean): Position | null {
    if (this.#isReady) return this.#keeper.position(evenAtTop);
    return this.#waiting && "offset" in this.#waiting ? this.#waiting : awaitedPosition();
  }

  scrollTo(offset: number, y: number): void {
    if (this.#isReady) this.#keeper.scrollTo(offset, y);
    else this.#waiting = { offset, y };
  }

  async showHeading(offset: number, anchor: string): Promise<void> {
    if (!this.#isReady) return this.scrollTo(offset, MARGINS.top);
    const links = anchor === "" ? null : await import("../preview/follow-link.ts").catch(() => null);
    if (this.#abort.signal.aborted) return;
    const at = links?.findFragment(this.#view, `#${anchor}`);
    this.#keeper.showHeading(at === undefined ? offset : toBase(this.#view.state, at, 1));
  }

  scrollToThread(thread: string, y: number): void {
    if (this.#isReady) this.#keeper.scrollToThread(thread, y);
    else this.#waiting = { thread, y };
  }

  showIfAway(thread: string): boolean {
    return this.#isReady && this.#keeper.showIfAway(thread);
  }

  /** Puts the caret at a position of the editor's own text, and its line at `y`. */
  putCaret(at: number, y: number): void {
    this.#view.dispatch({ selection: { anchor: at } });
    this.#view.focus();
    this.scrollTo(toBase(this.#view.state, at, 1), y);
  }

  destroy(): void {
    this.#abort.abort();
    this.#unfollow();
    this.#keeper.destroy();
    clearTimeout(this.#timer);
  }

  async #showLinkedPassage(): Promise<void> {
    const passage = parseFragment(location.hash);
    const found = passage && (await import("../../embeds/passage/find.ts")).findPassage(this.#view.state.doc.toString(), passage);
    if (!found || this.#abort.signal.aborted) return;
    this.#view.dispatch({ selection: { anchor: found.from, head: found.to } });
    this.#view.focus();
    this.scrollTo(toBase(this.#view.state, found.from, 1), innerHeight / 2);
  }

  /** A section's link is copied in the rendered text, but may open in the editor. */
  async #showLinkedHeading(): Promise<void> {
    if (!/^#(?!thread-)[^=:]+$/.test(location.hash)) return;
    const { goToFragment } = await import("../preview/follow-link.ts");
    if (!this.#abort.signal.aborted) goToFragment(this.#view, location.hash);
  }

  readonly #scheduleReport = (): void => {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      const offset = this.#isReady ? this.#text.offsetBeingRead() : -1;
      if (offset !== this.#reported) this.#emit({ type: "scrolled", offset });
      this.#reported = offset;
    }, THROTTLE_MS);
  };
}
