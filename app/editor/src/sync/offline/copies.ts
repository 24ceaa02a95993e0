/** Lists and removes an account's offline copies. */
import { accountsOf } from "../../base/session/last-user.ts";
import { storedAccounts, OfflineStore, wipe, type LabelRow } from "./store.ts";

export interface CopySummary {
  proposal: string;
  /** Null if only unsent changes remain. */
  label: LabelRow | null;
  /** Whether the full text is stored, so that it opens offline. */
  complete: boolean;
  bytes: number;
  /** The number of unacknowledged changes and suggestions. */
  unsent: number;
}

/** Lists copies with unsent changes first, then by latest sync. Rejects if storage is unavailable. */
export async function listCopies(account: string): Promise<CopySummary[]> {
  return withStore(account, async (store) => {
    const labels = new Map((await store.labels()).map((label) => [label.proposal, label]));
    const proposals = new Set([...labels.keys(), ...(await store.unsentProposals())]);
    const copies: CopySummary[] = [];
    for (const proposal of proposals) {
      const label = labels.get(proposal) ?? null;
      const complete = label !== null && label.synced !== null;
      const { bytes, unsent } = await store.measure(proposal);
      if (complete || unsent > 0) copies.push({ proposal, label, complete, bytes, unsent });
    }
    return copies.sort((a, b) => Number(b.unsent > 0) - Number(a.unsent > 0) || (b.label?.synced ?? 0) - (a.label?.synced ?? 0));
  });
}

/** Removes the copies that have no unsent changes. */
export async function removeSynced(account: string): Promise<void> {
  await withStore(account, deleteSynced);
}

/** Removes a proposal's copy, unless it has unsent changes. */
export async function removeCopy(account: string, proposal: string): Promise<void> {
  await withStore(account, (store) => store.removeIfSynced(proposal));
}

/** Removes the text of a proposal that the user may no longer read. Their unsent changes stay. */
export async function revokeCopy(account: string, proposal: string): Promise<void> {
  await withStore(account, (store) => store.revoke(proposal));
}

/** Lists the proposals of which this device has a title or any text. */
export async function listStoredProposals(account: string): Promise<string[]> {
  return withStore(account, (store) => store.storedProposals());
}

/** Removes other accounts' fully synced copies. Pass null if no one is signed in. */
export async function removeOtherAccounts(account: string | null): Promise<void> {
  const own = account === null ? [] : accountsOf(account);
  for (const other of await storedAccounts()) {
    if (own.includes(other)) continue;
    const left = await withStore(other, async (store) => {
      await deleteSynced(store);
      return store.countUnsent();
    });
    if (left === 0) await wipe(other);
  }
}

async function deleteSynced(store: OfflineStore): Promise<void> {
  for (const { proposal } of await store.labels()) await store.removeIfSynced(proposal);
}

/** Lists the proposals whose copies belong to none of the teams with these slugs. */
export async function listOutsideTeams(account: string, teams: readonly string[]): Promise<string[]> {
  return withStore(account, async (store) => (await store.labels()).filter(({ team }) => !teams.includes(team)).map(({ proposal }) => proposal));
}

async function withStore<T>(account: string, action: (store: OfflineStore) => Promise<T>): Promise<T> {
  const store = await OfflineStore.open(account);
  try {
    return await action(store);
  } finally {
    store.close();
  }
}
