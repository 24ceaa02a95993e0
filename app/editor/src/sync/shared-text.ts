/** One proposal's document on this device: the Yjs text, its offline copy, its connection and the resulting status. */
import { toBase64 } from "lib0/buffer";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";

import { Connection } from "./connection/connection.ts";
import type { EditorOptions, Emit, Mode, Status } from "../base/contract/contract.ts";
import { SuggestionStore } from "./suggestions/store.ts";
import { SuggestionSender } from "./suggestions/sender.ts";
import { AckLedger } from "./connection/ack-ledger.ts";
import { park, unpark, type UndoableDoc } from "./undo/parked.ts";
import { TextUndo } from "./undo/text-undo.ts";
import type { Doubt } from "./moves/doubts.ts";
import { MoveLink } from "./moves/link.ts";
import { Moves } from "./moves/moves.ts";
import { OfflineCopy } from "./offline/copy.ts";
import { refusalOf, statusOf, type SyncState } from "./status.ts";
import { postSuggestions } from "./suggestions/request.ts";
import { withSuggestions } from "./suggestions/apply.ts";
import { registerOpenText } from "./offline/memory-only.ts";
import { whenLoaded } from "../base/net/chunks.ts";

/** A change unacknowledged for this long is reported as not on the server. A few ms is normal. */
const LATE_MS = 3_000;
/** "Saved" waits for a pause in typing. A status that changes with every key is useless and costs a few ms each time. */
const TYPING_PAUSE_MS = 400;
/** Changes are stored and sent one frame later, so that the keystroke paints first. */
const FLUSH_DELAY_MS = 16;
/** How often the status is rechecked while changes are pending. */
const TICK_MS = 1_000;
/** How long syncing waits for the offline copy, because storage blocked by another page may never respond. */
const COPY_TIMEOUT_MS = 1_500;

const REFUSED: ReadonlySet<Status> = new Set(["refused", "too-large"]);

export class SharedText {
  readonly doc: Y.Doc;
  /** The Markdown. */
  readonly text: Y.Text;
  readonly moves: Moves;
  readonly undo: TextUndo;
  readonly awareness: Awareness;
  /** Resolves when there is text to show, from the offline copy or the server. */
  readonly ready: Promise<void>;
  readonly suggestions: SuggestionSender;
  readonly #ledger = new AckLedger();
  readonly #copy: OfflineCopy;
  readonly #moveLink: MoveLink;
  readonly #emit: Emit;
  readonly #proposal: string;
  readonly #account: string;
  /** Names the document while it is parked between two editors. Null if it must not outlive this one. */
  #parkingKey: string | null;
  #connection: Connection | null = null;
  #mode: Mode;
  #lastStatus = "";
  /** The latest changes, not yet stored or sent. */
  #unflushed: { id: string; update: Uint8Array }[] = [];
  #flushTimer: ReturnType<typeof setTimeout> | undefined;
  /** Ids already loaded from the copy. A reload may return a change that has just been acknowledged. */
  readonly #loadedIds = new Set<string>();
  #resolveReady: () => void = () => undefined;
  readonly #tick: ReturnType<typeof setInterval>;
  /** Set while the user has typed recently. */
  #typingTimer: ReturnType<typeof setTimeout> | undefined;
  #destroyed = false;
  /** Destroyed by its page, but kept alive until the server has its unstored changes. */
  #lingering = false;
  readonly #unwatch: () => void;

