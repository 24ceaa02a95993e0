/** Fixtures for the tests of offline copies. */
import "fake-indexeddb/auto";
import * as Y from "yjs";

import type { CopyLabel } from "../../src/base/contract/contract.ts";
import { OfflineCopy } from "../../src/sync/offline/copy.ts";

let accounts = 0;
export const newAccount = () => `account-${++accounts}`;

export const LABEL: CopyLabel = { team: "payments", teamName: "Payments", design: 1, number: 1, title: "Ledger" };

/** Opens a document with an offline copy, as the editor does. The server's text has arrived unless `away` is set. */
export async function visit(account: string, proposal = "p", { label = LABEL as CopyLabel | null, away = false, isAway = () => away } = {}) {
  const doc = new Y.Doc();
  const pending = new Set<string>();
  let told: (() => void) | undefined;
  const copy = new OfflineCopy({ account, proposal, doc, label, mode: "writing", unsent: () => pending.size, synced: () => !isAway(), onWritten: () => told?.() });
  const { unsent: ids, found } = await copy.load();
  for (const id of ids) pending.add(id);
  doc.on("update", (update: Uint8Array, origin: unknown) => {
    if (origin === "server") return copy.addRemote(update);
    if (origin === copy) return;
    const id = copy.nextId();
    pending.add(id);
    copy.addLocal(id, update);
  });
  const committed = (ids: string[]) => {
    copy.markCommitted(ids);
    for (const id of ids) pending.delete(id);
  };
  /** Resolves when pending writes are done. */
  const written = () => new Promise<void>((resolve) => (told = resolve));
  return { doc, text: doc.getText("content"), copy, pending, found, committed, written };
}
