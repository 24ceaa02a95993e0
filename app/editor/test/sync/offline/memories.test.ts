// A tab's memory of its edits does not outlast the copy.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";

import { listStoredProposals, removeSynced, revokeCopy } from "../../../src/sync/offline/copies.ts";
import { OfflineStore } from "../../../src/sync/offline/store.ts";
import { LABEL, newAccount } from "../../support/offline-fixture.ts";

const ROW = { proposal: "p", tab: "a", memory: "secret" };

const items = new Map<string, string>();
Object.defineProperty(globalThis, "localStorage", { value: { getItem: items.get.bind(items), setItem: items.set.bind(items) } });

async function openCopy(context: TestContext): Promise<{ account: string; store: OfflineStore }> {
  const account = newAccount();
  const store = await OfflineStore.open(account);
  context.after(() => store.close());
  await (await store.labelAndLoad("p", LABEL, { mode: "writing" })).written;
  return { account, store };
}

test("a memory is committed without waiting, and never written once another tab has removed the copy", async (context) => {
  const { account, store } = await openCopy(context);
  const commit = context.mock.method(IDBTransaction.prototype, "commit");
  const stored = store.putMemory(ROW, []);
  assert.equal(commit.mock.callCount(), 1);
  await stored;
  await revokeCopy(account, "p");
  const put = context.mock.method(IDBObjectStore.prototype, "put");
  await store.putMemory(ROW, []);
  assert.deepEqual([put.mock.callCount(), await listStoredProposals(account)], [0, []]);
});

test("a memory is stored after the removal of another copy", async (context) => {
  const { account, store } = await openCopy(context);
  await store.labelAndLoad("other", LABEL, { mode: "writing" });
  await revokeCopy(account, "other");
  await store.putMemory(ROW, []);
  assert.deepEqual((await store.labelAndLoad("p", LABEL, { mode: "writing" })).memories, [ROW]);
});

test("a memory that was written before the removal became known is listed and removed", async (context) => {
  const { account, store } = await openCopy(context);
  context.mock.method(localStorage, "setItem", () => undefined);
  await revokeCopy(account, "p");
  await store.putMemory(ROW, []);
  assert.deepEqual(await listStoredProposals(account), ["p"]);
  await removeSynced(account);
  assert.deepEqual(await listStoredProposals(account), []);
});
