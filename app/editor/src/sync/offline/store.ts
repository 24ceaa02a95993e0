/**
 * Offline copies in IndexedDB, with one database per account so that sign-out can delete it whole. `known` holds what the server has. `unsent` and
 * `suggestions` hold what it has not acknowledged, kept separate so that they can be counted, resent or discarded. `labels` identify the copies; server
 * content is stored only for a labelled copy, so a removed copy cannot come back in pieces. This module does not import Yjs, because the sign-out page
 * loads it alone.
 */
import type { CopyLabel, Mode, SuggestedEdit } from "../../base/contract/contract.ts";
import { Database } from "./database.ts";
import { persistOnce } from "./persistence.ts";

/** Update rows are merged at this count, before loading gets slow. */
export const COMPACT_AT = 200;

const KNOWN = "known";
const UNSENT = "unsent";
const SUGGESTIONS = "suggestions";
const LABELS = "labels";
/** 1: `known` and `unsent`; 2: `suggestions` too; 3: `labels`. */
const VERSION = 3;
const BY_PROPOSAL = "proposal";
/** Flushes to disk, for what may be the only copy. */
const STRICT: IDBTransactionOptions = { durability: "strict" };

interface KnownRow {
  proposal: string;
  update: Uint8Array;
}

/** An unacknowledged change. */
export interface UnsentRow {
  proposal: string;
  /** Unique within the account. */
  id: string;
  /** The Yjs update. */
  update: Uint8Array;
}

/** An unacknowledged suggestion. */
export interface SuggestionRow {
  proposal: string;
  id: string;
  /** Empty if the suggestion is withdrawn. */
  edits: SuggestedEdit[];
}

/** Identifies a copy and records its proposal's last known state. */
export interface LabelRow extends CopyLabel {
  proposal: string;
  mode: Mode;
  /** JSON for `EditorHandle.setThreads`. */
  threads: string;
  /** When it was last fully synced, in ms. 0 means unknown, and null means never, so the text is incomplete. */
  synced: number | null;
}

export interface StoredCopy {
  label: LabelRow | null;
  /** Updates that the server has. */
  known: Uint8Array[];
  unsent: UnsentRow[];
}

/** The label fields that change while a proposal is open. */
export type LabelUpdate = Partial<Pick<LabelRow, "mode" | "threads">>;

/** Accounts that have signed out on this page. */
const signedOut = new Set<string>();

export class OfflineStore {
  readonly #db: Database;

  /** Starts opening or creating the account's database. Every call rejects if storage is unavailable or the account has signed out. */
  constructor(account: string) {
    this.#db = new Database((isReopen) => connect(account, isReopen));
  }

  /** Like the constructor, but waits until the database is open. */
  static async open(account: string): Promise<OfflineStore> {
    const store = new OfflineStore(account);
    await store.#db.ready;
    return store;
  }

  /** Whether the browser has cut the connection. Writes then wait until it is back. */
  get isLost(): boolean {
    return this.#db.isLost;
  }

