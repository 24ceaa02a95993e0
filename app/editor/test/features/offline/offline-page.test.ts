import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import type { CopyLabel } from "../../../src/base/contract/contract.ts";
import { editorUrl, isProposalPath } from "../../../src/sync/offline/urls.ts";
import { lockRelease } from "../../../src/features/offline/release-lock.ts";
import { accountsOf, clearUser, lastUser, storeUser } from "../../../src/base/session/last-user.ts";
import { formatSize, statusTone, statusLabel } from "../../../src/features/offline/labels.ts";
import { countMemoryOnlyChanges, memoryOnlyTexts, registerOpenText } from "../../../src/sync/offline/memory-only.ts";

const LABEL: CopyLabel = { team: "payments", teamName: "Payments", design: 12, number: 2, title: "Ledger" };

test("only a proposal's own addresses match its copy", () => {
  assert.equal(editorUrl(LABEL), "/teams/payments/designs/12/proposals/2/write");
  for (const state of ["", "/", "/write", "/read", "/review", "/architecture", "/history"]) assert.ok(isProposalPath(`/teams/payments/designs/12/proposals/2${state}`, LABEL), state);
  for (const state of ["", "/write", "/read", "/timeline", "/proposals/1/history"]) assert.ok(isProposalPath(`/teams/payments/designs/12${state}`, { ...LABEL, number: 1 }), state);
  assert.ok(!isProposalPath("/teams/payments/designs/12/history", { ...LABEL, number: 1 }));
  for (const other of ["/", "/teams/payments/designs/12", "/teams/payments/designs/12/history", "/teams/payments/designs/12/proposals/22/write", "/teams/payments/designs/12/proposals/2/export"]) {
    assert.ok(!isProposalPath(other, LABEL), other);
  }
});

test("the offline status line matches the online status line", () => {
  const text = (status: Parameters<typeof statusLabel>[0]["status"], pending: number, kept: number | null) =>
    statusLabel({ type: "status", status, pending, kept });
  // The same cases as the Rust status line's tests.
  assert.equal(text("offline", 1, 1), "Offline, 1 change kept on this device");
  assert.equal(text("offline", 3, 2), "Offline, 2 changes kept on this device");
  assert.equal(text("offline", 1, 0), "Offline");
  assert.equal(text("offline", 0, null), "Offline");
  assert.equal(text("connecting", 1, null), "Connecting, 1 change only in this page");
  assert.equal(text("refused", 3, 3), "Not saved, 3 changes kept on this device");
  assert.equal(statusLabel({ type: "status", status: "refused", pending: 0, kept: 0, reason: "access" }), "You no longer have access");
  assert.equal(statusTone({ type: "status", status: "offline", pending: 0, kept: 0 }), "warning");
});

test("sizes are rounded for display", () => {
  assert.deepEqual([0, 999, 12_400, 1_440_000].map(formatSize), ["less than 1 KB", "less than 1 KB", "12 KB", "1.4 MB"]);
});

test("the last user is remembered until sign-out, and is null without storage", () => {
  const stored = new Map<string, string>();
  const storage = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
    removeItem: (key: string) => void stored.delete(key),
  };
  Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
  assert.equal(lastUser(), null);
  storeUser({ account: "a", name: "Ada" });
  storeUser({ account: "b", name: "Bo" });
  assert.deepEqual(lastUser(), { account: "b", name: "Bo" });
  const sampleOf = (id: string) => ({ team: "sample", people: [{ id, name: id }], is_private: true });
  for (const sample of [sampleOf("mira"), null, sampleOf("jonas"), sampleOf("jonas")]) storeUser({ account: "b", name: "Bo", sample });
  assert.deepEqual(accountsOf("b"), ["b", "jonas", "mira"], "the people of a removed sample are kept");
  storeUser({ account: "a", name: "Ada" });
  assert.deepEqual(accountsOf("a"), ["a"]);
  stored.set("here", "{");
  assert.equal(lastUser(), null);
  clearUser();
  assert.equal(stored.size, 0);
  Object.defineProperty(globalThis, "localStorage", { value: undefined, configurable: true });
  storeUser({ account: "a", name: "Ada" });
  assert.equal(lastUser(), null);
});

test("a page holds the lock that the worker looks for, and works without locks", () => {
  const held: unknown[] = [];
  const { navigator } = globalThis;
  const request = (name: string, { mode }: { mode: string }) => (held.push([name, mode]), Promise.resolve());
  try {
    for (const value of [{ locks: { request } }, {}]) {
      Object.defineProperty(globalThis, "navigator", { value, configurable: true });
      lockRelease("https://quorum.example/pkg/frame-ABCDEFGH.js?again");
    }
  } finally {
    Object.defineProperty(globalThis, "navigator", { value: navigator, configurable: true });
  }
  assert.deepEqual(held, [["quorum /pkg/frame-ABCDEFGH.js", "shared"]]);
});

test("memory-only changes are counted while they exist", () => {
  let pending = 2;
  const end = registerOpenText({ proposal: "p", pending: () => pending, text: new Y.Doc().getText(), suggestions: () => new Map() });
  assert.deepEqual([countMemoryOnlyChanges(), memoryOnlyTexts().map(({ proposal }) => proposal)], [2, ["p"]]);
  pending = 0;
  assert.deepEqual([countMemoryOnlyChanges(), memoryOnlyTexts().length], [0, 0]);
  pending = 1;
  end();
  assert.equal(countMemoryOnlyChanges(), 0);
});
