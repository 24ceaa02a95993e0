/** Routes typing either to the shared text or, in suggesting mode, to an overlay. Edits never go to both or move between them. */
import { Compartment, type Extension } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import { yCollab } from "y-codemirror.next";

import type { Mode } from "../../base/contract/contract.ts";
import { whenLoaded } from "../../base/net/chunks.ts";
import { observeComposition } from "../basics/input-method.ts";
import { movingText } from "../moves/binding.ts";
import type { SharedText } from "../../sync/shared-text.ts";
import type { SuggestionMarks } from "../suggestions/marks.ts";
import type { SuggestingMode } from "../suggestions/mode/index.ts";
import { undoSteps } from "../../sync/undo/undo-steps.ts";
import { sharedUndo } from "../../sync/undo/undo.ts";

/** How long an idle IME composition holds back remote changes. */
const COMPOSITION_TIMEOUT_MS = 10_000;

/** Holds remote changes during IME composition, because input methods insert their text twice if the document changes under them. */
function holdDuringComposition(shared: SharedText): Extension {
  let end: ReturnType<typeof setTimeout> | undefined;
  const holdFor = (time: number) => () => {
    clearTimeout(end);
    shared.holdRemote(true);
    end = setTimeout(() => shared.holdRemote(false), time);
  };
  const onCompose = holdFor(COMPOSITION_TIMEOUT_MS);
  // Released asynchronously, because the input method may still be inside the event that ended the composition.
  return observeComposition({ start: onCompose, update: onCompose, end: holdFor(0) });
}

/** Binds the view to the shared text. */
export class Binding {
  readonly extension: Extension;
  readonly #shared: SharedText;
  readonly #marks: SuggestionMarks;
  readonly #compartment = new Compartment();
  readonly #writing: Extension;
  #modeClass: typeof SuggestingMode | null = null;
  #suggesting: SuggestingMode | null = null;
  #wantedMode: Mode = "reading";
  #destroyed = false;

  constructor(shared: SharedText, marks: SuggestionMarks) {
    this.#shared = shared;
    this.#marks = marks;
    // No awareness is passed, because `presence/carets.ts` draws the carets.
    this.#writing = [sharedUndo(shared.text, shared.undo), movingText(shared.moves), yCollab(shared.text, null, { undoManager: false })];
    this.extension = [undoSteps, this.#compartment.of(this.#writing), holdDuringComposition(shared)];
  }

  /** Whether the binding matches the mode. Typing must be blocked until it does. */
  isBoundFor(mode: Mode): boolean {
    return mode === "suggesting" ? this.#suggesting !== null : this.#suggesting === null;
  }

  /** Preloads suggesting mode. */
  async preload(): Promise<void> {
    this.#modeClass ??= (await whenLoaded(() => import("../suggestions/mode/index.ts"))).SuggestingMode;
  }

  /** Switches mode, synchronously if its code is loaded. Resolves when the switch is done or superseded. */
  async bind(view: EditorView, mode: Mode): Promise<void> {
    this.#wantedMode = mode;
    if (mode !== "suggesting") return this.#leave(view);
    if (!this.#modeClass) await this.preload();
    if (this.#wantedMode === "suggesting" && !this.#suggesting && !this.#destroyed && this.#modeClass) this.#enter(view, this.#modeClass);
  }

  destroy(view: EditorView): void {
    this.#leave(view);
    this.#destroyed = true;
  }

  #enter(view: EditorView, ModeClass: typeof SuggestingMode): void {
    const suggesting = new ModeClass(this.#shared.text, this.#shared.suggestions);
    view.dispatch({ effects: this.#compartment.reconfigure(suggesting.extension) });
    this.#suggesting = suggesting;
    suggesting.enter(view);
    this.#marks.adoptOwn = (own, threads) => suggesting.adoptOwn(own, threads);
    this.#marks.resolve(view);
  }

  #leave(view: EditorView): void {
    if (!this.#suggesting) return;
    this.#marks.adoptOwn = null;
    // Restore the shared text before binding, because the binding assumes both are equal.
    this.#suggesting.leave();
    this.#suggesting = null;
    view.dispatch({ effects: this.#compartment.reconfigure(this.#writing) });
    this.#marks.resolve(view);
  }
}
