// Labelling, listing and removing offline copies.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import { listCopies, removeOtherAccounts, removeSynced } from "../../../src/sync/offline/copies.ts";
import { removeOtherTeams } from "../../../src/features/offline/lost-access.ts";
import { SuggestionStore } from "../../../src/sync/suggestions/store.ts";
import { OfflineCopy } from "../../../src/sync/offline/copy.ts";
import { storedAccounts, OfflineStore, countUnsentChanges } from "../../../src/sync/offline/store.ts";
import { LABEL, newAccount, visit } from "../../support/offline-fixture.ts";

/** Lists each copy's title, completeness and unsent count. */
const listed = async (account: string) => (await listCopies(account)).map(({ label, complete, unsent }) => [label?.title, complete, unsent]);

test("copies list their label, last known state and unsent changes", async () => {
  const account = newAccount();
  const sent = await visit(account, "sent", { label: { ...LABEL, title: "Sent" } });
  sent.text.insert(0, "all of it");
  sent.committed([...sent.pending]);
  sent.copy.relabel({ mode: "suggesting", threads: '["a thread"]' });
  await sent.copy.close();
  const kept = await visit(account, "kept", { label: { ...LABEL, number: 2, title: "Kept" } });
  kept.text.insert(0, "a");
  kept.text.insert(1, "b");
  await kept.copy.close();
  const drafts = new SuggestionStore(account, "kept");
  await drafts.put({ thread: "s", edits: [] });
  await drafts.close();
  assert.deepEqual(await listed(account), [["Kept", true, 3], ["Sent", true, 0]]);
  const label = (await listCopies(account))[1]!.label!;
  assert.deepEqual([label.team, label.design, label.mode, label.threads], ["payments", 1, "suggesting", '["a thread"]']);
  assert.ok(Date.now() - label.synced! < 60_000);
  // Renamed, and opened again.
  await (await visit(account, "sent", { label: { ...LABEL, title: "Renamed" } })).copy.close();
  assert.deepEqual(await listed(account), [["Kept", true, 3], ["Renamed", true, 0]]);
});

test("label updates made before the store opens are not lost", async () => {
  const account = newAccount();
  const copy = new OfflineCopy({ account, proposal: "p", doc: new Y.Doc(), label: LABEL, mode: "writing", unsent: () => 0, synced: () => true });
  copy.relabel({ mode: "reading", threads: '["a thread"]' });
  await copy.load();
  await copy.close();
  const label = (await listCopies(account))[0]?.label;
  assert.deepEqual([label?.mode, label?.threads], ["reading", '["a thread"]']);
});

test("relabelling with a stored row does not restore its stale fields", async () => {
  const account = newAccount();
  await (await visit(account)).copy.close();
  const then = (await listCopies(account))[0]!.label!;
  const store = await OfflineStore.open(account);
  await store.relabel("p", { threads: '["since"]', synced: 1 });
  store.close();
  await (await visit(account, "p", { label: then, away: true })).copy.close();
  const now = (await listCopies(account))[0]!.label!;
  assert.deepEqual([now.threads, now.synced, now.title], ['["since"]', 1, "Ledger"]);
});

test("a copy is listed and shown only once it is complete", async () => {
  const account = newAccount();
  const server = new Y.Doc();
  server.getText("content").insert(0, "whole");
  const first = await visit(account, "p", { away: true });
  first.copy.addRemote(Y.encodeStateAsUpdate(server));
  await first.copy.close();
  assert.deepEqual(await listed(account), []);
  const second = await visit(account);
  assert.deepEqual([second.found, second.text.toString()], [false, ""]);
  second.copy.addRemote(Y.encodeStateAsUpdate(server));
  await second.copy.close();
  const third = await visit(account, "p", { away: true });
  assert.deepEqual([third.found, third.text.toString()], [true, "whole"]);
  await third.copy.close();
});

