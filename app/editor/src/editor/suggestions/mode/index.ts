/** Suggesting mode, in which typing creates suggestions. Loaded on demand. */
import { historyKeymap, isolateHistory } from "@codemirror/commands";
import { Transaction, type Extension } from "@codemirror/state";
import { EditorView, keymap, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { LiveThread } from "../../../base/contract/contract.ts";
import type { DraftSource, SuggestionSender } from "../../../sync/suggestions/sender.ts";
import { resolveEdits, encodeEdits } from "../../../sync/suggestions/resolved-edits.ts";
import type { OpenSuggestion } from "../marks.ts";
import type { Decision, Suggestion, EditText } from "../../../sync/suggestions/request.ts";
import { sameJoinedText, sameText, type Draft } from "./drafts.ts";
import { cleanTyping, newId, overlayField, overlaySpec, stepSpec } from "./field.ts";
import { dispatchOutdating, followRemoteChanges } from "./remote-changes.ts";
import { adoptDrafts, markConfirmed, applyDecisions, emptyOverlay, markSent, removeDrafts, type Step } from "./overlay.ts";
import { keepHistory, restoreHistory, suggestionHistory } from "./history.ts";
import { ownMarks } from "./own-marks.ts";

/** An acceptance can be reported before its edit arrives. Waiting for the edit keeps the screen from flickering. */
const GRACE_MS = 1_500;

export class SuggestingMode implements DraftSource {
  /** Replaces the binding to the shared text. */
  readonly extension: Extension;
  readonly #text: Y.Text;
  readonly #sender: SuggestionSender;
  readonly #graceTimers = new Map<string, ReturnType<typeof setTimeout>>();
  #view: EditorView | null = null;
  #unfollow: (() => void) | null = null;

  constructor(text: Y.Text, sender: SuggestionSender) {
    this.#text = text;
    this.#sender = sender;
    this.extension = [
      overlayField,
      cleanTyping,
      suggestionHistory,
      keymap.of(historyKeymap),
      EditorView.updateListener.of((update) => this.#onUpdate(update)),
      ownMarks,
    ];
  }

  /** Call once the view has the extension and shows the shared text. */
  enter(view: EditorView): void {
    this.#view = view;
    this.#sender.attach(this);
    this.#unfollow = followRemoteChanges(this.#text, view, this.#sender);
    restoreHistory(this.#text, view);
  }

  /** Restores the shared text in the view, after which the extension can be removed. */
  leave(): void {
    const view = this.#view;
    if (!view) return;
    keepHistory(this.#text, view.state);
    this.#unfollow?.();
    this.#sender.detach();
    this.#view = null;
    for (const timer of this.#graceTimers.values()) clearTimeout(timer);
    const { base, changes } = view.state.field(overlayField);
    view.dispatch(stepSpec({ overlay: emptyOverlay(base), view: changes.invert(base) }));
  }

  /** Loads the user's existing suggestions, including those from other tabs. */
  adoptOwn(own: readonly OpenSuggestion[], threads: readonly LiveThread[]): void {
    const view = this.#view;
    if (!view) return;
    const here = new Set(view.state.field(overlayField).drafts.map(({ id }) => id));
    // Only the server can tell that a diff has left a suggestion on a twin of its passage.
    const slipped = own.filter(({ id, outdated }) => outdated && here.has(id)).map(({ id }) => id);
    if (slipped.length > 0) dispatchOutdating(view, this.#sender, removeDrafts(view.state.field(overlayField), new Set(slipped)), slipped);
    this.#adopt(own.filter(({ id, outdated }) => !outdated && !here.has(id)));
    this.#recordServerVersions(threads);
    restoreHistory(this.#text, view);
  }

  collect(): Suggestion[] {
    const drafts = this.#view?.state.field(overlayField).drafts ?? [];
    return drafts.map(({ id, edits }) => ({ thread: id, edits: encodeEdits(this.#text, edits) }));
  }

  onSent(ids: ReadonlySet<string>): void {
    this.#view?.dispatch(overlaySpec(markSent(this.#view.state.field(overlayField), ids)));
  }

  onConfirmed(ids: ReadonlySet<string>): void {
    this.#view?.dispatch(overlaySpec(markConfirmed(this.#view.state.field(overlayField), ids)));
  }

  onDecided(decisions: ReadonlyMap<string, Decision>): void {
    const finished = new Map<string, readonly EditText[]>();
    for (const { id } of this.#view?.state.field(overlayField).drafts ?? []) {
      const { accepted, edits } = decisions.get(id) ?? {};
      if (!edits || this.#graceTimers.has(id)) continue;
      if (accepted) this.#graceTimers.set(id, setTimeout(() => this.#finish(new Map([[id, edits]])), GRACE_MS));
      else finished.set(id, edits);
    }
    this.#finish(finished);
  }

  #adopt(own: readonly OpenSuggestion[]): void {
    const view = this.#view;
    if (!view || own.length === 0) return;
    const placed = own.flatMap(({ id, edits }): Draft[] => {
      const places = resolveEdits(this.#text, edits);
      return places ? [{ id, edits: places }] : [];
    });
    const step = adoptDrafts(view.state.field(overlayField), view.state.doc, placed, newId);
    if (step.ids.length === 0) return;
    view.dispatch(stepSpec(step));
    const now = new Map(this.collect().map(({ thread, edits }) => [thread, edits]));
    for (const { id, edits } of own) {
      // Uses the local encoding, because the server may encode the same position differently.
      if (step.ids.includes(id)) this.#sender.onAdopted({ thread: id, edits: now.get(id) ?? edits }, sameText(now.get(id) ?? [], edits));
    }
    this.#sender.onTyped();
  }

  /** Records older versions that the server still has, since those may be accepted. */
  #recordServerVersions(threads: readonly LiveThread[]): void {
    const view = this.#view;
    if (!view) return;
    const overlay = view.state.field(overlayField);
    const listed = new Map(threads.map(({ id, suggestion }) => [id, suggestion?.edits]));
    const older = overlay.drafts.flatMap(({ id }) => {
      const edits = listed.get(id) ?? this.#sender.confirmedEdits(id);
      const isKnown = !edits || overlay.sent.some((state) => state.id === id && sameJoinedText(state.edits, edits));
      const places = isKnown ? null : resolveEdits(this.#text, edits);
      return places ? [{ id, edits: places, typed: true }] : [];
    });
    if (older.length > 0) view.dispatch(overlaySpec({ ...overlay, sent: [...older, ...overlay.sent] }));
  }

  /** Ends decided suggestions, given their edits at the time of the decision. */
  #finish(finished: ReadonlyMap<string, readonly EditText[]>): void {
    for (const id of finished.keys()) this.#graceTimers.delete(id);
    const overlay = this.#view?.state.field(overlayField);
    if (!overlay?.drafts.some(({ id }) => finished.has(id))) return;
    const step = applyDecisions(overlay, finished);
    // Restoring deleted text must be undoable too, or undoing only the deletion would insert it twice.
    const undone = insertsText(step) ? { annotations: [Transaction.remote.of(true), isolateHistory.of("full")] } : {};
    this.#view?.dispatch({ ...stepSpec(step), ...undone });
  }

  #onUpdate({ startState, state }: ViewUpdate): void {
    const before = startState.field(overlayField, false)?.drafts ?? [];
    const { drafts } = state.field(overlayField);
    if (drafts === before) return;
    const isSame = drafts.length === before.length && drafts.every(({ id, edits }, n) => id === before[n]!.id && sameText(edits, before[n]!.edits));
    if (isSame) this.#sender.scheduleStore();
    else this.#sender.onTyped();
  }
}

function insertsText({ view }: Step): boolean {
  let some = false;
  view.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => (some ||= inserted.length > 0));
  return some;
}
