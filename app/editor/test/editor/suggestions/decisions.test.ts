import assert from "node:assert/strict";
import { test } from "node:test";

import type { Decision } from "../../../src/sync/suggestions/request.ts";
import { followUpId } from "../../../src/sync/suggestions/follow-up.ts";
import { setUp, edit, record, suggestion } from "../../support/sender-fixture.ts";

const rejected = (...text: string[]): Decision => ({ accepted: false, edits: text.map(edit) });

test("a waiting suggestion is stored with its confirmed version for the next page", async (t) => {
  const b = setUp(t);
  b.type(suggestion("a", "one"));
  await b.pass(500);
  await b.answer("kept");
  b.type(suggestion("a", "two"));
  await b.pass(500);
  await b.fail(new Error("network"));
  b.type(suggestion("a", "three"));
  await b.pass(100);
  assert.deepEqual(b.had.get("a"), [edit("one")]);
  const next = setUp(t, [suggestion("a", "three")]);
  next.had.set("a", [edit("one")]);
  await next.sender.load();
  assert.deepEqual(next.sender.confirmedEdits("a"), [edit("one")]);
});

test("a decided suggestion is not sent again, and the editor works out what was typed since", async (t) => {
  const b = setUp(t);
  b.type(suggestion("a", "one"), suggestion("b", "two"));
  await b.pass(500);
  assert.deepEqual(b.kept, []);
  await b.answer(rejected("on"), "kept");
  assert.deepEqual([b.kept, b.decided], [["b"], { a: rejected("on") }]);
  b.type(suggestion("a", "one"), suggestion("b", "two more"));
  await b.pass(100);
  b.sender.onThreads([record("b", "accepted", "two")]);
  assert.deepEqual(b.decided["b"], { accepted: true, edits: [edit("two")] });
  await b.pass(1_000);
  // Until then it is stored unchanged.
  assert.deepEqual([b.requests.length, b.disk.get("a"), b.disk.get("b")], [1, [edit("one")], [edit("two more")]]);
  b.type(suggestion("c", "one"), suggestion("d", "more"));
  await b.pass(500);
  assert.deepEqual([b.requests[1], [...b.disk.keys()]], [[suggestion("c", "one"), suggestion("d", "more")], ["c", "d"]]);
});

test("unsent typing on a decided suggestion becomes a follow-up when no editor has it", async (t) => {
  for (const notify of ["answer", "list"]) {
    const { sender, disk, requests, pass, answer } = setUp(t, [suggestion("a", "one", "same"), suggestion("b", "two"), { thread: "c", edits: [] }]);
    if (notify === "list") sender.onThreads([record("a", "rejected", "on", "same"), record("b", "rejected", "two"), record("c", "rejected", "three")]);
    await sender.load();
    await pass(500);
    if (notify === "answer") await answer(rejected("on", "same"), rejected("two"), rejected("three"));
    assert.deepEqual([...disk], [[followUpId("a"), [edit("one")]]]);
    assert.deepEqual([...sender.latest.keys()].filter((id) => sender.latest.get(id)!.length > 0), [followUpId("a")]);
    await pass(500);
    assert.deepEqual(requests.at(-1), [suggestion(followUpId("a"), "one")]);
    await answer("kept");
    assert.deepEqual([sender.pending, disk.size], [0, 0]);
  }
});

test("a follow-up to an accepted suggestion applies to the accepted text", async (t) => {
  const { sender, requests, pass, answer } = setUp(t, [suggestion("a", "one more"), suggestion("b", "two")]);
  await sender.load();
  await pass(0);
  await answer({ accepted: true, edits: [edit("one")] }, { accepted: true, edits: [edit("two")] });
  await pass(500);
  assert.deepEqual(requests[1], [{ thread: followUpId("a"), edits: [{ ...edit("one more"), original: "one" }] }]);
});
