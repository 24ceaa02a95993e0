/** Publishes the user's identity, caret and idle state, and reports who else is present. */
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";
import type { Extension } from "@codemirror/state";
import type { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";

import type { EditorOptions, Person } from "../../base/contract/contract.ts";
import { toBase } from "../positions/base-text.ts";
import { colourOf, listPeople, type Presence } from "./people.ts";

const IDLE_MS = 120_000;
/** Frequent enough to look smooth, while several keys still share one frame. */
const CARET_THROTTLE_MS = 80;

export class PresenceTracker {
  readonly #awareness: Awareness;
  readonly #onPeople: (people: Person[]) => void;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;
  #lastJson = "";

  /** `onPeople` is called whenever the people list changes. */
  constructor(options: EditorOptions, awareness: Awareness, onPeople: (people: Person[]) => void) {
    this.#awareness = awareness;
    this.#onPeople = onPeople;
    const colour = colourOf(options.account);
    awareness.setLocalState({
      user: {
        account: options.account,
        name: options.name,
        color: colour,
        colorLight: colour.replace(")", " / 0.25)"),
      },
      cursor: null,
      idle: false,
    } satisfies Presence);
    awareness.on("change", this.#reportPeople);
    for (const type of ACTIVITY_EVENTS) addEventListener(type, this.#onActivity, { passive: true });
    document.addEventListener("visibilitychange", this.#onVisibilityChange);
    this.#onActivity();
    this.#reportPeople();
  }

  stop(): void {
    clearTimeout(this.#idleTimer);
    this.#awareness.off("change", this.#reportPeople);
    for (const type of ACTIVITY_EVENTS) removeEventListener(type, this.#onActivity);
    document.removeEventListener("visibilitychange", this.#onVisibilityChange);
  }

  readonly #reportPeople = (): void => {
    const people = listPeople(this.#awareness.getStates() as Map<number, Presence>, this.#awareness.clientID);
    const json = JSON.stringify(people);
    if (json === this.#lastJson) return;
    this.#lastJson = json;
    this.#onPeople(people);
  };

  readonly #onActivity = (): void => {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => this.#setIdle(true), IDLE_MS);
    this.#setIdle(false);
  };

  readonly #onVisibilityChange = (): void => {
    if (document.visibilityState === "hidden") this.#setIdle(true);
    else this.#onActivity();
  };

  #setIdle(idle: boolean): void {
    const state = this.#awareness.getLocalState() as Presence | null;
    if (state && state.idle !== idle) this.#awareness.setLocalStateField("idle", idle);
  }
}

const ACTIVITY_EVENTS = ["keydown", "pointerdown", "wheel"] as const;

/** Publishes the caret while the editor has focus. */
export function localCaret(text: Y.Text, awareness: Awareness): Extension {
  return ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const report = () => {
      timer = undefined;
      publishCaret(view, text, awareness);
    };
    return {
      update(update: ViewUpdate) {
        if (update.selectionSet || update.docChanged || update.focusChanged) timer ??= setTimeout(report, CARET_THROTTLE_MS);
      },
      destroy() {
        clearTimeout(timer);
      },
    };
  });
}

function publishCaret(view: EditorView, text: Y.Text, awareness: Awareness): void {
  const state = awareness.getLocalState() as Presence | null;
  if (!state) return;
  if (!view.hasFocus) {
    // Switching windows keeps the caret, but leaving the editor within the page removes it.
    if (state.cursor && document.hasFocus()) awareness.setLocalStateField("cursor", null);
    return;
  }
  const { anchor, head } = view.state.selection.main;
  const toRelative = (at: number) => Y.relativePositionToJSON(Y.createRelativePositionFromTypeIndex(text, toBase(view.state, at, 1)));
  // Yjs finds positions by a linear walk, so reuse the result for an empty selection.
  const headPosition = toRelative(head);
  const cursor = { anchor: anchor === head ? headPosition : toRelative(anchor), head: headPosition };
  if (JSON.stringify(cursor) !== JSON.stringify(state.cursor)) awareness.setLocalStateField("cursor", cursor);
}
