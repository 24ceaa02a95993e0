/**
 * Sends the user's suggestions to the server and stores them on the device until then. It runs in every mode, so suggestions made earlier or offline are
 * still sent.
 *
 * Each suggestion becomes a thread. The browser makes the thread's id, so a repeated request creates no duplicate.
 */
import { backoff } from "../../base/net/backoff.ts";
import type { LiveThread, Refusal, SuggestedEdit } from "../../base/contract/contract.ts";
import type { SuggestionStore } from "./store.ts";
import { RefusedError, type SuggestResult, type Decision, type EditText, type Suggestion } from "./request.ts";
import { SuggestionLedger } from "./ledger.ts";

/** Shorter than closing a tab takes, but longer than the gap between two keys. */
const STORE_DELAY_MS = 100;
/** Waits for a pause in typing, so that others see whole words. */
const SEND_DELAY_MS = 500;

/** The editor state in which suggestions are typed. */
export interface DraftSource {
  /** Returns all current suggestions. */
  collect(): Suggestion[];
  /** These were sent as last collected, and may be accepted from now on. */
  onSent(ids: ReadonlySet<string>): void;
  /** The server has confirmed these, replacing their earlier versions. */
  onConfirmed(ids: ReadonlySet<string>): void;
  /** Reports accepted and rejected suggestions, by id. */
  onDecided(decisions: ReadonlyMap<string, Decision>): void;
}

export interface SenderOptions {
  /** Sends suggestions and returns one result each. Throws `RefusedError` if retrying is pointless. */
  post: (suggested: Suggestion[]) => Promise<SuggestResult[]>;
  /** Checks stored suggestions against the current text. `accepted` has the edits that each follow-up builds on. */
  reanchor: (suggested: Suggestion[], accepted: ReadonlyMap<string, readonly EditText[]>) => Promise<Suggestion[]>;
  store: SuggestionStore;
  /** Whether the server has all local text edits, which a suggestion may refer to. */
  isTextSynced: () => boolean;
  /** Called when anything that affects the status changes. */
  onChange: () => void;
  /** In [0, 1). */
  random: () => number;
}

export class SuggestionSender {
  /** Why the server refuses all suggestions. Cleared by `retry`. */
  refused: Refusal | null = null;
  readonly #options: SenderOptions;
  readonly #ledger: SuggestionLedger;
  #source: DraftSource | null = null;
  /** The ids that the source had when last collected. */
  #sourceIds = new Set<string>();
  #dirty = false;
  #storeTimer: ReturnType<typeof setTimeout> | undefined;
  #sendTimer: ReturnType<typeof setTimeout> | undefined;
  #sending: Promise<void> | null = null;
  #attempt = 0;
  /** Set after a batch is refused, to find the offending suggestion. */
  #oneByOne = false;
  /** Whether the shared text has changed since the last request began. */
  #textChanged = false;
  #closed = false;