  /** With `keepsUndo`, it goes on with the document of the proposal's last editor, and leaves its own for the next. */
  constructor(options: EditorOptions, emit: Emit, { keepsUndo = false, onDoubt }: { keepsUndo?: boolean; onDoubt?: (doubt: Doubt) => void } = {}) {
    this.#account = options.account;
    this.#parkingKey = keepsUndo ? `${options.account} ${options.proposal}` : null;
    const parked = this.#parkingKey === null ? null : unpark(this.#parkingKey);
    this.doc = parked?.doc ?? new Y.Doc();
    // The name is part of the protocol.
    this.text = this.doc.getText("content");
    this.moves = parked?.moves ?? new Moves(this.text);
    this.undo = parked?.undo ?? new TextUndo(this.moves);
    this.awareness = new Awareness(this.doc);
    this.#emit = emit;
    this.#mode = options.mode;
    this.#proposal = options.proposal;
    const { account, proposal, mode, copy: label } = options;
    this.#copy = new OfflineCopy({
      account,
      proposal,
      label,
      mode,
      doc: this.doc,
      unsent: () => this.#ledger.size,
      synced: () => this.#connection?.synced ?? false,
      onWritten: this.#refreshStatus,
    });
    this.suggestions = new SuggestionSender({
      post: (suggested) => postSuggestions(proposal, suggested, account),
      reanchor: async (suggested, accepted) => (await whenLoaded(() => import("./suggestions/reanchor.ts"))).reanchor(this.text, suggested, accepted),
      store: new SuggestionStore(account, proposal, () => this.#emitStatus(), label !== null),
      isTextSynced: () => this.#ledger.size === 0,
      onChange: () => this.#emitStatus(),
      random: Math.random,
    });
    this.#moveLink = new MoveLink(this.moves, {
      key: `${account} ${proposal}`,
      send: (report) => {
        this.#flush();
        this.#connection?.sendMove(report);
      },
      isSaved: () => this.#ledger.size === 0,
      mayWrite: () => this.#mode === "writing" && !this.refused,
      onDoubt: onDoubt ?? (() => undefined),
    });
    this.#unwatch = registerOpenText({
      proposal,
      pending: () => (this.#storedCount === null ? this.#pending : 0),
      text: this.text,
      suggestions: () => {
        // Includes the latest typing.
        this.suggestions.flush();
        return this.suggestions.latest;
      },
    });
    this.ready = new Promise((resolve) => (this.#resolveReady = resolve));
    this.doc.on("update", this.#onDocUpdate);
    this.#tick = setInterval(this.#refreshStatus, TICK_MS);
    addEventListener("beforeunload", this.#onBeforeUnload);
    addEventListener("pagehide", this.#onPageHide, { capture: true });
    this.#emitStatus();
    if (parked) this.#resolveReady();
    void this.#start(parked);
  }

  get mode(): Mode {
    return this.#mode;
  }

  setMode(mode: Mode): void {
    if (mode === this.#mode) return;
    this.#mode = mode;
    this.#copy.relabel({ mode });
    if (mode === "writing") this.#connection?.clearRefusal();
    this.suggestions.retry();
    this.#emitStatus();
  }

  /** Stores the page's thread list for offline use. */
  storeThreads(threads: string): void {
    this.#copy.relabel({ threads });
  }

  /** Holds back or releases remote changes. */
  holdRemote(on: boolean): void {
    this.#connection?.holdRemote(on);
  }

  /** Returns a test of whether the server has yet to confirm the latest change. */
  watchUnconfirmed(): () => boolean {
    const id = this.#ledger.ids.at(-1) ?? "";
    return () => this.#ledger.has(id);
  }

  /** Whether the server refuses changes, so that typing should be blocked. */
  get refused(): boolean {
    return REFUSED.has(statusOf({ ...this.#syncState, suggestionsRefused: this.suggestions.refused }));
  }

  /** Returns what the server lacks as one update in base64: the changes of all tabs on this device, and stuck suggestions. */
  async changes(): Promise<string> {
    // This page's changes are already in the ledger or acknowledged.
    this.#addLoaded((await this.#copy.reload()).filter((id) => !this.#copy.isFromThisPage(id)));
    const missing = this.#connection?.missingUpdate() ?? Y.encodeStateAsUpdate(this.doc);
    if (this.suggestions.pending === 0) return toBase64(missing);
    const suggested = Y.encodeStateAsUpdate(this.#withSuggestions(), Y.encodeStateVector(this.doc));
    return toBase64(Y.mergeUpdates([missing, suggested]));
  }

  lastKeys(): string | undefined {
    const { updates } = this.#ledger;
    return updates.length > 0 && updates.length === this.#pending ? toBase64(Y.mergeUpdates(updates)) : undefined;
  }

  /** The local text with stuck suggestions applied. */
  get fullText(): string {
    return this.#withSuggestions().getText("content").toString();
  }

  #withSuggestions(): Y.Doc {
    this.suggestions.flush();
    return withSuggestions(this.text, this.suggestions.stuck.flatMap(({ edits }) => edits));
  }

  /** Discards the unsent changes. The document still contains them, so it cannot be used afterwards. */
  async discard(): Promise<void> {
    this.#parkingKey = null;
    this.#flush();
    // Must run first, because the pending edits determine which suggestions are stuck.
    const suggested = this.suggestions.discard();
    const ids = this.#ledger.ids;
    this.#ledger.clear();
    await suggested;
    await this.#copy.discard(ids);
    this.#teardown();
  }

  /** Unsent changes stay in the offline copy or, without one, in this page until the server has them. */
  destroy(): void {
    if (this.#destroyed || this.#lingering) return;
    this.#lingering = this.#storedCount === null && this.#pending > 0;
    if (this.#lingering) this.awareness.setLocalState(null);
    else this.#teardown();
  }

  #teardown(): void {
    if (this.#destroyed) return;
    this.#destroyed = true;
    this.#flush();
    this.#moveLink.close();
    this.#unwatch();
    clearInterval(this.#tick);
    clearTimeout(this.#typingTimer);
    removeEventListener("beforeunload", this.#onBeforeUnload);
    removeEventListener("pagehide", this.#onPageHide, { capture: true });
    this.doc.off("update", this.#onDocUpdate);
    this.#connection?.close();
    void this.#copy.close();
    void this.suggestions.close();
    this.awareness.destroy();
    const hasSteps = this.undo.canUndo() || this.undo.canRedo() || (this.#mode === "suggesting" && this.text.length > 0);
    // Refused changes may be discarded in another tab, and must not come back from here.
    if (this.#parkingKey !== null && hasSteps && !this.refused) park(this.#parkingKey, { doc: this.doc, moves: this.moves, undo: this.undo, wasCopied: this.#copy.available });
    else this.doc.destroy();
  }

  async #start(parked: UndoableDoc | null): Promise<void> {
    // Connects in parallel, since loading the copy takes about as long.
    this.#connection = new Connection({
      proposal: this.#proposal,
      account: this.#account,
      doc: this.doc,
      awareness: this.awareness,
      ledger: this.#ledger,
      onUpdate: (update) => {
        this.#copy.addRemote(update);
        this.#moveLink.receive();
        this.suggestions.onTextChanged();
      },
      onMove: (report) => this.#moveLink.receive(report),
      unsentMoves: () => this.#moveLink.unconfirmed,
      onCommitted: (ids) => {
        // The sync reply may have carried a change before its own flush, and the copy still needs it.
        this.#flush();
        this.#copy.markCommitted(ids);
        this.#moveLink.confirm();
        this.suggestions.onTextChanged();
      },
      onChange: this.#emitStatus,
    });
    // The offline copy is made of what the server sends, so it would lack what only a parked document has.
    this.#connection.wantsWhole = parked !== null && this.#copy.available;
    const timeout = setTimeout(() => this.#destroyed || this.#connection?.begin(), COPY_TIMEOUT_MS);
    const [{ unsent, found }] = await Promise.all([this.#copy.load(), this.suggestions.load()]);
    clearTimeout(timeout);
    if (this.#destroyed) return;
    this.#addLoaded(unsent);
    this.#moveLink.receive();
    if (found) this.#resolveReady();
    if (found && parked?.wasCopied) this.#connection.wantsWhole = false;
    // After a restore from a backup, the server may also lack text that it once acknowledged.
    if (found || unsent.length > 0) this.#connection.resync();
    this.#connection.begin();
    this.#emitStatus();
  }

  /** Adds changes from the copy to the ledger, each once. */
  #addLoaded(ids: string[]): void {
    for (const id of ids) {
      if (!this.#loadedIds.has(id)) this.#ledger.add(id, Date.now());
      this.#loadedIds.add(id);
    }
  }

  readonly #onDocUpdate = (update: Uint8Array, origin: unknown): void => {
    if (origin === this.#connection || origin === this.#copy) return;
    const id = this.#copy.nextId();
    this.#ledger.add(id, Date.now(), this.#connection?.link === "open" && this.#connection.synced ? update : undefined);
    this.#unflushed.push({ id, update });
    this.#flushTimer ??= setTimeout(this.#flush, FLUSH_DELAY_MS);
    clearTimeout(this.#typingTimer);
    this.#typingTimer = setTimeout(this.#onTypingPause, TYPING_PAUSE_MS);
    this.#emitStatus();
  };

  readonly #flush = (): void => {
    clearTimeout(this.#flushTimer);
    this.#flushTimer = undefined;
    const fresh = this.#unflushed;
    this.#unflushed = [];
    for (const { id, update } of fresh) {
      this.#copy.addLocal(id, update);
      this.#connection?.sendUpdate(id, update);
    }
  };

  readonly #onTypingPause = (): void => {
    this.#typingTimer = undefined;
    this.#emitStatus();
  };

  readonly #emitStatus = (): void => {
    const connection = this.#connection;
    if (connection?.synced) this.#resolveReady();
    if (connection?.refused === "access") this.#copy.revoke();
    // Deferred, to avoid tearing down inside the caller's callback.
    if (this.#lingering && this.#pending === 0) queueMicrotask(() => this.#teardown());
    const now = this.#syncState;
    const status = statusOf(now);
    const reason = status === "refused" ? { reason: refusalOf(now) ?? ("role" as const) } : {};
    const { pending } = this.suggestions;
    const suggestions = pending > 0 ? { suggestions: pending } : {};
    const event = { type: "status" as const, status, pending: this.#pending, ...suggestions, kept: this.#storedCount, ...reason };
    this.suggestions.sendIfReady();
    // Count changes while saving are not worth an event.
    const key = status === "saving" ? status : JSON.stringify(event);
    if (key === this.#lastStatus) return;
    this.#lastStatus = key;
    this.#emit(event);
  };

  get #syncState(): SyncState {
    const { oldest, size } = this.#ledger;
    const connection = this.#connection;
    return {
      link: connection?.link ?? "connecting",
      synced: connection?.synced ?? false,
      mode: this.#mode,
      tooLarge: connection?.tooLarge ?? false,
      refused: connection?.refused ?? null,
      suggestionsRefused: this.suggestions.refused ?? (this.suggestions.hasInvalid ? "role" : null),
      degraded: connection?.degraded ?? false,
      edits: size,
      suggestions: this.suggestions.pending,
      typing: this.#typingTimer !== undefined,
      late: (oldest !== null && Date.now() - oldest > LATE_MS) || this.suggestions.failing,
    };
  }

  get #pending(): number {
    return this.#ledger.size + this.suggestions.pending;
  }

  /** Never overcounts: a change may be acknowledged while it is still being written. */
  get #storedCount(): number | null {
    const suggestions = this.suggestions.storedCount;
    if (!this.#copy.available || suggestions === null) return null;
    return Math.max(0, this.#ledger.size - this.#copy.pendingWrites - this.#unflushed.length) + suggestions;
  }

  readonly #refreshStatus = (): void => {
    if (this.#pending > 0 && !this.#destroyed) this.#emitStatus();
  };

  readonly #onBeforeUnload = (event: BeforeUnloadEvent): void => {
    // Offline changes that are all on disk are safe, because the page reopens without a network.
    const isSafe = this.#connection?.link === "lost" && this.#storedCount === this.#pending;
    if (this.#pending > 0 && !isSafe) event.preventDefault();
  };

  readonly #onPageHide = ({ persisted }: PageTransitionEvent): void => {
    this.#flush();
    // A page entering the back/forward cache cannot finish the write, and does it on return.
    if (!persisted) void this.#copy.flush();
    this.suggestions.flush();
  };
}
