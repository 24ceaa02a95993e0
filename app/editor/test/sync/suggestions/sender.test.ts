import assert from "node:assert/strict";
import { test } from "node:test";

import { RefusedError, type SuggestResult } from "../../../src/sync/suggestions/request.ts";
import { setUp, edit, page, record, settle, suggestion } from "../../support/sender-fixture.ts";

test("typing is stored within 100 ms and sent after a pause", async (t) => {
  const { sender, disk, requests, sent, type, pass, answer } = setUp(t);
  type(suggestion("a", "on"));
  assert.equal(sender.pending, 1);
  assert.equal(sender.storedCount, 0);
  await pass(100);
  assert.equal(sender.storedCount, 1);
  type(suggestion("a", "one"));
  await pass(499);
  assert.deepEqual(disk.get("a"), [edit("one")]);
  assert.equal(requests.length, 0);
  await pass(1);
  assert.deepEqual(requests, [[suggestion("a", "one")]]);
  assert.deepEqual(sent, [["a"]]);
  await answer("kept");
  assert.equal(sender.pending, 0);
  assert.equal(disk.size, 0);
});

test("a suggestion that the server has is not sent again until it changes", async (t) => {
  const { sender, requests, type, pass, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await answer("kept");
  type(suggestion("a", "one"));
  await pass(1_000);
  assert.equal(requests.length, 1);
  assert.equal(sender.pending, 0);
  type(suggestion("a", "one"), suggestion("b", "two"));
  await pass(500);
  assert.deepEqual(requests[1], [suggestion("b", "two")]);
});

test("typing during a request goes with the next request, never in parallel", async (t) => {
  const { sender, requests, type, pass, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  type(suggestion("a", "two"));
  await pass(5_000);
  assert.equal(requests.length, 1);
  await answer("kept");
  assert.equal(sender.pending, 1);
  await pass(500);
  assert.deepEqual(requests[1], [suggestion("a", "two")]);
});

test("reverting to the confirmed version is sent if a newer one is in flight", async (t) => {
  const { requests, type, pass, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await answer("kept");
  type(suggestion("a", "two"));
  await pass(500);
  type(suggestion("a", "one"));
  await pass(500);
  await answer("kept");
  await pass(500);
  assert.deepEqual(requests.at(-1), [suggestion("a", "one")]);
});

test("a suggestion deleted before sending is dropped, and afterwards it is withdrawn", async (t) => {
  const { sender, disk, requests, type, pass, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(200);
  type();
  await pass(1_000);
  assert.deepEqual([requests.length, sender.pending, disk.size], [0, 0, 0]);
  type(suggestion("b", "one"));
  await pass(500);
  await answer("kept");
  type();
  await pass(500);
  assert.deepEqual(requests[1], [{ thread: "b", edits: [] }]);
  assert.deepEqual(sender.latest.get("b"), []);
});

test("failed requests retry with backoff, and immediately when the network returns", async (t) => {
  const { sender, requests, type, pass, fail, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await fail(new Error("503"));
  assert.equal(sender.failing, true);
  await pass(1_000);
  assert.equal(requests.length, 2);
  await fail(new Error("network"));
  await pass(1_000);
  assert.equal(requests.length, 2);
  page.dispatchEvent(new Event("online"));
  await pass(0);
  assert.equal(requests.length, 3);
  await answer("kept");
  assert.deepEqual([sender.failing, sender.pending], [false, 0]);
});

test("a refusal is final until something has changed, and loses nothing", async (t) => {
  const { sender, disk, requests, type, pass, fail } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await fail(new RefusedError("role"));
  await pass(60_000);
  assert.deepEqual([requests.length, sender.refused, sender.pending, disk.size], [1, "role", 1, 1]);
  sender.retry();
  await pass(0);
  assert.equal(requests.length, 2);
});

test("a refused suggestion blocks no others and is resent once it changes", async (t) => {
  const { sender, requests, type, pass, fail, answer } = setUp(t);
  type(suggestion("a", "one"), suggestion("b", "too long"), suggestion("c", "three"));
  await pass(500);
  await fail(new RefusedError("role", "unfit"));
  await pass(0);
  assert.deepEqual(requests[1], [suggestion("a", "one")]);
  await answer("kept");
  await pass(0);
  await fail(new RefusedError("role", "unfit"));
  await pass(0);
  assert.deepEqual(requests[3], [suggestion("c", "three")]);
  await answer("kept");
  await pass(60_000);
  assert.deepEqual([requests.length, sender.refused, sender.hasInvalid, sender.pending], [4, null, true, 1]);
  type(suggestion("a", "one"), suggestion("b", "two"), suggestion("c", "three"));
  await pass(500);
  assert.deepEqual(requests[4], [suggestion("b", "two")]);
  await answer("kept");
  assert.deepEqual([sender.hasInvalid, sender.pending], [false, 0]);
});

test("nothing is sent while the server lacks text edits", async (t) => {
  const b = setUp(t);
  b.clear = false;
  b.type(suggestion("a", "one"));
  await b.pass(5_000);
  assert.equal(b.requests.length, 0);
  b.clear = true;
  b.sender.sendIfReady();
  await b.pass(0);
  assert.equal(b.requests.length, 1);
});

test("a suggestion with an unknown position waits until the text changes", async (t) => {
  const { sender, requests, type, pass, answer } = setUp(t);
  type(suggestion("a", "one"), suggestion("b", "two"));
  await pass(500);
  await answer("outdated", "kept");
  await pass(60_000);
  sender.sendIfReady();
  await pass(60_000);
  assert.equal(requests.length, 1);
  sender.onTextChanged();
  await pass(500);
  assert.deepEqual(requests[1], [suggestion("a", "one")]);
});

test("stored suggestions are re-anchored before sending, and again when the text changes", async (t) => {
  const b = setUp(t, [suggestion("a", "one")]);
  await b.sender.load();
  await b.pass(0);
  // The server's text arrives during the request.
  b.renewed = (suggested) => suggested.map(({ thread }) => suggestion(thread, "one now"));
  b.sender.onTextChanged();
  await b.answer("outdated");
  await b.pass(500);
  assert.deepEqual(b.requests, [[suggestion("a", "one")], [suggestion("a", "one now")]]);
  await b.answer("kept");
  assert.deepEqual([b.sender.pending, b.disk.size, b.sender.latest.get("a")], [0, 0, [edit("one now")]]);
});

test("with too many threads, a new suggestion waits for the list to change and blocks no others", async (t) => {
  const { sender, requests, type, pass, fail, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await fail(new RefusedError("closed", "crowded"));
  await pass(60_000);
  assert.deepEqual([requests.length, sender.refused, sender.hasInvalid, sender.pending, sender.failing], [1, null, false, 1, true]);
  sender.onThreads([]);
  await pass(500);
  assert.deepEqual(requests[1], [suggestion("a", "one")]);
  await answer("kept");
  assert.deepEqual([sender.failing, sender.pending], [false, 0]);
});

test("after a lost response the server's state counts as unknown", async (t) => {
  const { requests, type, pass, fail, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await answer("kept");
  type(suggestion("a", "two"));
  await pass(500);
  await fail(new Error("network"));
  type(suggestion("a", "one"));
  await pass(2_000);
  assert.deepEqual(requests[2], [suggestion("a", "one")]);
});

test("local state overrides the page's list until the list catches up", async (t) => {
  const { sender, type, pass, answer } = setUp(t);
  type(suggestion("a", "one"));
  await pass(500);
  await answer("kept");
  sender.onThreads([record("a", "open", "of before")]);
  assert.deepEqual(sender.latest.get("a"), [edit("one")]);
  sender.onThreads([record("a", "open", "one")]);
  assert.equal(sender.latest.has("a"), false);
});

test("stored suggestions and withdrawals are sent in any mode", async (t) => {
  const { sender, requests, pass, answer, disk } = setUp(t, [suggestion("a", "one"), { thread: "b", edits: [] }]);
  await sender.load();
  assert.equal(sender.pending, 2);
  await pass(0);
  assert.deepEqual(requests[0], [suggestion("a", "one"), { thread: "b", edits: [] }]);
  await answer("kept", "kept");
  assert.equal(disk.size, 0);
});

test("a stale copy of another tab's suggestion is not sent", async (t) => {
  const { sender, requests, pass, disk, ...b } = setUp(t, [suggestion("a", "one"), suggestion("b", "two"), suggestion("c", "three")]);
  await sender.load();
  disk.set("a", [edit("one more")]);
  disk.delete("b");
  await pass(0);
  assert.deepEqual(requests, [[suggestion("a", "one more"), suggestion("c", "three")]]);
  await b.answer("kept", "kept");
  assert.equal(sender.pending, 0);
});

test("a request carries at most 100 suggestions", async (t) => {
  const { requests, type, pass, answer } = setUp(t);
  type(...Array.from({ length: 150 }, (_, n) => suggestion(`s${n}`, "x")));
  await pass(500);
  assert.equal(requests[0]!.length, 100);
  await answer(...Array<SuggestResult>(100).fill("kept"));
  await pass(500);
  assert.equal(requests[1]!.length, 50);
});

test("closing immediately still sends", async (t) => {
  const { sender, requests, type, answer, disk } = setUp(t);
  type(suggestion("a", "one"));
  const closed = sender.close();
  await settle();
  assert.equal(requests.length, 1);
  await answer("kept");
  await closed;
  assert.equal(disk.size, 0);
});

test("a follow-up is sent even if it got its id while storage was being read", async (t) => {
  const { sender, requests, pass } = setUp(t, [suggestion("a", "one more")]);
  await sender.load();
  sender.onThreads([record("a", "rejected", "one")]);
  // The second read starts before the new id is assigned and ends after.
  await Promise.resolve();
  sender.onThreads([record("a", "rejected", "one")]);
  await settle();
  await pass(500);
  assert.deepEqual(requests.flat().map(({ edits }) => edits), [[edit("one more")]]);
});