test("removal drops synced content, holds while the page is open, and spares unsent changes", async () => {
  const account = newAccount();
  const [open, unsaved] = [await visit(account, "open"), await visit(account, "unsaved")];
  open.text.insert(0, "o");
  open.committed([...open.pending]);
  unsaved.text.insert(0, "u");
  for (const page of [open, unsaved]) await page.copy.flush();
  await removeSynced(account);
  assert.equal((await listed(account)).length, 1);
  // Partial content would be shown as the whole text.
  open.text.insert(1, "p");
  await open.written();
  assert.equal(open.copy.available, false, "what is typed now cannot be read without this page");
  assert.equal(await countUnsentChanges(account), 2, "but it is there to be sent");
  open.committed([...open.pending]);
  for (const page of [open, unsaved]) await page.copy.close();
  assert.deepEqual(await listed(account), [["Ledger", true, 1]]);
  const again = await visit(account, "open", { away: true });
  assert.deepEqual([again.found, again.text.toString()], [false, ""]);
  assert.equal((await visit(account, "unsaved")).text.toString(), "u");
});

test("copies of teams that allow none are removed, except unsent changes and what the server does not know", async (t) => {
  const account = newAccount();
  for (const team of ["payments", "ledger"]) {
    for (const state of ["sent", "unsent", "unknown"]) {
      const page = await visit(account, `${team} ${state}`, { label: { ...LABEL, team, title: `${team} ${state}` } });
      page.text.insert(0, "text");
      if (state !== "unsent") page.committed([...page.pending]);
      await page.copy.close();
    }
  }
  t.mock.method(globalThis, "fetch", async (_: unknown, { body }: { body: string }): Promise<Response> => {
    const { subjects } = JSON.parse(body) as { subjects: { id: string }[] };
    return Response.json(subjects.map(({ id }) => (id.endsWith("unknown") ? "unknown" : "kept")));
  });
  await removeOtherTeams(account, ["payments"]);
  const titles = (await listed(account)).map(([title]) => title);
  assert.deepEqual(titles.sort(), ["ledger unknown", "ledger unsent", "payments sent", "payments unknown", "payments unsent"]);
});

test("without permission for copies a page stores nothing, reports it, and removes an earlier copy once synced", async () => {
  const account = newAccount();
  const before = await visit(account);
  before.text.insert(0, "before");
  await before.copy.close();
  const page = await visit(account, "p", { label: null });
  assert.deepEqual([page.text.toString(), page.pending.size, page.copy.available], ["before", 1, false]);
  page.text.insert(6, ", after");
  page.copy.addRemote(Y.encodeStateAsUpdate(page.doc));
  assert.equal(await countUnsentChanges(account), 1, "what is typed now is in the page only");
  page.committed([...page.pending]);
  page.pending.clear();
  await page.copy.close();
  assert.deepEqual(await listed(account), []);
  const next = await visit(account, "p", { label: null });
  assert.deepEqual([next.text.toString(), next.found], ["", false]);
  const drafts = new SuggestionStore(account, "p", undefined, false);
  await drafts.put({ thread: "s", edits: [] });
  assert.deepEqual([drafts.available, drafts.pendingWrites, await countUnsentChanges(account)], [false, 0, 0]);
  await drafts.close();
});

test("a signed-out account leaves only its unsent changes", async () => {
  const [gone, writes, here] = [newAccount(), newAccount(), newAccount()];
  for (const account of [gone, writes, here]) await (await visit(account, "sent")).copy.close();
  const unsaved = await visit(writes, "unsaved");
  unsaved.text.insert(0, "u");
  await unsaved.copy.close();
  await removeOtherAccounts(here);
  assert.deepEqual(await listed(here), [["Ledger", true, 0]]);
  assert.deepEqual(await listed(writes), [["Ledger", true, 1]]);
  assert.ok(!(await storedAccounts()).includes(gone));
  // With no one signed in, the last user's copies go too.
  await removeOtherAccounts(null);
  const left = await storedAccounts();
  assert.deepEqual([left.includes(here), left.includes(writes)], [false, true]);
});