  constructor(options: SenderOptions) {
    this.#options = options;
    this.#ledger = new SuggestionLedger(options.store);
    addEventListener("online", this.#onOnline);
  }

  /** Loads the suggestions stored by an earlier visit. */
  async load(): Promise<void> {
    for (const suggestion of await this.#options.store.load()) this.#ledger.addLoaded(suggestion);
    // The page's thread list may have arrived first.
    this.#ledger.splitFollowUps(this.#sourceIds);
    this.#scheduleIfNeeded(0);
    this.#options.onChange();
  }

  attach(source: DraftSource): void {
    this.#source = source;
    this.#sourceIds = new Set();
  }

  /** Collects the source's final state and disconnects it. */
  detach(): void {
    this.#collect();
    this.#source = null;
    this.#sourceIds = new Set();
    this.#ledger.splitFollowUps(this.#sourceIds);
  }

  onTyped(): void {
    if (!this.#source || this.#closed) return;
    this.#dirty = true;
    if (this.#attempt === 0) this.#schedule(SEND_DELAY_MS);
    this.scheduleStore();
    this.#options.onChange();
  }

  /** Schedules a write to storage, for when positions changed but the suggested text did not. */
  scheduleStore(): void {
    if (this.#source && !this.#closed) this.#storeTimer ??= setTimeout(() => this.#collect(), STORE_DELAY_MS);
  }

  /** Records that the source has loaded a suggestion from the server. `same` means that it is unchanged. */
  onAdopted(suggestion: Suggestion, same: boolean): void {
    this.#sourceIds.add(suggestion.thread);
    this.#ledger.markOnServer(suggestion, same);
  }

  /** Records that these leave the source because their passages have changed. They stay as last collected. */
  onOutdated(ids: readonly string[]): void {
    for (const id of ids) this.#sourceIds.delete(id);
    this.#ledger.splitFollowUps(this.#sourceIds);
  }

  /** Returns the edits that the server last confirmed. */
  confirmedEdits(thread: string): SuggestedEdit[] | undefined {
    return this.#ledger.confirmedEdits(thread);
  }

  /** Call when the shared text changes, locally or on the server. */
  onTextChanged(): void {
    this.#textChanged = true;
    this.#ledger.release("outdated");
    this.#scheduleIfNeeded(SEND_DELAY_MS);
  }

  /** Sends waiting suggestions if nothing blocks them any more. */
  sendIfReady(): void {
    if (this.refused === null && this.#options.isTextSynced()) this.#scheduleIfNeeded(0);
  }

  /** Clears refusals after the user's rights or the proposal's state may have changed. */
  retry(): void {
    this.refused = null;
    this.#attempt = 0;
    this.#ledger.release("unfit");
    this.sendIfReady();
  }

  /** Takes the page's latest thread list. */
  onThreads(threads: readonly LiveThread[]): void {
    this.#ledger.onThreads(threads);
    // Some threads may have been resolved, making room.
    this.#ledger.release("crowded");
    void this.#applyDecisions();
    this.#options.onChange();
  }

  /** Local state that is newer than the page's list. Empty edits mean withdrawn or decided. */
  get latest(): ReadonlyMap<string, SuggestedEdit[]> {
    return this.#ledger.latest;
  }

  /** The number of unacknowledged suggestions. */
  get pending(): number {
    return Math.max(this.#ledger.size, Number(this.#dirty));
  }

  /** How many of them are stored on the device, or null if storage is unavailable. */
  get storedCount(): number | null {
    const { store } = this.#options;
    return store.available ? Math.max(0, this.pending - store.pendingWrites - Number(this.#dirty)) : null;
  }

  /** Whether the server rejects some as invalid, for example as too long. Editing them can fix that. */
  get hasInvalid(): boolean {
    return this.#ledger.waiting("unfit").length > 0;
  }

  /** Suggestions that cannot be sent: the invalid ones, or all of them if the server refuses or lacks edits they depend on. */
  get stuck(): Suggestion[] {
    return this.refused !== null || !this.#options.isTextSynced() ? this.#ledger.waiting() : this.#ledger.waiting("unfit");
  }

  /** Whether sending is failing, even though the server may be reachable. */
  get failing(): boolean {
    return this.refused !== null || this.#attempt > 0 || this.#ledger.waiting("outdated", "unfit", "crowded").length > 0;
  }

  /** Starts storing the latest typing, because the page may be about to close. */
  flush(): void {
    if (this.#dirty) this.#collect();
  }

  /** Drops the stuck suggestions after the user has discarded or moved them. The sender accepts no more afterwards. */
  async discard(): Promise<void> {
    this.flush();
    this.#source = null;
    await this.#ledger.drop(this.stuck);
  }

  /** Makes one last attempt to send. Anything unsent stays in storage. */
  async close(): Promise<void> {
    this.detach();
    this.#closed = true;
    clearTimeout(this.#sendTimer);
    clearTimeout(this.#storeTimer);
    removeEventListener("online", this.#onOnline);
    await this.#sending;
    await this.#send();
    await this.#options.store.close();
  }

  #collect(): void {
    clearTimeout(this.#storeTimer);
    this.#storeTimer = undefined;
    this.#dirty = false;
    if (!this.#source) return;
    const now = this.#source.collect();
    const ids = new Set(now.map(({ thread }) => thread));
    for (const suggestion of now) this.#ledger.set(suggestion);
    for (const thread of this.#sourceIds) if (!ids.has(thread)) this.#ledger.set({ thread, edits: [] });
    this.#sourceIds = ids;
    this.#scheduleIfNeeded(SEND_DELAY_MS);
    this.#options.onChange();
  }

  #schedule(wait: number): void {
    clearTimeout(this.#sendTimer);
    if (this.#closed) return;
    this.#sendTimer = setTimeout(() => {
      this.#sendTimer = undefined;
      void this.#send();
    }, wait);
  }

  /** A request in flight schedules the next one itself. */
  #scheduleIfNeeded(wait: number): void {
    if (this.#sendTimer === undefined && this.#sending === null && this.#ledger.batch().length > 0) this.#schedule(wait);
  }

  /** Sends one request at a time; later changes go with the next. */
  async #send(): Promise<void> {
    if (this.#ledger.hasLoaded) await this.#reloadStored();
    this.flush();
    const batch = this.#ledger.batch(this.#oneByOne ? 1 : undefined);
    if (this.#sending || this.refused !== null || batch.length === 0 || !this.#options.isTextSynced()) return;
    this.#ledger.markSent(batch);
    this.#source?.onSent(new Set(batch.map(({ thread }) => thread)));
    this.#sending = this.#post(batch);
    await this.#sending;
    this.#sending = null;
    if (this.#attempt > 0) this.#schedule(backoff(this.#attempt, this.#options.random()));
    else if (this.refused === null) this.#scheduleIfNeeded(this.#oneByOne ? 0 : SEND_DELAY_MS);
    this.#options.onChange();
  }

  /** Rereads storage, so that a stale copy of another tab's suggestion never overwrites a newer one. */
  async #reloadStored(): Promise<void> {
    if (!this.#options.store.available) return;
    // Taken first, because a suggestion that gets its id during the read is missing from the result.
    const names = this.#ledger.loadedIds;
    const stored = await this.#options.store.load();
    if (this.#options.store.available) this.#ledger.refreshLoaded(names, stored);
    this.#options.onChange();
  }

  async #post(batch: Suggestion[]): Promise<void> {
    this.#textChanged = false;
    try {
      const posted = await this.#reanchor(batch);
      const results = await this.#options.post(posted);
      this.#attempt = 0;
      batch.forEach((suggestion, n) => this.#ledger.recordResult(suggestion, results[n]!, posted[n]!.edits));
      this.#source?.onConfirmed(new Set(batch.filter((_, n) => results[n] === "kept").map(({ thread }) => thread)));
      // The text may have caught up on either side during the request.
      if (this.#textChanged) this.#ledger.release("outdated");
      await this.#applyDecisions();
    } catch (error) {
      this.#onError(batch, error);
    }
    if (this.#ledger.batch().length === 0) this.#oneByOne = false;
  }

  /** Re-anchors the suggestions that are not being edited here, since they were made for an older text. */
  async #reanchor(batch: Suggestion[]): Promise<Suggestion[]> {
    const before = batch.filter(({ thread, edits }) => edits.length > 0 && !this.#sourceIds.has(thread));
    if (before.length === 0) return batch;
    const now = new Map((await this.#options.reanchor(before, this.#ledger.acceptedByFollowUp)).map((suggestion) => [suggestion.thread, suggestion]));
    return batch.map((suggestion) => now.get(suggestion.thread) ?? suggestion);
  }

  /** Drops decided suggestions. Anything typed since the decision becomes a new suggestion. */
  async #applyDecisions(): Promise<void> {
    this.#source?.onDecided(this.#ledger.decisions);
    if (this.#ledger.hasLoaded) await this.#reloadStored();
    this.#ledger.splitFollowUps(this.#sourceIds);
    this.#scheduleIfNeeded(SEND_DELAY_MS);
  }

  #onError(batch: Suggestion[], error: unknown): void {
    if (!(error instanceof RefusedError)) this.#attempt += 1;
    else if (!error.problem) this.refused = error.reason;
    else if (batch.length > 1) this.#oneByOne = true;
    else this.#ledger.hold(batch[0]!, error.problem);
  }

  readonly #onOnline = (): void => {
    this.#attempt = 0;
    if (this.#ledger.size > 0) this.#schedule(0);
  };
}
