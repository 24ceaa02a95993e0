/** Keeps another user's caret in view until the current user acts or the other leaves. Following is not broadcast. */
import type { TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { releaseHold } from "../../base/viewport/place/pin.ts";
import { locateUser, type Room } from "./room.ts";

/** The band of the window's height in which the caret can move without scrolling. */
const VISIBLE_BAND = { top: 0.2, bottom: 0.75 } as const;
/** Keys that scroll the page. */
const SCROLL_KEYS: ReadonlySet<string> = new Set(["PageUp", "PageDown", "Home", "End", "ArrowUp", "ArrowDown"]);
const MODIFIERS: ReadonlySet<string> = new Set(["Shift", "Control", "Alt", "Meta", "Tab"]);

/** Why following ended: the user acted, or the other person left. */
export type FollowEnd = "stopped" | "left";

export class Follower {
  readonly account: string;
  readonly #room: Room;
  readonly #notify: (what: "in the text" | "elsewhere" | FollowEnd) => void;
  readonly #abort = new AbortController();
  #inText: boolean | null = null;

  /** `notify` is called when they enter or leave the text, and finally with the reason that following ended. */
  constructor(room: Room, account: string, notify: (what: "in the text" | "elsewhere" | FollowEnd) => void) {
    this.account = account;
    this.#room = room;
    this.#notify = notify;
    room.awareness.on("change", this.#onChange);
    const { signal } = this.#abort;
    const stop = () => this.end("stopped");
    addEventListener("wheel", stop, { passive: true, signal });
    addEventListener("touchmove", stop, { passive: true, signal });
    addEventListener("keydown", (event) => this.#stopsFollowing(event) && stop(), { capture: true, signal });
    addEventListener("pointerdown", (event) => this.#isOnText(event) && stop(), { capture: true, signal });
    // Covers other input, such as an input method or a paste from a menu.
    room.view.contentDOM.addEventListener("beforeinput", stop, { signal });
    this.#update();
  }

  end(why: FollowEnd): void {
    if (this.#abort.signal.aborted) return;
    this.#abort.abort();
    this.#room.awareness.off("change", this.#onChange);
    this.#notify(why);
  }

  #stopsFollowing(event: KeyboardEvent): boolean {
    if (event.key === "Escape") return true;
    const target = event.target instanceof Element ? event.target : null;
    if (this.#room.view.contentDOM.contains(target)) return !MODIFIERS.has(event.key);
    return SCROLL_KEYS.has(event.key) && !target?.closest("input, textarea, select, [role=menu], [popover]");
  }

  /** Whether the press is in the text or on the window's scroll bar. */
  #isOnText(event: PointerEvent): boolean {
    return this.#room.view.contentDOM.contains(event.target as Node) || event.clientX >= document.documentElement.clientWidth;
  }

  readonly #onChange = (_: unknown, origin: unknown): void => {
    // "local" is our own caret, reported during a view update.
    if (origin !== "local") this.#update();
  };

  #update(): void {
    const where = locateUser(this.#room, this.account);
    if (where === "gone") return this.end("left");
    const inText = where !== "here";
    if (inText !== this.#inText) this.#notify(inText ? "in the text" : "elsewhere");
    this.#inText = inText;
    if (where !== "here" && !isInVisibleBand(this.#room.view, where)) jumpTo(this.#room.view, where);
  }
}

function isInVisibleBand(view: EditorView, at: number): boolean {
  const caret = view.coordsAtPos(at);
  return caret !== null && caret.top >= innerHeight * VISIBLE_BAND.top && caret.bottom <= innerHeight * VISIBLE_BAND.bottom;
}

/** Scrolls to a position and puts the caret there. */
export function goTo({ view }: Room, at: number): void {
  jumpTo(view, at, { selection: { anchor: at } });
  view.focus();
}

function jumpTo(view: EditorView, at: number, more: TransactionSpec = {}): void {
  releaseHold();
  view.dispatch({ ...more, effects: EditorView.scrollIntoView(at, { y: "center" }) });
}
