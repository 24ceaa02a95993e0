/** One document's offline copy. Local changes are stored immediately and server updates in batches. */
import * as Y from "yjs";

import type { CopyLabel, Mode } from "../../base/contract/contract.ts";
import { COMPACT_AT, OfflineStore, type StoredCopy, type LabelUpdate, type UnsentRow } from "./store.ts";

/** Server updates can wait, because losing them only costs a download. */
const BATCH_MS = 500;

export interface CopyOptions {
  account: string;
  proposal: string;
  doc: Y.Doc;
  /** Null if the team allows no offline copies. Then only changes left by earlier pages are handled. */
  label: CopyLabel | null;
  mode: Mode;
  /** Returns the number of unacknowledged changes. */
  unsent: () => number;
  /** Whether the server's full text has arrived. */
  synced: () => boolean;
  /** Called after each write of a local change, successful or not. */
  onWritten?: () => void;
}

/** If storage is unavailable or not allowed, it stores nothing and `available` is false. */
export class OfflineCopy {
  /** Writes in progress, which would not yet survive closing the page. */
  pendingWrites = 0;
  #isUsable: boolean;
  #store: OfflineStore | null = null;
  #incoming: Uint8Array[] = [];
  #flushTimer: ReturnType<typeof setTimeout> | undefined;
  #lastId = 0;
  #isRevoked = false;
  #hasChanges = false;
  /** The time of the last full sync, if not yet stored. */
  #syncedAt: number | null = null;
  readonly #labelUpdate: LabelUpdate = {};
  readonly #options: CopyOptions;
  readonly #account: string;
  readonly #proposal: string;
  readonly #doc: Y.Doc;

  constructor(options: CopyOptions) {
    this.#options = options;
    this.#account = options.account;
    this.#proposal = options.proposal;
    this.#doc = options.doc;
    this.#isUsable = options.label !== null;
  }

  /** Also false while the browser has cut the connection to storage. Changes made meanwhile are stored once it is back. */
  get available(): boolean {
    return this.#isUsable && !this.#store?.isLost;
  }

  /** Whether the team allows offline copies. */
  get #allowed(): boolean {
    return this.#options.label !== null;
  }

  /** Applies the copy to the document, with `this` as origin. Returns the unacknowledged changes and whether a full text was found. */
  async load(): Promise<{ unsent: string[]; found: boolean }> {
    try {
      // Not awaited, so that changes made or received before storage opens queue behind this load.
      const store = (this.#store = new OfflineStore(this.#account));
      const { label, mode } = this.#options;
      if (!label) {
        await store.removeIfSynced(this.#proposal);
        return this.#apply(await store.load(this.#proposal));
      }
      const stored = await store.labelAndLoad(this.#proposal, label, { mode, ...this.#labelUpdate });
      stored.written.catch(this.#onFailure);
      return this.#apply(stored);
    } catch {
      this.#onFailure();
      return { unsent: [], found: false };
    }
  }

  /** Applies what other tabs have stored since, and returns the ids of all unacknowledged changes in storage. */
  async reload(): Promise<string[]> {
    try {
      return this.#store ? this.#apply(await this.#store.load(this.#proposal)).unsent : [];
    } catch {
      this.#onFailure();
      return [];
    }
  }

  #apply({ label, known, unsent }: StoredCopy): { unsent: string[]; found: boolean } {
    // An incomplete copy is useless, and the server sends the full text anyway.
    const whole = label === null || label.synced === null ? [] : known;
    Y.transact(
      this.#doc,
      () => {
        for (const update of whole) Y.applyUpdate(this.#doc, update, this);
        for (const row of unsent) Y.applyUpdate(this.#doc, row.update, this);
      },
      this,
      false,
    );
    return { unsent: unsent.map((row) => row.id), found: whole.length > 0 };
  }

  nextId(): string {
    this.#lastId += 1;
    // Each page has its own Yjs client id, so this is unique across the account's tabs.
    return `${this.#doc.clientID}-${this.#lastId.toString().padStart(9, "0")}`;
  }

  /** Starts storing a local change until `markCommitted` is called for it. */
  addLocal(id: string, update: Uint8Array): void {
    if (!this.#store || !this.#allowed) return;
    // The text must be stored before its first change, or a later page could not tell what the change replaced.
    if (!this.#hasChanges) void this.flush();
    this.#hasChanges = true;
    void this.#write(this.#store, { proposal: this.#proposal, id, update });
  }

  async #write(store: OfflineStore, row: UnsentRow): Promise<void> {
    this.pendingWrites += 1;
    // If another page removed the copy, the change can no longer be shown offline, but it stays on disk to be sent.
    await store.addUnsent(row).then((exists) => (this.#isUsable &&= exists), this.#onFailure);
    this.pendingWrites -= 1;
    this.#options.onWritten?.();
  }

  isFromThisPage(id: string): boolean {
    return id.startsWith(`${this.#doc.clientID}-`);
  }

  /** Queues a server update for storage. */
  addRemote(update: Uint8Array): void {
    if (!this.#store || !this.#allowed) return;
    // Checked now, because the connection may be lost by the time of the write.
    if (this.#options.synced()) this.#syncedAt = Date.now();
    this.#incoming.push(update);
    this.#flushTimer ??= setTimeout(() => void this.flush(), BATCH_MS);
  }

  markCommitted(ids: string[]): void {
    if (ids.length > 0) this.#store?.markCommitted(this.#proposal, ids).catch(this.#onFailure);
  }

  /** Records a new mode or thread list. */
  relabel(change: LabelUpdate): void {
    // Storage may not be open yet.
    Object.assign(this.#labelUpdate, change);
    this.#store?.relabel(this.#proposal, change).catch(this.#onFailure);
  }

  /** Writes queued updates, and merges rows when there are many. */
  async flush(): Promise<void> {
    clearTimeout(this.#flushTimer);
    this.#flushTimer = undefined;
    const updates = this.#incoming.splice(0);
    if (!this.#store) return;
    try {
      if (!this.#allowed) {
        // Changes left by an earlier page may have been sent by now.
        if (this.#options.unsent() === 0) await this.#store.removeIfSynced(this.#proposal);
        return;
      }
      const synced = this.#options.synced() ? Date.now() : this.#syncedAt;
      this.#syncedAt = null;
      if (updates.length > 0 || synced !== null) await this.#store.addKnown(this.#proposal, updates, synced);
      if (!this.#store || (await this.#store.countKnown(this.#proposal)) < COMPACT_AT) return;
      // The full state can replace `known` only while nothing is unsent. It also drops what Yjs has garbage-collected.
      if (this.#options.unsent() === 0) await this.#store.compact(this.#proposal, Y.encodeStateAsUpdate(this.#doc));
    } catch {
      this.#onFailure();
    }
  }

  /** Removes the text of a user who may no longer read it. Their unsent changes stay. */
  revoke(): void {
    if (this.#isRevoked) return;
    this.#isRevoked = true;
    this.#store?.revoke(this.#proposal).catch(this.#onFailure);
  }

  async discard(ids: string[]): Promise<void> {
    await this.#store?.discard(this.#proposal, ids);
  }

  /** Flushes and closes the store. */
  async close(): Promise<void> {
    await this.flush();
    this.#store?.close();
    this.#store = null;
  }

  /** Storage is full, forbidden or wiped by another tab. The status then says that changes are only in this page. */
  readonly #onFailure = (): void => {
    // A lost connection may come back.
    if (this.#store?.isLost) return;
    this.#isUsable = false;
    this.#store = null;
  };
}
