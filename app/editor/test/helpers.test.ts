import { EditorSelection, EditorState, type Transaction } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import { backoff } from "../src/base/net/backoff.ts";
import { cleanText } from "../src/editor/basics/clean-text.ts";
import { closeActionFor } from "../src/base/net/close-codes.ts";
import { breakLine, continueMarkup } from "../src/markdown/formatting/commands.ts";
import { markdownLanguage } from "../src/markdown/syntax/language.ts";
import { listPeople, type Presence } from "../src/sync/presence/people.ts";
import * as protocol from "../src/sync/connection/protocol.ts";
import { decodePosition, encodePosition } from "../src/sync/positions/relative-position.ts";
import { formatAgo, formatShort } from "../src/base/dom/relative-time.ts";
import "./support/stopped-clock.ts";

function run(command: typeof breakLine, doc: string, from: number, to = from): string {
  const state = EditorState.create({ doc, selection: EditorSelection.single(from, to), extensions: markdownLanguage() });
  let after = state;
  command({ state, dispatch: (tr: Transaction) => (after = tr.state) });
  const { main } = after.selection;
  const text = after.doc.toString();
  return main.empty ? `${text.slice(0, main.head)}|${text.slice(main.head)}` : `${text.slice(0, main.from)}<${text.slice(main.from, main.to)}>${text.slice(main.to)}`;
}

test("a line break deletes nothing after the caret", () => {
  assert.equal(run(breakLine, "From Ben. Ann", 9), "From Ben.\n| Ann");
  assert.equal(run(breakLine, "  one two", 5), "  one\n  | two");
  assert.equal(run(breakLine, "one two", 3, 4), "one\n|two");
  assert.equal(run(breakLine, "```rust\nfn f() { a }\n```", 16), "```rust\nfn f() {| a }\n```", "code has its own");
});

test("Enter makes an item, and on an empty one ends the list", () => {
  const enter = (text: string): string => run(continueMarkup, text, text.length);
  assert.equal(enter("- one"), "- one\n- |");
  assert.equal(enter("- one\n- "), "- one\n\n|");
  assert.equal(enter("1. one\n2. two\n3. "), "1. one\n2. two\n\n|");
  assert.equal(enter("- one\n  - two\n  - "), "- one\n  - two\n- |");
  assert.equal(enter("> - one\n> - "), "> - one\n> \n> |");
  assert.equal(enter("> one\n> \n> "), "> one\n\n|");
});

test("pasted text has LF only and nothing that cannot be stored", () => {
  assert.equal(cleanText("\ufeffa\r\nb\rc\u0000\n"), "a\nb\nc\n");
});

test("backoff grows, stays below 30 s and is jittered", () => {
  assert.equal(backoff(0, 0), 0);
  assert.ok(backoff(1, 0.999) <= 2000);
  assert.ok(backoff(50, 0.999) <= 30_000);
  assert.ok(backoff(5, 0.5) > backoff(2, 0.5));
});

test("only a size limit, sign-out or lost access stops reconnecting", () => {
  for (const code of [1000, 1006, 1011, 1012, 4509, 4529]) assert.equal(closeActionFor(code).action, "reconnect");
  assert.deepEqual(closeActionFor(4401), { action: "refused", reason: "signed-out" });
  assert.equal(closeActionFor(4413).action, "too-large");
});

test("a person with two tabs is one entry: idle if both are, in the text if either is, and the current user first", () => {
  const states = new Map<number, Presence>([
    [3, { user: { account: "b", name: "Bea" }, idle: true, cursor: { anchor: {}, head: {} } }],
    [1, { user: { account: "b", name: "Bea" }, idle: false, cursor: null }],
    [2, { user: { account: "a", name: "Ada" } }],
    [9, {}],
  ]);
  const people = listPeople(states, 1);
  const text = people.map(({ account, me, idle, inText }) => [account, me, idle, inText]);
  assert.deepEqual(text, [["b", true, false, true], ["a", false, false, false]]);
});

test("protocol frames round-trip, and a truncated frame is an error", () => {
  assert.deepEqual(protocol.decode(protocol.step1(new Uint8Array([1, 2]))), { type: "step-1", vector: new Uint8Array([1, 2]) });
  assert.deepEqual(protocol.decode(new Uint8Array([100, 200, 1])), { type: "committed", upTo: 200 });
  assert.deepEqual(protocol.decode(new Uint8Array([102, 4, 104, 101, 108, 100])), { type: "refused", reason: "held" });
  assert.deepEqual(protocol.decode(new Uint8Array([101, 1])), { type: "degraded", degraded: true });
  assert.deepEqual(protocol.decode(new Uint8Array([77])), { type: "unknown" });
  assert.throws(() => protocol.decode(new Uint8Array([0, 2, 9, 1])));
});

test("a relative position survives remote edits and does not resolve in another document", () => {
  const doc = new Y.Doc();
  const text = doc.getText("content");
  text.insert(0, "👍 one two three");
  const [start, end] = [encodePosition(text, 7, 0), encodePosition(text, 10, -1)];
  text.insert(10, "!");
  text.insert(0, "zero ");
  assert.equal(text.toString().slice(decodePosition(text, start)!, decodePosition(text, end)!), "two");
  assert.equal(decodePosition(new Y.Doc().getText("content"), start), null);
  assert.equal(decodePosition(text, "not base64 at all"), null);
});

test("times are formatted", () => {
  const now = Date.UTC(2026, 10, 23, 12);
  assert.equal(formatAgo(now - 30_000, now), "just now");
  assert.equal(formatAgo(now + 20_000, now), "just now");
  assert.equal(formatAgo(now - 5 * 60_000, now), "5 min ago");
  assert.equal(formatAgo(now - 7_200_000, now), "2 h ago");
  assert.equal(formatAgo(now - 3 * 86_400_000, now), "3 d ago");
  assert.equal(formatAgo(now - 8 * 86_400_000, now), null);
  assert.equal(formatAgo(now + 86_400_000, now), null);
  const noon = new Date(2026, 10, 26, 12).getTime();
  const hoursAgo = [0, 0.1, 1.5, 11, 13, 37, 6 * 24, 7 * 24, -24];
  assert.deepEqual(
    hoursAgo.map((hours) => formatShort(noon - hours * 3_600_000, noon)),
    ["Now", "6 min", "1 hour", "11 hours", "Yesterday", "Tuesday", "Friday", null, null],
  );
});
