// Re-anchoring stored suggestions after others changed the text.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import type { SuggestedEdit } from "../../../src/base/contract/contract.ts";
import { resolveEdits, encodeEdits, type ResolvedEdit } from "../../../src/sync/suggestions/resolved-edits.ts";
import { withSuggestions } from "../../../src/sync/suggestions/apply.ts";
import { reanchor } from "../../../src/sync/suggestions/reanchor.ts";

/** Returns a text with one suggested edit, after `others` has changed it. */
function kept(content: string, original: string, replacement: string, others: (text: Y.Text) => void): { text: Y.Text; edits: SuggestedEdit[] } {
  const text = new Y.Doc().getText("content");
  if (content !== "") text.insert(0, content);
  const from = content.indexOf(original);
  const edits = encodeEdits(text, [{ from, to: from + original.length, original, replacement }]);
  others(text);
  return { text, edits };
}

const replace = (from: number, to: number, content: string) => (text: Y.Text) => (text.delete(from, to - from), text.insert(from, content));
/** Inserts the new text before deleting the old. */
const before = (from: number, to: number, content: string) => (text: Y.Text) => (text.insert(to, content), text.delete(from, to - from));

/** A follow-up is made for the text that accepting these edits gives. */
const ACCEPTED = [{ original: "cow", replacement: "cat" }];

/** Returns "cat→cats" at the positions of "cow", as the ledger makes a follow-up. */
function followUp(others: (text: Y.Text) => void): ReturnType<typeof kept> {
  const { text, edits } = kept("the cow sat", "cow", "cats", others);
  return { text, edits: edits.map((edit) => ({ ...edit, original: "cat" })) };
}

const table: [string, Parameters<typeof kept>][] = [
  ["somebody has put other words there", ["the cat sat", "cat", "dog", replace(5, 7, "ow")]],
  ["somebody has put another word in their place", ["the cat sat", "cat", "dog", replace(4, 7, "cow")]],
  ["somebody has taken the words out", ["the cat sat", "cat", "dog", replace(4, 7, "")]],
  ["what was only added", ["the cat sat", "t ", "t and cow ", replace(4, 7, "dog")]],
  ["what was to go is gone", ["the cat sat", "cat ", "", replace(4, 8, "")]],
  ["a twin has moved up", ["a cat\nb cat", "cat", "dog", replace(2, 8, "")]],
];

for (const [name, made] of table) {
  test(`kept suggestions are outdated and keep their words: ${name}`, () => {
    const { text, edits } = kept(...made);
    assert.deepEqual(reanchor(text, [{ thread: "a", edits }], new Map()), [{ thread: "a", edits, outdated: true }]);
  });
}

test("kept suggestions apply if untouched, made for an empty text, or made for what has been accepted", () => {
  const cases: [ReturnType<typeof kept>, boolean, string][] = [
    [kept("the cat sat", "cat", "dog", () => undefined), false, "the dog sat"],
    [kept("", "", "words", (text) => text.insert(0, "full")), false, "full\n\nwords"],
    [followUp(replace(4, 7, "cat")), true, "the cats sat"],
    [followUp(before(4, 7, "cat")), true, "the cats sat"],
  ];
  for (const [{ text, edits }, isFollowUp, expected] of cases) {
    const [now] = reanchor(text, [{ thread: "a", edits }], new Map(isFollowUp ? [["a", ACCEPTED]] : []));
    const [{ from, to, original, replacement }] = resolveEdits(text, now!.edits) as [ResolvedEdit];
    const old = text.toString();
    assert.deepEqual([old.slice(from, to), old.slice(0, from) + replacement + old.slice(to), now!.outdated], [original, expected, undefined]);
  }
});

test("a follow-up waits for the accepted text", () => {
  const { text, edits } = followUp(() => undefined);
  assert.deepEqual(reanchor(text, [{ thread: "a", edits }], new Map([["a", ACCEPTED]])), [{ thread: "a", edits }]);
});

test("a suggestion whose text has not arrived is left unchanged", () => {
  const { edits } = kept("the cat sat", "cat", "dog", () => undefined);
  const other = new Y.Doc().getText("content");
  other.insert(0, "the cat sat");
  assert.deepEqual(reanchor(other, [{ thread: "a", edits }], new Map()), [{ thread: "a", edits }]);
});

test("suggestions are applied to a copy, and those that no longer fit are appended", () => {
  const { text, edits } = kept("the cat sat", "cat", "dog", replace(4, 7, "cow"));
  const [more] = encodeEdits(text, [{ from: 8, to: 11, original: "sat", replacement: "ran" }]);
  const copy = withSuggestions(text, [...edits, more!]).getText("content");
  assert.equal(copy.toString(), "the cow ran\n\nSuggested, for words that have changed since:\n\ndog");
  assert.equal(text.toString(), "the cow sat");
});
