// When typing reaches the disk and the server.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fromBase64 } from "lib0/buffer";
import * as encoding from "lib0/encoding";
import * as Y from "yjs";

import type { PageEvent } from "../../src/base/contract/contract.ts";
import { OfflineStore, countUnsentChanges, wipe } from "../../src/sync/offline/store.ts";
import { encodeEdits } from "../../src/sync/suggestions/resolved-edits.ts";
import * as protocol from "../../src/sync/connection/protocol.ts";
import { SharedText } from "../../src/sync/shared-text.ts";
import { FakeSocket, page } from "../support/fake-browser.ts";
import { LABEL, newAccount } from "../support/offline-fixture.ts";

const NOTHING = protocol.step1(Y.encodeStateVector(new Y.Doc()));

/** Returns the frame that acknowledges everything up to `upTo`. */
function committed(upTo: number): Uint8Array {
  const encoder = encoding.createEncoder();
  for (const number of [100, upTo]) encoding.writeVarUint(encoder, number);
  return encoding.toUint8Array(encoder);
}

/** Returns a connected text whose server has requested nothing yet. */
async function opened(server = new Y.Doc()) {
  const account = newAccount();
  const events: PageEvent[] = [];
  const shared = new SharedText({ proposal: "p", account, name: "Ann", mode: "writing", copy: LABEL }, (event) => events.push(event));
  const line = FakeSocket.last;
  line.open();
  line.say(protocol.step2(Y.encodeStateAsUpdate(server)));
  await shared.ready;
  const updates = () => line.sent.filter(([type, step]) => type === 0 && step === 2).length;
  return { account, shared, line, updates, events };
}

function suggest({ text, suggestions }: SharedText, original: string, replacement: string): void {
  const from = text.toString().indexOf(original);
  const edits = encodeEdits(text, [{ from, to: from + original.length, original, replacement }]);
  suggestions.attach({ collect: () => [{ thread: "a", edits }], onSent: () => undefined, onConfirmed: () => undefined, onDecided: () => undefined });
  suggestions.onTyped();
}

test("typing is sent a moment later, or immediately when the page closes", async () => {
  const { account, shared, line, updates } = await opened();
  line.say(NOTHING);
  shared.text.insert(0, "a");
  assert.equal(updates(), 0);
  page.dispatchEvent(new Event("pagehide"));
  assert.equal(updates(), 1);
  assert.equal(await countUnsentChanges(account), 1);
  shared.text.insert(1, "b");
  while (updates() < 2) await new Promise((resolve) => setTimeout(resolve, 1));
  shared.destroy();
});

test("a change carried by the sync reply is stored as known", async () => {
  const { account, shared, line } = await opened();
  shared.text.insert(0, "a");
  line.say(NOTHING);
  line.say(committed(1));
  assert.equal(await countUnsentChanges(account), 0);
  const store = await OfflineStore.open(account);
  const copy = new Y.Doc();
  for (const update of (await store.load("p")).known) Y.applyUpdate(copy, update);
  assert.equal(copy.getText("content").toString(), "a");
  store.close();
  shared.destroy();
});

test("discarded changes are not sent", async () => {
  const { account, shared } = await opened();
  shared.text.insert(0, "a");
  await shared.discard();
  assert.equal(await countUnsentChanges(account), 0);
});

test("refused suggestions count as missing text changes until discarded", async () => {
  const server = new Y.Doc();
  server.getText("content").insert(0, "the cat sat");
  const { account, shared, line } = await opened(server);
  line.say(protocol.step1(Y.encodeStateVector(server)));
  suggest(shared, "cat", "dog");
  const changed = async () => {
    const copy = new Y.Doc();
    Y.applyUpdate(copy, Y.encodeStateAsUpdate(server));
    Y.applyUpdate(copy, fromBase64(await shared.changes()));
    assert.equal(copy.store.pendingStructs, null);
    return copy.getText("content").toString();
  };
  assert.deepEqual([await changed(), shared.fullText], ["the cat sat", "the cat sat"], "on its way");
  shared.suggestions.refused = "closed";
  shared.doc.transact(() => shared.text.insert(11, "."));
  assert.deepEqual([await changed(), shared.fullText], ["the dog sat.", "the dog sat."]);
  assert.equal(shared.text.toString(), "the cat sat.");
  assert.ok((await countUnsentChanges(account)) > 0);
  await shared.discard();
  assert.equal(await countUnsentChanges(account), 0);
});

test("the status counts pending suggestions separately", async () => {
  const { shared, line, events } = await opened();
  line.say(NOTHING);
  shared.text.insert(0, "the cat sat");
  suggest(shared, "cat", "dog");
  shared.suggestions.refused = "closed";
  shared.suggestions.flush();
  const last = events.at(-1);
  assert.ok(last?.type === "status");
  assert.deepEqual([last.pending, last.suggestions], [2, 1]);
  await shared.discard();
});

