/** Assembles the editor from the shared text, CodeMirror and our extensions, and exposes its handle to the page. */
import { Compartment, EditorState, Transaction, type Extension } from "@codemirror/state";
import { EditorView, placeholder, type ViewUpdate } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";

import { architectureLoader } from "./architecture/loader.ts";
import { Binding } from "./setup/binding.ts";
import { remoteCarets } from "../sync/presence/carets.ts";
import { cleanInput } from "./basics/clean-text.ts";
import { keepKeysWhileLocked } from "./typing/type-ahead.ts";
import { typeOverLines } from "./typing/type-over.ts";
import { MARGINS, textEditing } from "./basics/text-editing.ts";
import type { EditorHandle, EditorOptions, Emit, LiveThread, Mode, PageEvent, Person, Position } from "../base/contract/contract.ts";
import { caretOnFocus } from "./typing/caret-on-focus.ts";
import { placeInitialCaret } from "./setup/initial-caret.ts";
import type { PeopleBar } from "../sync/presence/index.ts";
import { activateThread, threadEvents } from "./threads/anchors.ts";
import { localCaret, PresenceTracker } from "../sync/presence/tracker.ts";
import { hints } from "./preview/hints.ts";
import { PreviewSwitch } from "./setup/preview.ts";
import { goToLine } from "./preview/open-link.ts";
import { selectionEvents } from "./threads/selection.ts";
import type { Doubt } from "../sync/moves/doubts.ts";
import { SharedText } from "../sync/shared-text.ts";
import { anchoredDispatch } from "../base/viewport/editor/edit-anchor.ts";
import { reachIntoWindow } from "../base/viewport/editor/first-text.ts";
import { wheelAnchor } from "../base/viewport/editor/wheel-anchor.ts";
import { SuggestionMarks } from "./suggestions/marks.ts";
import { baseText } from "../sync/positions/base-text.ts";
import { BlockedNotice } from "./setup/blocked-notice.ts";
import { EditorPlace } from "./setup/editor-place.ts";
import { Pauses } from "../sync/pauses.ts";
import { ThreadMarks } from "./threads/marks.ts";
import { whenLoaded } from "../base/net/chunks.ts";

const MODES: Readonly<Record<string, Mode>> = { writing: "writing", suggesting: "suggesting" };

const PLACEHOLDERS = {
  writing: "Start writing. Type / to insert a heading, a table, a diagram…",
  suggesting: "Type to suggest. Type / to insert a heading, a table, a diagram…",
} as const;

/** Mounts an editor into an empty element. */
export function openEditor(root: HTMLElement, options: EditorOptions, emit: Emit): EditorHandle {
  return new Editor(root, options, emit);
}

/** Background sync shares half of the editor's code. Loading it through this module keeps the editor in fewer chunks (`merge-chunks.mjs`). */
export const loadBackgroundSync = () => whenLoaded(() => import("../sync/background-sync.ts"));

/** The editor of a template is loaded through this module for the same reason. */
export const loadTemplateEditor = () => whenLoaded(() => import("./setup/mount.ts"));

/** So is the code that writes the Markdown of comments and suggestions. Whoever sends one must hear of a failure at once. */
export const loadWriter = () => import("./plain-fields/writer.ts");

class Editor implements EditorHandle {
  readonly #emit: Emit;
  readonly #proposal: string;
  readonly #shared: SharedText;
  readonly #presence: PresenceTracker;
  readonly #preview = new PreviewSwitch();
  readonly #threads: ThreadMarks;
  readonly #suggestionMarks: SuggestionMarks;
  readonly #binding: Binding;
  readonly #view: EditorView;
  readonly #place: EditorPlace;
  readonly #blocked: BlockedNotice;
  readonly #untilReady: Extension;
  readonly #pauses = new Pauses(() => this.#emit({ type: "paused" }));
  readonly #access = new Compartment();
  readonly #plugins = new Compartment();
  #people: readonly Person[] = [];
  #peopleContainer: Element | null = null;
  #bar: PeopleBar | null = null;
  #ready = false;
  #refused = false;
  #connecting = true;
  #edited = false;
  #destroyed = false;

