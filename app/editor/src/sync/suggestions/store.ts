/** Offline storage for one proposal's unacknowledged suggestions. */
import type { SuggestedEdit } from "../../base/contract/contract.ts";
import { OfflineStore, type SuggestionRow } from "../offline/store.ts";
import type { Suggestion } from "./request.ts";

export interface StoredSuggestion extends Suggestion {
  /** The edits that the server last confirmed, which someone may accept in the meantime. */
  had?: SuggestedEdit[] | undefined;
}

/** If storage is unavailable or not allowed, it stores nothing and `available` is false. */
export class SuggestionStore {
  /** Writes in progress, which would not yet survive closing the page. */
  pendingWrites = 0;
  #isUsable: boolean;
  #opened: OfflineStore | null = null;
  readonly #store: Promise<OfflineStore | null>;
  readonly #proposal: string;
  readonly #onWritten: () => void;
  readonly #allowed: boolean;

  /** `onWritten` is called after each write, successful or not. `allowed` is whether the team allows offline copies. */
  constructor(account: string, proposal: string, onWritten: () => void = () => undefined, allowed = true) {
    this.#proposal = proposal;
    this.#allowed = this.#isUsable = allowed;
    this.#onWritten = onWritten;
    this.#store = OfflineStore.open(account).then((store) => (this.#opened = store), this.#onFailure);
  }

  /** Also false while the browser has cut the connection to storage. Suggestions made meanwhile are stored once it is back. */
  get available(): boolean {
    return this.#isUsable && !this.#opened?.isLost;
  }

  async load(): Promise<StoredSuggestion[]> {
    const store = await this.#store;
    const rows: (SuggestionRow & Pick<StoredSuggestion, "had">)[] | null | undefined = await store?.loadSuggestions(this.#proposal).catch(this.#onFailure);
    return (rows ?? []).map(({ id, edits, had }) => ({ thread: id, edits, ...(had && { had }) }));
  }

  async put({ thread, edits, had }: StoredSuggestion): Promise<void> {
    if (!this.#allowed) return;
    this.pendingWrites += 1;
    const store = await this.#store;
    const row = { proposal: this.#proposal, id: thread, edits, had };
    await store?.putSuggestion(row).catch(this.#onFailure);
    this.pendingWrites -= 1;
    this.#onWritten();
  }

  async remove(ids: string[]): Promise<void> {
    const store = await this.#store;
    await store?.removeSuggestions(this.#proposal, ids).catch(this.#onFailure);
  }

  /** Closes the store after running writes finish. */
  async close(): Promise<void> {
    (await this.#store)?.close();
  }

  /** Storage is full, forbidden or wiped by another tab, so continue without it. */
  readonly #onFailure = (): null => {
    // A lost connection may come back.
    if (!this.#opened?.isLost) this.#isUsable = false;
    return null;
  };
}
