/**
 * Decides which tab uses a stored memory of edits. Each tab stores its own, and holds a lock while it has the document. A second tab that used
 * the same memory would delete again what the first has brought back with Undo.
 */
import { uuidv4 } from "lib0/random";
import type * as Y from "yjs";

import type { MemoryRow } from "./store.ts";

/** Names this tab's rows. */
export const THIS_TAB: string = uuidv4();

/** Returns this tab's row and those of closed tabs, and keeps other tabs from using them until the document is destroyed. */
export async function claimMemories(proposal: string, rows: readonly MemoryRow[], doc: Y.Doc): Promise<MemoryRow[]> {
  if (doc.isDestroyed) return [];
  // There are no locks without HTTPS.
  if (!("locks" in navigator)) return [...rows];
  const destroyed = new Promise<void>((resolve) => doc.once("destroy", () => resolve()));
  const lock = (tab: string, options: LockOptions): Promise<boolean> =>
    new Promise((resolve) => {
      const hold = (granted: Lock | null): Promise<void> | null => {
        resolve(granted !== null);
        return granted && destroyed;
      };
      navigator.locks.request(`moves ${proposal} ${tab}`, options, hold).catch(() => resolve(false));
    });
  void lock(THIS_TAB, { mode: "shared" });
  const isClaimed = await Promise.all(rows.map(({ tab }) => tab === THIS_TAB || lock(tab, { ifAvailable: true })));
  return rows.filter((_, at) => isClaimed[at]);
}