test("a suggestion on text that the server lacked is resent once it has the text", { timeout: 10_000 }, async () => {
  const { shared, line } = await opened();
  line.say(NOTHING);
  const write = (text: string, frame: number) => {
    shared.text.insert(0, text);
    page.dispatchEvent(new Event("pagehide"));
    return () => line.say(committed(frame));
  };
  write("the cat sat", 2)();
  const { fetch } = globalThis;
  const answers = ["outdated", "kept"];
  globalThis.fetch = async () => Response.json([answers.shift()]);
  suggest(shared, "cat", "dog");
  const until = async (left: number) => {
    while (answers.length > left) await new Promise((resolve) => setTimeout(resolve, 5));
  };
  await until(1);
  write("Now ", 3)();
  await until(0);
  shared.destroy();
  globalThis.fetch = fetch;
});

test("blocked storage does not block the server's text", { timeout: 20_000 }, async () => {
  const account = newAccount();
  (await OfflineStore.open(account)).close();
  const opening = indexedDB.open(`quorum ${account}`);
  await new Promise((resolve) => (opening.onsuccess = resolve));
  const labels = opening.result.transaction("labels", "readwrite").objectStore("labels");
  let isHeld = true;
  const hold = () => void (isHeld && (labels.count().onsuccess = hold));
  hold();
  const server = new Y.Doc();
  server.getText("content").insert(0, "the cat sat");
  const shared = new SharedText({ proposal: "p", account, name: "Ann", mode: "writing", copy: LABEL }, () => undefined);
  FakeSocket.last.open();
  FakeSocket.last.say(protocol.step2(Y.encodeStateAsUpdate(server)));
  await shared.ready;
  assert.equal(shared.text.toString(), "the cat sat");
  isHeld = false;
  shared.destroy();
});

test("a page in the back/forward cache closes its storage and reopens it on return", async () => {
  const { account, shared } = await opened();
  const store = await OfflineStore.open(account);
  shared.text.insert(0, "a");
  page.dispatchEvent(new Event("pagehide"));
  assert.equal(await countUnsentChanges(account), 1);
  page.dispatchEvent(Object.assign(new Event("pagehide"), { persisted: true }));
  let isAnswered = false;
  const counted = store.countUnsent().finally(() => (isAnswered = true));
  assert.deepEqual([await countUnsentChanges(account), isAnswered], [1, false]);
  page.dispatchEvent(new Event("pageshow"));
  assert.equal(await counted, 1);
  store.close();
  shared.destroy();
});

test("the next editor undoes what the last one deleted, and refills an offline copy that was removed in between", async () => {
  const [account, server] = [newAccount(), new Y.Doc()];
  server.getText("content").insert(0, "Every payment is written twice.");
  const open = async () => {
    const shared = new SharedText({ proposal: "p", account, name: "Ann", mode: "writing", copy: LABEL }, () => undefined, { keepsUndo: true });
    const line = FakeSocket.last;
    line.open();
    while (line.sent.length < 2) await new Promise(setImmediate);
    const asked = protocol.decode(line.sent[1]!);
    assert.ok(asked.type === "step-1");
    line.say(protocol.step2(Y.encodeStateAsUpdate(server, asked.vector)));
    return { shared, known: Y.decodeStateVector(asked.vector).size };
  };
  const first = await open();
  const { clientID } = first.shared.doc;
  first.shared.text.delete(0, 6);
  first.shared.destroy();

  const second = await open();
  assert.equal(second.known, 1);
  assert.notEqual(second.shared.doc.clientID, clientID);
  second.shared.undo.undo();
  assert.equal(second.shared.text.toString(), "Every payment is written twice.");
  second.shared.destroy();

  await wipe(account);
  const third = await open();
  assert.equal(third.known, 0, "it asks for the whole text");
  assert.ok(third.shared.undo.canRedo());
  await third.shared.discard();
});

test("an accepted version waits until the server has the edits from before it", async () => {
  const server = new Y.Doc();
  const content = server.getText("content");
  content.insert(0, "30 s");
  const { shared, line } = await opened(server);
  shared.text.delete(0, 2);
  shared.text.insert(0, "60");
  const sendChange = (change: () => void) => {
    const before = Y.encodeStateVector(server);
    change();
    line.say(protocol.update(Y.encodeStateAsUpdate(server, before)));
  };
  sendChange(() => content.insert(4, "econds"));
  assert.equal(shared.text.toString(), "60 seconds", "a colleague's typing does not wait");
  server.clientID = 2 ** 32 + 7;
  sendChange(() => content.insert(10, " at most"));
  line.say(protocol.step1(Y.encodeStateVector(server)));
  assert.equal(shared.text.toString(), "60 seconds");
  line.say(committed(1));
  assert.equal(shared.text.toString(), "60 seconds at most");
  shared.destroy();
});