  async load(proposal: string): Promise<StoredCopy> {
    return this.#db.run([KNOWN, UNSENT, LABELS], "readonly", async (tx) => {
      const label = requestResult<LabelRow | undefined>(tx.objectStore(LABELS).get(proposal));
      return { ...(await loadRows(tx, proposal)), label: (await label) ?? null };
    });
  }

  async labels(): Promise<LabelRow[]> {
    return this.#db.run(LABELS, "readonly", (tx) => requestResult<LabelRow[]>(tx.objectStore(LABELS).getAll()));
  }

  /**
   * Creates or updates a copy's label and returns its stored content. Both share one transaction, because each round trip is slow while a page loads.
   * `written` resolves when the label is on disk.
   */
  async labelAndLoad(proposal: string, label: CopyLabel, seen: LabelUpdate & Pick<LabelRow, "mode">): Promise<StoredCopy & { written: Promise<void> }> {
    // Picks fields by name, because the argument may be a stored row with stale extra fields.
    const { team, teamName, design, number, title } = label;
    const row = { proposal, team, teamName, design, number, title, ...seen };
    return this.#db.run([KNOWN, UNSENT, LABELS], "readwrite", async (tx) => {
      const written = transactionDone(tx);
      // The failure also rejects the read below, and then no caller receives this promise.
      written.then(persistOnce, () => undefined);
      const count = tx.objectStore(KNOWN).index(BY_PROPOSAL).count(proposal);
      const labelled = new Promise<LabelRow>((resolve) => {
        changeLabel(tx, proposal, (before) => {
          // Content without a label predates labels: it is complete, but its sync time is unknown.
          const after = { threads: "[]", synced: count.result > 0 ? 0 : null, ...before, ...row };
          resolve(after);
          return after;
        });
      });
      // Awaited first, because a failed transaction rejects this but never resolves `labelled`.
      const rows = await loadRows(tx, proposal);
      return { ...rows, label: await labelled, written };
    });
  }

  /** Updates a copy's label, if it has one. */
  async relabel(proposal: string, change: Partial<Omit<LabelRow, "proposal">>): Promise<void> {
    return this.#db.run(LABELS, "readwrite", async (tx) => {
      changeLabel(tx, proposal, (before) => before && { ...before, ...change });
      await transactionDone(tx);
    });
  }

  /** Stores a local change durably. Returns whether the copy still exists; without it the change can be sent but not displayed. */
  async addUnsent(row: UnsentRow): Promise<boolean> {
    return this.#db.run([UNSENT, LABELS], "readwrite", async (tx) => {
      tx.objectStore(UNSENT).put(row);
      const label = tx.objectStore(LABELS).getKey(row.proposal);
      // Commits now so that the write no longer depends on the page.
      tx.commit();
      await transactionDone(tx);
      persistOnce();
      return label.result !== undefined;
    }, STRICT);
  }

  /** Stores server updates if the copy is labelled. `synced` is set when they make it complete. */
  async addKnown(proposal: string, updates: Uint8Array[], synced: number | null): Promise<void> {
    return this.#db.run([KNOWN, LABELS], "readwrite", async (tx) => {
      changeLabel(tx, proposal, (label) => {
        if (!label) return undefined;
        for (const update of updates) tx.objectStore(KNOWN).add({ proposal, update } satisfies KnownRow);
        return synced === null ? undefined : { ...label, synced };
      });
      await transactionDone(tx);
    });
  }

  /** Moves acknowledged changes to `known`, or drops them if the copy is not labelled. */
  async markCommitted(proposal: string, ids: string[]): Promise<void> {
    return this.#db.run([KNOWN, UNSENT, LABELS], "readwrite", async (tx) => {
      const unsent = tx.objectStore(UNSENT);
      let isLabelled = false;
      const label = tx.objectStore(LABELS).getKey(proposal);
      label.onsuccess = () => (isLabelled = label.result !== undefined);
      for (const id of ids) {
        const key = [proposal, id];
        const request: IDBRequest<UnsentRow | undefined> = unsent.get(key);
        request.onsuccess = () => {
          if (!request.result) return;
          if (isLabelled) tx.objectStore(KNOWN).add({ proposal, update: request.result.update } satisfies KnownRow);
          unsent.delete(key);
        };
      }
      await transactionDone(tx);
    });
  }

  async countKnown(proposal: string): Promise<number> {
    return this.#db.run(KNOWN, "readonly", (tx) => {
      return requestResult(tx.objectStore(KNOWN).index(BY_PROPOSAL).count(proposal));
    });
  }

  /** Replaces all known updates with one merged update. */
  async compact(proposal: string, merged: Uint8Array): Promise<void> {
    return this.#db.run(KNOWN, "readwrite", async (tx) => {
      deleteRows(tx, KNOWN, proposal, () => tx.objectStore(KNOWN).add({ proposal, update: merged } satisfies KnownRow));
      await transactionDone(tx);
    });
  }

  /** Removes a copy unless it has unacknowledged changes or suggestions. Returns whether it was removed. */
  async removeIfSynced(proposal: string): Promise<boolean> {
    return this.#db.run([KNOWN, UNSENT, SUGGESTIONS, LABELS], "readwrite", async (tx) => {
      let gone = false;
      const [unsent, suggestions] = [UNSENT, SUGGESTIONS].map((name) => tx.objectStore(name).index(BY_PROPOSAL).count(proposal));
      // Requests complete in order, so both counts are ready.
      suggestions!.onsuccess = () => {
        gone = unsent!.result + suggestions!.result === 0;
        if (gone) deleteRows(tx, KNOWN, proposal, () => tx.objectStore(LABELS).delete(proposal));
      };
      await transactionDone(tx);
      return gone;
    });
  }

  /** Removes a copy's text and label even if it has unacknowledged changes, which stay. */
  async revoke(proposal: string): Promise<void> {
    return this.#db.run([KNOWN, LABELS], "readwrite", async (tx) => {
      deleteRows(tx, KNOWN, proposal, () => tx.objectStore(LABELS).delete(proposal));
      await transactionDone(tx);
    });
  }

  /** Lists the proposals that have a label or any text, since the earliest copies had no labels. */
  async storedProposals(): Promise<string[]> {
    return this.#db.run([KNOWN, LABELS], "readonly", async (tx) => {
      const found = new Set<IDBValidKey>();
      const cursor = tx.objectStore(KNOWN).index(BY_PROPOSAL).openKeyCursor(null, "nextunique");
      cursor.onsuccess = () => cursor.result && (found.add(cursor.result.key), cursor.result.continue());
      const labelled = tx.objectStore(LABELS).getAllKeys();
      await transactionDone(tx);
      return [...new Set([...found, ...labelled.result])].map(String);
    });
  }

  /** Returns a copy's size and its number of unacknowledged changes and suggestions. */
  async measure(proposal: string): Promise<{ bytes: number; unsent: number }> {
    return this.#db.run([KNOWN, UNSENT, SUGGESTIONS], "readonly", async (tx) => {
      const of = <Row>(name: string) => requestResult<Row[]>(tx.objectStore(name).index(BY_PROPOSAL).getAll(proposal));
      const [known, unsent, suggestions] = await Promise.all([of<KnownRow>(KNOWN), of<UnsentRow>(UNSENT), of<SuggestionRow>(SUGGESTIONS)]);
      const bytes = [...known, ...unsent].reduce((sum, { update }) => sum + update.byteLength, 0);
      return { bytes: bytes + JSON.stringify(suggestions).length - "[]".length, unsent: unsent.length + suggestions.length };
    });
  }

  /** Deletes unsent changes by id, because another tab may have added more. */
  async discard(proposal: string, ids: string[]): Promise<void> {
    return this.#db.run(UNSENT, "readwrite", async (tx) => {
      for (const id of ids) tx.objectStore(UNSENT).delete([proposal, id]);
      await transactionDone(tx);
    }, STRICT);
  }

  async loadSuggestions(proposal: string): Promise<SuggestionRow[]> {
    return this.#db.run(SUGGESTIONS, "readonly", (tx) => requestResult(tx.objectStore(SUGGESTIONS).index(BY_PROPOSAL).getAll(proposal)));
  }

  /** Stores a suggestion durably. */
  async putSuggestion(row: SuggestionRow): Promise<void> {
    return this.#db.run(SUGGESTIONS, "readwrite", async (tx) => {
      tx.objectStore(SUGGESTIONS).put(row);
      tx.commit();
      await transactionDone(tx);
      persistOnce();
    }, STRICT);
  }

  async removeSuggestions(proposal: string, ids: string[]): Promise<void> {
    return this.#db.run(SUGGESTIONS, "readwrite", async (tx) => {
      for (const id of ids) tx.objectStore(SUGGESTIONS).delete([proposal, id]);
      await transactionDone(tx);
    });
  }

  /** Counts the account's unacknowledged changes and suggestions. */
  async countUnsent(): Promise<number> {
    return this.#db.run([UNSENT, SUGGESTIONS], "readonly", async (tx) => {
      const counts = await Promise.all([UNSENT, SUGGESTIONS].map((name) => requestResult(tx.objectStore(name).count())));
      return counts.reduce((sum, count) => sum + count, 0);
    });
  }

  /** Returns the proposals with unacknowledged changes or suggestions. */
  async unsentProposals(): Promise<string[]> {
    return this.#db.run([UNSENT, SUGGESTIONS], "readonly", async (tx) => {
      const keys = await Promise.all([UNSENT, SUGGESTIONS].map((name) => requestResult(tx.objectStore(name).getAllKeys())));
      return [...new Set(keys.flat().map((key) => String((key as IDBValidKey[])[0])))];
    });
  }

  /** Closes the database after running transactions finish. */
  close(): void {
    this.#db.close();
  }
}

