/**
 * Tracks the suggestions whose current state the server has not acknowledged, and mirrors them to offline storage. `sender.ts` owns the timers and the
 * network.
 */
import type { LiveThread, SuggestedEdit } from "../../base/contract/contract.ts";
import type { StoredSuggestion } from "./store.ts";
import type { SuggestResult, Decision, EditText, Suggestion, SuggestionProblem } from "./request.ts";
import { editsNotIn, followUpId } from "./follow-up.ts";

/** The server's limit per request. */
const MAX_BATCH = 100;
/** In UTF-16 units, well below what servers accept. A single larger suggestion is still sent. */
const MAX_BODY_LENGTH = 500_000;

interface Store {
  put(suggestion: StoredSuggestion): Promise<void>;
  remove(ids: string[]): Promise<void>;
}

interface PendingSuggestion {
  edits: SuggestedEdit[];
  /** `edits` as JSON. */
  json: string;
  /** Why it is not resent unchanged: the server does not know its position yet, or refuses it. */
  held: HoldReason | null;
}

type HoldReason = "outdated" | SuggestionProblem;

export class SuggestionLedger {
  readonly #store: Store;
  readonly #waiting = new Map<string, PendingSuggestion>();
  /** The edits that the server has confirmed. */
  readonly #acknowledged = new Map<string, SuggestedEdit[]>();
  /** Sent since without a response, so the server may have a newer version. */
  readonly #unsure = new Set<string>();
  /** Confirmed, but not yet in the page's list. */
  readonly #unlisted = new Map<string, SuggestedEdit[]>();
  /** Sent at least once, so the server may have it. */
  readonly #tried = new Set<string>();
  /** Loaded from storage and not edited on this page. */
  readonly #loaded = new Set<string>();
  readonly #decided = new Map<string, Decision>();

  constructor(store: Store) {
    this.#store = store;
  }

  get size(): number {
    return this.#waiting.size;
  }

