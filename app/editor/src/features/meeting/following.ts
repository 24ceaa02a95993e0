/** Keeps the page at the presenter's text, thread and position until the user goes somewhere else. */
import type { MeetingPage, SendCommand } from "../../base/contract/meeting-contract.ts";
import { readingBand } from "../../base/viewport/screen.ts";
import type { View } from "./attendee.ts";
import { heightOf } from "./view.ts";

/** The page's own shortcuts that move through the text. */
const STEP_KEYS = ["j", "k", "n", "p", "[", "]"];
const SCROLL_KEYS: ReadonlySet<string> = new Set(["PageUp", "PageDown", "Home", "End", "ArrowUp", "ArrowDown", " ", ...STEP_KEYS]);
/** These scroll by themselves, and leave the text where it is. */
const OWN_SCROLL = ".rail.list, [popover], dialog";

export class Following {
  readonly #send: SendCommand;
  readonly #onStray: () => void;
  readonly #abort = new AbortController();
  /** The texts that were asked for and may still arrive. */
  #awaited: string[] = [];
  #thread: string | null | undefined;
  #place = "";

  constructor(send: SendCommand, onStray: () => void) {
    this.#send = send;
    this.#onStray = onStray;
    const options = { capture: true, passive: true, signal: this.#abort.signal };
    for (const type of ["wheel", "touchmove", "keydown", "pointerdown", "input"]) addEventListener(type, this.#onInput, options);
  }

  /** Asks the page for whatever differs from the last view. */
  show(view: View, page: MeetingPage): void {
    if (page.text !== view.text) {
      this.#place = "";
      if (this.#awaited.at(-1) === view.text) return;
      this.#awaited.push(view.text);
      this.#send({ open: { text: view.text } });
      return;
    }
    if (this.#awaited.at(-1) === view.text) this.#awaited = [];
    if (this.#thread !== view.thread) {
      this.#thread = view.thread;
      this.#send({ show: { thread: view.thread, scroll: false } });
    }
    const y = heightOf(view, readingBand());
    if (view.offset === null || this.#place === `${view.offset} ${y}`) return;
    this.#place = `${view.offset} ${y}`;
    this.#send({ scroll: { offset: view.offset, y } });
  }

  /** Notices a text or a thread that the user has chosen. */
  onPage(before: MeetingPage, page: MeetingPage): void {
    const choseText = page.text !== before.text && !this.#awaited.includes(page.text);
    const choseThread = page.active !== before.active && this.#thread !== undefined && page.active !== this.#thread;
    if (choseText || choseThread) this.#onStray();
  }

  stop(): void {
    this.#abort.abort();
  }

  readonly #onInput = (event: Event): void => {
    if (leavesPlace(event)) this.#onStray();
  };
}

function leavesPlace(event: Event): boolean {
  const within = (selector: string): boolean => event.target instanceof Element && event.target.closest(selector) !== null;
  // The presenter must not take a half-written comment off the screen.
  if (event.type === "input") return true;
  if (event instanceof KeyboardEvent)
    return SCROLL_KEYS.has(event.key) && !within(`${OWN_SCROLL}, input, textarea, select`) && !(event.key === " " && within("button"));
  if (event instanceof PointerEvent) return event.clientX >= document.documentElement.clientWidth || within(".cm-content");
  return !within(OWN_SCROLL);
}