/** Counts an account's changes that exist only on this device. Returns 0 if storage is unavailable. */
export async function countUnsentChanges(account: string): Promise<number> {
  try {
    const store = await OfflineStore.open(account);
    const count = await store.countUnsent();
    store.close();
    return count;
  } catch {
    return 0;
  }
}

/** Deletes an account's copies, including unsent changes. Check `countUnsentChanges` first. */
export async function wipe(account: string): Promise<void> {
  await requestResult(indexedDB.deleteDatabase(databaseName(account)));
}

/** Wipes the account and stops this page's background work from recreating its database. */
export async function wipeOnSignOut(account: string): Promise<void> {
  signedOut.add(account);
  await wipe(account);
}

export async function storedAccounts(): Promise<string[]> {
  const names = (await indexedDB.databases()).map(({ name = "" }) => name);
  return names.filter((name) => name.startsWith(databaseName(""))).map((name) => name.slice(databaseName("").length));
}

/** On a reopen, a missing database means that the user signed out, so it is not recreated. */
async function connect(account: string, isReopen: boolean): Promise<IDBDatabase> {
  if (signedOut.has(account)) throw new Error("signed out");
  const request = indexedDB.open(databaseName(account), VERSION);
  let isMissing = false;
  request.onupgradeneeded = ({ oldVersion }) => {
    isMissing = isReopen;
    if (isMissing) return request.transaction!.abort();
    const db = request.result;
    if (oldVersion < 1) {
      db.createObjectStore(KNOWN, { autoIncrement: true }).createIndex(BY_PROPOSAL, "proposal");
      db.createObjectStore(UNSENT, { keyPath: ["proposal", "id"] }).createIndex(BY_PROPOSAL, "proposal");
    }
    if (oldVersion < 2) db.createObjectStore(SUGGESTIONS, { keyPath: ["proposal", "id"] }).createIndex(BY_PROPOSAL, "proposal");
    if (oldVersion < 3) db.createObjectStore(LABELS, { keyPath: "proposal" });
  };
  return requestResult(request).catch((error: unknown) => {
    throw isMissing ? new Error("deleted") : error;
  });
}

