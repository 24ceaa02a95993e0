// A page's memory of its edits is stored with the offline copy, and a later page follows a colleague's move with it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import * as Y from "yjs";

import * as protocol from "../../../src/sync/connection/protocol.ts";
import type { Doubt } from "../../../src/sync/moves/doubts.ts";
import { removeCopy, revokeCopy } from "../../../src/sync/offline/copies.ts";
import { claimMemories } from "../../../src/sync/offline/move-memories.ts";
import { type MemoryRow, OfflineStore } from "../../../src/sync/offline/store.ts";
import { SharedText } from "../../../src/sync/shared-text.ts";
import { FakeSocket } from "../../support/fake-browser.ts";
import { LABEL, newAccount } from "../../support/offline-fixture.ts";
import { type Connect, relay, Replica, settle } from "../../support/replica.ts";

const LINE = "We will not ship on Friday.\n";

/** Opens the text and lets it hear what the server has. Nothing that the page sends arrives. */
async function open(account: string, connect: Connect, onDoubt?: (doubt: Doubt) => void): Promise<SharedText> {
  const shared = new SharedText({ proposal: "p", account, name: "Bo", mode: "writing", copy: LABEL }, () => undefined, { onDoubt });
  const [line, inbox] = [FakeSocket.last, [] as Uint8Array[]];
  const socket = await connect(inbox);
  await socket.send(protocol.step1(Y.encodeStateVector(new Y.Doc())));
  await socket.close();
  line.open();
  for (const frame of inbox) line.say(frame);
  await shared.ready;
  return shared;
}

/** Bo edits a line and closes the tab, and Ann moves the line without knowing of that. */
async function crossed(isReported: boolean): Promise<{ account: string; connect: Connect }> {
  const [account, connect] = [newAccount(), relay(`${LINE}End.\n`)];
  const shared = await open(account, connect);
  shared.text.delete(LINE.indexOf("not "), 4);
  shared.text.insert(shared.text.toString().indexOf("."), " at noon");
  shared.destroy();
  const ann = new Replica(2, connect, isReported);
  await settle(ann);
  await settle(ann.drag(0, LINE.length, ann.text.length));
  return { account, connect };
}

async function memoriesOf(account: string): Promise<MemoryRow[]> {
  const store = await OfflineStore.open(account);
  const { memories } = await store.labelAndLoad("p", LABEL, { mode: "writing" });
  store.close();
  return memories;
}

test("the next page makes a closed page's edits again where their line has moved", async () => {
  const { account, connect } = await crossed(true);
  const shared = await open(account, connect);
  assert.equal(shared.text.toString(), "End.\nWe will ship on Friday at noon.\n");
  shared.destroy();
});

test("what a sync in the background cannot follow is shown by the next editor, once", async () => {
  const { account, connect } = await crossed(false);
  (await open(account, connect)).destroy();
  for (const expected of [["not", " at noon"], []]) {
    const shown: string[] = [];
    (await open(account, connect, ({ own }) => shown.push(own))).destroy();
    assert.deepEqual(shown, expected);
  }
});

test("the memory goes with the copy, and with discarded changes", async () => {
  const removals: Record<string, (account: string, connect: Connect) => Promise<void>> = {
    revoked: (account) => revokeCopy(account, "p"),
    discarded: async (account, connect) => (await open(account, connect)).discard(),
    async removed(account): Promise<void> {
      const store = await OfflineStore.open(account);
      const { unsent } = await store.load("p");
      await store.markCommitted(
        "p",
        unsent.map(({ id }) => id),
      );
      store.close();
      await removeCopy(account, "p");
    },
  };
  for (const [name, remove] of Object.entries(removals)) {
    const { account, connect } = await crossed(true);
    assert.equal((await memoriesOf(account)).length, 1);
    await remove(account, connect);
    assert.deepEqual(await memoriesOf(account), [], name);
  }
});

test("a closed tab's memory is used by one document at a time", async () => {
  const rows = [{ proposal: "q", tab: "closed", memory: "{}" }];
  const [first, second] = [new Y.Doc(), new Y.Doc()];
  assert.deepEqual([await claimMemories("q", rows, first), await claimMemories("q", rows, second)], [rows, []]);
  first.destroy();
  while ((await claimMemories("q", rows, second)).length === 0) await setImmediate();
  second.destroy();
});
