// Background sync of offline copies.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as encoding from "lib0/encoding";
import * as Y from "yjs";

import { FakeSocket } from "../support/fake-browser.ts";
import { LABEL, newAccount, visit } from "../support/offline-fixture.ts";
import { listCopies } from "../../src/sync/offline/copies.ts";
import { syncProposal, sendUnsent } from "../../src/sync/background-sync.ts";
import * as protocol from "../../src/sync/connection/protocol.ts";

const AWARENESS = 1;
const ANSWER = 1;
const COMMITTED = 100;

/** Waits for the next socket to open. */
async function nextSocket(before: FakeSocket | undefined): Promise<FakeSocket> {
  while (FakeSocket.last === before) await new Promise((resolve) => setTimeout(resolve, 1));
  return FakeSocket.last;
}

test("a viewed proposal is stored completely without showing the user as present", async () => {
  const account = newAccount();
  const server = new Y.Doc();
  server.getText("content").insert(0, "whole");
  const inStep = syncProposal({ proposal: "p", account, name: "Ann", mode: "suggesting", copy: LABEL });
  const line = FakeSocket.last;
  line.open();
  line.say(protocol.step2(Y.encodeStateAsUpdate(server)));
  await inStep;
  while ((await listCopies(account)).length === 0) await new Promise((resolve) => setTimeout(resolve, 1));
  assert.equal((await listCopies(account))[0]?.label?.mode, "suggesting");
  assert.deepEqual(line.sent.filter(([type]) => type === AWARENESS), []);
  assert.equal((await visit(account, "p", { away: true })).text.toString(), "whole");
});

test("offline changes are sent even if their proposal is not reopened", async () => {
  const account = newAccount();
  await (await visit(account, "sent")).copy.close();
  const written = await visit(account, "unsent");
  written.text.insert(0, "u");
  await written.copy.close();
  const before = FakeSocket.last;
  const sent = sendUnsent({ account, name: "Ann", teams: ["payments"] });
  const line = await nextSocket(before);
  line.open();
  line.say(protocol.step2(Y.encodeStateAsUpdate(new Y.Doc())));
  line.say(protocol.step1(Y.encodeStateVector(new Y.Doc())));
  while (!line.sent.some(([type, step]) => type === 0 && step === ANSWER)) await new Promise((resolve) => setTimeout(resolve, 1));
  const encoder = encoding.createEncoder();
  for (const number of [COMMITTED, 1]) encoding.writeVarUint(encoder, number);
  line.say(encoding.toUint8Array(encoder));
  await sent;
  // A synced copy needs no connection.
  assert.equal(FakeSocket.last, line);
  while ((await listCopies(account)).some(({ unsent }) => unsent > 0)) await new Promise((resolve) => setTimeout(resolve, 1));
});