  /** Returns all waiting suggestions, or only those held for one of `reasons`. */
  waiting(...reasons: HoldReason[]): Suggestion[] {
    const matches = ({ held }: PendingSuggestion) => reasons.length === 0 || (held !== null && reasons.includes(held));
    return [...this.#waiting].filter(([, waiting]) => matches(waiting)).map(([thread, { edits }]) => ({ thread, edits }));
  }

  /** Accepted, rejected or withdrawn elsewhere. Nothing more is sent under these ids. */
  get decisions(): ReadonlyMap<string, Decision> {
    return this.#decided;
  }

  /** The edits of each accepted suggestion, by the id that its follow-up has. */
  get acceptedByFollowUp(): ReadonlyMap<string, readonly EditText[]> {
    return new Map([...this.#decided].filter(([, { accepted }]) => accepted).map(([id, { edits }]) => [followUpId(id), edits]));
  }

  /** Local state that is newer than the page's list. Empty edits mean withdrawn or decided. */
  get latest(): ReadonlyMap<string, SuggestedEdit[]> {
    const latest = new Map(this.#unlisted);
    for (const [id, { edits }] of this.#waiting) latest.set(id, edits);
    for (const id of this.#decided.keys()) latest.set(id, []);
    return latest;
  }

  /** Adds a suggestion from storage. An earlier page may have closed while sending it. */
  addLoaded({ thread, edits, had }: StoredSuggestion): void {
    if (this.#waiting.has(thread)) return;
    if (had) this.#acknowledged.set(thread, had);
    this.#unsure.add(thread);
    this.#waiting.set(thread, { edits, json: JSON.stringify(edits), held: null });
    this.#tried.add(thread);
    this.#loaded.add(thread);
  }

  get hasLoaded(): boolean {
    return this.#loaded.size > 0;
  }

  get loadedIds(): string[] {
    return [...this.#loaded];
  }

  /** Refreshes these ids from storage, because the tab that made them may have edited or sent them. */
  refreshLoaded(ids: readonly string[], stored: readonly Suggestion[]): void {
    const now = new Map(stored.map(({ thread, edits }) => [thread, edits]));
    for (const thread of ids.filter((name) => this.#loaded.has(name))) {
      const edits = now.get(thread);
      const waiting = this.#waiting.get(thread);
      if (!edits) this.#waiting.delete(thread);
      else if (waiting && waiting.json !== JSON.stringify(edits)) this.#waiting.set(thread, { edits, json: JSON.stringify(edits), held: null });
      if (!edits) this.#loaded.delete(thread);
    }
  }

  /** Records that the server already has a suggestion. `same` means that it matches the local version. */
  markOnServer({ thread, edits }: Suggestion, same: boolean): void {
    this.#tried.add(thread);
    if (same && !this.#waiting.has(thread)) this.#acknowledged.set(thread, edits);
  }

  confirmedEdits(thread: string): SuggestedEdit[] | undefined {
    return this.#acknowledged.get(thread);
  }

  /** Sets a suggestion's current state. Empty edits withdraw it. */
  set({ thread, edits }: Suggestion): void {
    this.#loaded.delete(thread);
    const json = JSON.stringify(edits);
    const waiting = this.#waiting.get(thread);
    if (waiting?.json === json) return;
    const isNothing = edits.length === 0 && (!this.#tried.has(thread) || this.#decided.has(thread));
    const had = this.#acknowledged.get(thread);
    if (isNothing || (!this.#unsure.has(thread) && JSON.stringify(had) === json)) {
      if (waiting) this.#remove(thread);
      return;
    }
    this.#waiting.set(thread, { edits, json, held: null });
    void this.#store.put({ thread, edits, had });
  }

  /** Returns the next request's suggestions. A `limit` of 1 isolates a refused suggestion. */
  batch(limit = MAX_BATCH): Suggestion[] {
    const batch: Suggestion[] = [];
    let size = 0;
    for (const [thread, { edits, json, held }] of this.#waiting) {
      if (held !== null || this.#decided.has(thread)) continue;
      size += json.length;
      if (batch.length === limit || (batch.length > 0 && size > MAX_BODY_LENGTH)) break;
      batch.push({ thread, edits });
    }
    return batch;
  }

  markSent(batch: readonly Suggestion[]): void {
    for (const { thread } of batch) {
      this.#tried.add(thread);
      this.#unsure.add(thread);
    }
  }

  /** Records the server's result for a suggestion that was sent with `edits`. */
  recordResult(suggestion: Suggestion, result: SuggestResult, edits: SuggestedEdit[]): void {
    const { thread } = suggestion;
    if (result === "outdated") {
      this.hold(suggestion, result);
    } else if (result === "kept") {
      this.#acknowledged.set(thread, edits);
      this.#unsure.delete(thread);
      this.#unlisted.set(thread, edits);
      if (this.#isCurrent(suggestion)) this.#remove(thread);
    } else {
      this.#decide(thread, result);
    }
  }

  /** Stops resending a suggestion until it changes or is released. */
  hold(suggestion: Suggestion, reason: HoldReason): void {
    const waiting = this.#waiting.get(suggestion.thread);
    if (waiting && this.#isCurrent(suggestion)) waiting.held = reason;
  }

  release(reason: HoldReason): void {
    for (const waiting of this.#waiting.values()) if (waiting.held === reason) waiting.held = null;
  }

  /** Takes the page's thread list, which may be older than the local state. */
  onThreads(threads: readonly LiveThread[]): void {
    for (const { id, suggestion } of threads) {
      if (!suggestion?.mine) continue;
      const { state, edits } = suggestion;
      if (state !== "open") this.#decide(id, { accepted: state === "accepted", edits });
      else if (isSameText(this.#unlisted.get(id), edits)) this.#unlisted.delete(id);
    }
  }

  /** Moves anything typed since a decision to a new id. The editor does this itself for the ids in `typed`. */
  splitFollowUps(typed: ReadonlySet<string>): void {
    for (const [id, { edits }] of this.#waiting) {
      const decision = this.#decided.get(id);
      if (!decision || typed.has(id)) continue;
      const since = editsNotIn(edits, decision.edits).flatMap((edit) => (decision.accepted ? onAcceptedText(edit, decision) : [edit]));
      const wasLoaded = this.#loaded.has(id);
      if (since.length > 0) this.set({ thread: followUpId(id), edits: since });
      if (since.length > 0 && wasLoaded) this.#loaded.add(followUpId(id));
      this.#remove(id);
    }
  }

  async drop(gone: readonly Suggestion[]): Promise<void> {
    const ids = gone.map(({ thread }) => thread);
    for (const id of ids) this.#waiting.delete(id);
    for (const id of ids) this.#loaded.delete(id);
    await this.#store.remove(ids);
  }

  /** Whether the suggestion is unchanged since it was sent. */
  #isCurrent({ thread, edits }: Suggestion): boolean {
    return this.#waiting.get(thread)?.json === JSON.stringify(edits);
  }

  #decide(id: string, decision: Decision): void {
    this.#decided.set(id, decision);
    this.#unlisted.delete(id);
  }

  #remove(id: string): void {
    this.#waiting.delete(id);
    this.#loaded.delete(id);
    void this.#store.remove([id]);
  }
}

/** Rewrites an edit to apply on top of the accepted text. */
function onAcceptedText(edit: SuggestedEdit, { edits }: Decision): SuggestedEdit[] {
  const before = edits.find(({ original }) => original !== "" && edit.original.includes(original));
  const original = before ? edit.original.replace(before.original, () => before.replacement) : edit.original;
  return original === edit.replacement ? [] : [{ ...edit, original }];
}

/** Compares text only, because the server may encode positions differently. */
function isSameText(some: readonly SuggestedEdit[] | undefined, others: readonly SuggestedEdit[]): boolean {
  return (
    some?.length === others.length &&
    some.every((edit, n) => edit.original === others[n]!.original && edit.replacement === others[n]!.replacement)
  );
}