function databaseName(account: string): string {
  return `quorum ${account}`;
}

async function loadRows(tx: IDBTransaction, proposal: string): Promise<Pick<StoredCopy, "known" | "unsent">> {
  const known = requestResult<KnownRow[]>(tx.objectStore(KNOWN).index(BY_PROPOSAL).getAll(proposal));
  const unsent = requestResult<UnsentRow[]>(tx.objectStore(UNSENT).index(BY_PROPOSAL).getAll(proposal));
  return { known: (await known).map((row) => row.update), unsent: await unsent };
}

/** Stores the label that `change` returns, if any. */
function changeLabel(tx: IDBTransaction, proposal: string, change: (before: LabelRow | undefined) => LabelRow | undefined): void {
  const labels = tx.objectStore(LABELS);
  const request: IDBRequest<LabelRow | undefined> = labels.get(proposal);
  request.onsuccess = () => {
    const after = change(request.result);
    if (after) labels.put(after);
  };
}

/** Deletes a proposal's rows and then calls `then`. A row added any earlier would be deleted too. */
function deleteRows(tx: IDBTransaction, store: string, proposal: string, then: () => void): void {
  const request = tx.objectStore(store).index(BY_PROPOSAL).getAllKeys(proposal);
  request.onsuccess = () => {
    for (const key of request.result) tx.objectStore(store).delete(key);
    then();
  };
}

function requestResult<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error("IndexedDB refused"));
  });
}

function transactionDone(tx: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    tx.oncomplete = () => resolve();
    tx.onabort = () => reject(tx.error ?? new DOMException("IndexedDB gave up", "AbortError"));
  });
}