  constructor(root: HTMLElement, options: EditorOptions, emit: Emit) {
    this.#emit = emit;
    this.#proposal = options.proposal;
    this.#blocked = new BlockedNotice(root);
    this.#untilReady = reachIntoWindow(root);
    this.#shared = new SharedText(options, (event) => this.#forwardEvent(event), { keepsUndo: true, onDoubt: this.#onDoubt });
    const { text, awareness } = this.#shared;
    this.#threads = new ThreadMarks(text, () => this.#place.onThreads(), this.#shared.moves);
    this.#suggestionMarks = new SuggestionMarks(text, this.#shared.suggestions);
    this.#binding = new Binding(this.#shared, this.#suggestionMarks);
    this.#presence = new PresenceTracker(options, awareness, (people) => this.#updatePeople(people));
    this.#view = new EditorView({
      parent: root,
      dispatchTransactions: anchoredDispatch(MARGINS.top),
      state: EditorState.create({ doc: text.toString(), extensions: this.#extensions(root) }),
    });
    this.#place = new EditorPlace(root, this.#view, emit);
    // Text restored by undo is new text to Yjs, so thread positions must be resolved again.
    this.#shared.undo.on("stack-item-popped", this.#resolve);
    this.#shared.moves.listeners.add(this.#onSettled);
    void this.#shared.ready.then(() => {
      if (this.#destroyed) return;
      this.#ready = true;
      this.#bind();
      this.#resolve();
      this.#place.onReady();
      this.#pauses.onReady();
      // Editing works without the plugins.
      void this.#loadPlugins();
    });
  }

  setThreads(json: string): void {
    const threads = JSON.parse(json) as LiveThread[];
    this.#shared.suggestions.onThreads(threads);
    this.#shared.storeThreads(json);
    this.#threads.set(this.#view, threads);
    this.#suggestionMarks.set(this.#view, threads);
    this.#place.onThreads();
  }

  setActiveThread(id: string): void {
    activateThread(this.#view, id);
  }

  scrollToThread(id: string, y: number): void {
    this.#place.scrollToThread(id, y);
  }

  showIfAway(id: string): boolean {
    return this.#place.showIfAway(id);
  }

  position(evenAtTop?: boolean): Position | null {
    return this.#place.position(evenAtTop);
  }

  scrollTo(offset: number, y: number): void {
    this.#place.scrollTo(offset, y);
  }

  showHeading(offset: number, anchor: string): void {
    void this.#place.showHeading(offset, anchor);
  }

  setMode(mode: string): void {
    this.#shared.setMode(MODES[mode] ?? "reading");
    if (this.#ready) this.#bind();
    else this.#updateAccess();
  }

  setSource(source: boolean): void {
    this.#preview.set(this.#view, source);
  }

  showPeople(place: Element): void {
    this.#peopleContainer = place;
    this.#updatePeople(this.#people);
  }

  focus(): void {
    this.#view.focus();
  }

  goTo(offset: number): void {
    const { to } = this.#view.state.doc.lineAt(Math.min(offset, this.#view.state.doc.length));
    this.#place.putCaret(to, MARGINS.top);
  }

  text(): string {
    return this.#shared.fullText;
  }

  changes(): Promise<string> {
    return this.#shared.changes();
  }

  lastKeys(): string | undefined {
    return this.#shared.lastKeys();
  }

  discard(): Promise<void> {
    return this.#shared.discard();
  }

  destroy(): void {
    this.#destroyed = true;
    this.#shared.undo.off("stack-item-popped", this.#resolve);
    this.#shared.moves.listeners.delete(this.#onSettled);
    this.#place.destroy();
    this.#pauses.stop();
    void this.#blocked.update(false);
    this.#presence.stop();
    this.#bar?.destroy();
    this.#binding.destroy(this.#view);
    this.#view.destroy();
    this.#shared.destroy();
  }

  readonly #onDoubt = (doubt: Doubt): void => {
    const text = (): string => (this.#destroyed ? "" : this.#view.state.doc.toString());
    const host = { text, goTo: (offset: number) => this.goTo(offset), focus: () => this.#view.focus() };
    void whenLoaded(() => import("./setup/plugins/index.ts")).then(({ showDoubt }) => showDoubt(doubt, host));
  };

  #extensions(root: HTMLElement): Extension {
    const { text, awareness } = this.#shared;
    return [
      this.#access.of(this.#accessExtension()),
      cleanInput,
      caretOnFocus,
      typeOverLines,
      this.#plugins.of([]),
      textEditing(),
      this.#preview.extension,
      // Not with the other plugins, because a hint that came late would move the text.
      hints,
      wheelAnchor,
      this.#binding.extension,
      localCaret(text, awareness),
      remoteCarets(text, awareness),
      threadEvents(root, this.#emit),
      this.#threads.extension,
      this.#suggestionMarks.extension,
      architectureLoader,
      goToLine.of((offset) => this.goTo(offset)),
      selectionEvents(text, root, this.#emit),
      EditorView.updateListener.of((update) => update.docChanged && this.#onChange(update)),
    ];
  }

  async #loadPlugins(): Promise<void> {
    const { plugins } = await whenLoaded(() => import("./setup/plugins/index.ts"));
    if (!this.#destroyed) this.#view.dispatch({ effects: this.#plugins.reconfigure(plugins({ proposal: this.#proposal, text: this.#shared.text, shared: this.#shared, emit: this.#emit })) });
    // Preloaded so that suggesting also works offline.
    await this.#binding.preload();
  }

  /** The presence bar loads only once someone else is present. */
  #updatePeople(people: readonly Person[]): void {
    this.#people = people;
    if (this.#bar) this.#bar.show(people);
    else if (this.#peopleContainer && people.some(({ me }) => !me)) void this.#loadPeopleBar(this.#peopleContainer);
  }

  async #loadPeopleBar(place: Element): Promise<void> {
    const { PeopleBar } = await whenLoaded(() => import("../sync/presence/index.ts"));
    if (this.#destroyed || this.#bar) return;
    const { text, awareness } = this.#shared;
    this.#bar = new PeopleBar(place, { view: this.#view, text, awareness });
    this.#bar.show(this.#people);
  }

  readonly #resolve = (): void => {
    this.#threads.resolve(this.#view);
    this.#suggestionMarks.resolve(this.#view);
  };

  readonly #onSettled = (hasMoved: boolean): void => {
    if (hasMoved && !this.#destroyed) this.#resolve();
  };

  /** Typing is enabled only once the binding matches the mode. */
  #bind(): void {
    const bound = this.#binding.bind(this.#view, this.#shared.mode);
    this.#updateAccess();
    const show = () => {
      this.#updateAccess();
      this.#resolve();
      placeInitialCaret(this.#view, this.#place);
    };
    // Until the mode's code has loaded, the text stays read-only.
    void bound.then(() => this.#destroyed || show()).catch(() => undefined);
  }

  #onChange({ state, startState, transactions }: ViewUpdate): void {
    if (this.#ready) this.#pauses.onChange();
    // A wanted offset is one in the server's text, which may still be on its way.
    if (!this.#connecting && baseText(state) !== baseText(startState)) this.#place.onEdit();
    if (this.#edited || this.#shared.mode === "suggesting") return;
    if (transactions.some((tr) => tr.annotation(ySyncAnnotation) || tr.annotation(Transaction.remote))) return;
    this.#edited = true;
    this.#emit({ type: "first-edit" });
  }

  #forwardEvent(event: PageEvent): void {
    const refused = event.type === "status" ? this.#shared?.refused === true : this.#refused;
    // The first status is emitted while the text and the view are still being constructed.
    if (refused !== this.#refused) queueMicrotask(() => this.#destroyed || this.#updateAccess());
    this.#refused = refused;
    this.#emit(event);
    if (event.type !== "status") return;
    this.#connecting = event.status === "connecting";
    this.#pauses.onStatus(event);
    void this.#blocked.update(event.status === "offline" && !this.#destroyed);
  }

  #updateAccess(): void {
    keepKeysWhileLocked(this.#view, this.#isWritable);
    this.#view.dispatch({ effects: this.#access.reconfigure(this.#accessExtension()) });
  }

  /** The editor is read-only until the text has loaded and while the server refuses changes. */
  get #isWritable(): boolean {
    const { mode } = this.#shared;
    return this.#ready && mode !== "reading" && this.#binding.isBoundFor(mode) && !this.#shared.refused;
  }

  #accessExtension(): Extension {
    const [{ mode }, writable] = [this.#shared, this.#isWritable];
    const label = "Text of the design, in Markdown";
    return [
      EditorState.readOnly.of(!writable),
      EditorView.editable.of(writable),
      // Read-only text stays selectable and focusable.
      EditorView.contentAttributes.of({
        "aria-label": mode === "suggesting" ? `${label}. Your edits become suggestions.` : label,
        // In read-only text, Tab moves focus as usual.
        ...(writable && { "aria-description": "Tab indents. To leave the text, press Escape, then Tab." }),
        "aria-busy": String(!this.#ready || !this.#binding.isBoundFor(mode)),
        spellcheck: "true",
        autocapitalize: "sentences",
        tabindex: "0",
      }),
      this.#ready ? [] : this.#untilReady,
      writable && mode !== "reading" ? placeholder(PLACEHOLDERS[mode]) : [],
    ];
  }
}
