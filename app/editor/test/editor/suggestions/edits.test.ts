import { ChangeSet, Text, type ChangeSpec } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { difference, wordDifference } from "../../../src/sync/positions/difference.ts";
import { followUpId } from "../../../src/sync/suggestions/follow-up.ts";
import { clipToLine } from "../../../src/editor/suggestions/widget.ts";
import { groupIntoDrafts, MAX_EDITS } from "../../../src/editor/suggestions/mode/drafts.ts";
import { editsOf } from "../../../src/sync/suggestions/edits.ts";
import { adoptDrafts, markConfirmed, applyDecisions, applyTyping, emptyOverlay, markSent, type Overlay } from "../../../src/editor/suggestions/mode/overlay.ts";
import { rebase } from "../../../src/editor/suggestions/mode/rebase.ts";
import { checkEdits, Dice, randomOf } from "../../support/simulation.ts";

const textOf = (text: string) => Text.of(text.split("\n"));

/** Returns the changes as edits: offset, original and replacement. */
function edits(base: string, ...changes: ChangeSpec[]): [number, string, string][] {
  return editsOf(textOf(base), ChangeSet.of(changes, base.length, "\n")).map(({ from, original, replacement }) => [from, original, replacement]);
}

const insert = (from: number, insert: string) => ({ from, insert });
const replace = (from: number, to: number, insert: string) => ({ from, to, insert });

const table: [string, string, ChangeSpec[], [number, string, string][]][] = [
  ["a word for another", "one two three", [replace(4, 7, "2")], [[4, "two", "2"]]],
  ["what is added takes the next character along", "one two", [insert(4, "and ")], [[4, "t", "and t"]]],
  ["at the end of a line the one before", "one\ntwo", [insert(3, "!")], [[2, "e", "e!"]]],
  ["in an empty line the line's end", "one\n\ntwo", [insert(4, "x")], [[4, "\n", "x\n"]]],
  ["in an empty last line the line end before", "one\n", [insert(4, "two")], [[3, "\n", "\ntwo"]]],
  ["in an empty text nothing", "", [insert(0, "x")], [[0, "", "x"]]],
  ["a whole surrogate pair behind", "a👍b", [insert(1, "x")], [[1, "👍", "x👍"]]],
  ["a whole surrogate pair before", "a👍", [insert(3, "x")], [[1, "👍", "👍x"]]],
  ["half a pair is never changed alone", "👍", [replace(1, 2, "\udc4e")], [[0, "👍", "👎"]]],
  ["nor the first half", "a\ud83d\udc4d", [replace(1, 2, "\ud83c")], [[1, "\ud83d\udc4d", "\ud83c\udc4d"]]],
  ["changes near each other are one", "one two three", [replace(0, 3, "1"), replace(8, 13, "3")], [[0, "one two three", "1 two 3"]]],
  ["fifteen characters between are near", `a${"-".repeat(15)}b`, [replace(0, 1, "x"), replace(16, 17, "y")], [[0, `a${"-".repeat(15)}b`, `x${"-".repeat(15)}y`]]],
  ["sixteen are not", `a${"-".repeat(16)}b`, [replace(0, 1, "x"), replace(17, 18, "y")], [[0, "a", "x"], [17, "b", "y"]]],
  ["nor is the next line", "a\nb", [replace(0, 1, "x"), replace(2, 3, "y")], [[0, "a", "x"], [2, "b", "y"]]],
  ["but what is widened joins what it then touches", "a\n\nb", [insert(2, "x"), replace(3, 4, "y")], [[2, "\nb", "x\ny"]]],
  ["what ends as it began is no change", "one two", [replace(0, 3, "one")], []],
  ["nor are two changes that together change nothing", "abab", [replace(0, 2, ""), insert(4, "ab")], []],
  ["nor are two that touch only once they are widened", "a\n\n", [replace(1, 2, ""), insert(3, "\n")], []],
  ["a deleted line", "a\nb\nc", [replace(2, 4, "")], [[2, "b\n", ""]]],
  ["everything", "a\nb", [replace(0, 3, "")], [[0, "a\nb", ""]]],
];

for (const [name, base, changes, expected] of table) test(`edits: ${name}`, () => assert.deepEqual(edits(base, ...changes), expected));

test("edits from random changes reproduce the typed text and are sorted, disjoint and on character boundaries", () => {
  for (let seed = 1; seed <= 5_000; seed++) {
    const dice = new Dice(randomOf(seed));
    const base = textOf(dice.chance(0.05) ? "" : Array.from({ length: dice.below(12) }, () => dice.words()).join(""));
    let [view, changes] = [base, ChangeSet.empty(base.length)];
    for (let n = dice.below(8); n >= 0; n--) {
      const { from, to } = dice.range(view.toString());
      const change = ChangeSet.of({ from, to, insert: dice.chance(0.4) ? "" : dice.words() }, view.length, "\n");
      [view, changes] = [change.apply(view), changes.compose(change)];
    }
    try {
      checkEdits(base.toString(), view.toString(), editsOf(base, changes, view));
    } catch (error) {
      throw new Error(`seed ${seed}`, { cause: error });
    }
  }
});

/** A manually driven overlay whose ids are a, b, c… in order of creation. */
function layer(base: string) {
  let names = 0;
  const newId = () => String.fromCharCode(97 + names++);
  let overlay: Overlay = emptyOverlay(textOf(base));
  let view = overlay.base;
  return {
    type(...changes: ChangeSpec[]) {
      const change = ChangeSet.of(changes, view.length, "\n");
      view = change.apply(view);
      overlay = applyTyping(overlay, change, view, newId);
      return this;
    },
    send() {
      overlay = markSent(overlay, new Set(overlay.drafts.map(({ id }) => id)));
      return this;
    },
    arrive() {
      overlay = markConfirmed(overlay, new Set(overlay.drafts.map(({ id }) => id)));
      return this;
    },
    /** Rejects suggestion a, given its edits as `original→replacement`. */
    reject(...had: string[]) {
      const text = had.map((edit) => edit.split("→") as [string, string]).map(([original, replacement]) => ({ original, replacement }));
      const step = applyDecisions(overlay, new Map([["a", text]]));
      view = step.view.apply(view);
      overlay = step.overlay;
      assert.equal(overlay.changes.apply(overlay.base).toString(), view.toString());
      return this;
    },
    main(...changes: ChangeSpec[]) {
      const step = rebase(overlay, view, ChangeSet.of(changes, overlay.base.length, "\n"), newId);
      view = step.view.apply(view);
      overlay = step.overlay;
      assert.equal(overlay.changes.apply(overlay.base).toString(), view.toString());
      return this;
    },
    /** Loads the same suggestions into a new overlay, as if from the server. */
    reread() {
      const step = adoptDrafts(emptyOverlay(overlay.base), overlay.base, overlay.drafts, newId);
      assert.deepEqual(step.overlay.drafts, overlay.drafts);
      return step.view.apply(overlay.base).toString();
    },
    get view() {
      return view.toString();
    },
    get drafts() {
      return overlay.drafts.map(({ id, edits }) => [id, ...edits.map(({ original, replacement }) => `${original}→${replacement}`)]);
    },
  };
}

test("a suggestion keeps its id while it is typed, and another position gets a new id", () => {
  const text = layer("one two\n\nthree").type(insert(3, "!")).type(insert(4, "!"));
  assert.deepEqual(text.drafts, [["a", " →!! "]]);
  assert.deepEqual(text.type(insert(11, "x")).drafts, [["a", " →!! "], ["b", "t→xt"]]);
  assert.deepEqual(text.type(replace(11, 12, "")).drafts, [["a", " →!! "]]);
});

test("one command's changes in several places stay one suggestion", () => {
  const text = layer("cat\ncat\ncat").type(replace(0, 3, "dog"), replace(4, 7, "dog"), replace(8, 11, "dog"));
  assert.deepEqual(text.drafts, [["a", "cat→dog", "cat→dog", "cat→dog"]]);
  assert.deepEqual(text.type(insert(7, "s")).drafts, [["a", "cat→dog", "cat→dogs", "cat→dog"]]);
});

test("edits beyond the limit go into further suggestions", () => {
  const edit = (n: number) => ({ from: n * 2, to: n * 2 + 1, original: "a", replacement: "b" });
  let names = 0;
  const drafts = groupIntoDrafts(Array.from({ length: 250 }, (_, n) => edit(n)), [], () => `${++names}`);
  assert.deepEqual(drafts.map(({ edits }) => edits.length), [MAX_EDITS, MAX_EDITS, 50]);
});

test("a deleted and retyped word is not a suggestion and is not restored when someone else deletes it", () => {
  const text = layer("one two three").type(replace(4, 8, "")).type(insert(4, "two "));
  assert.deepEqual(text.drafts, []);
  assert.equal(text.main(replace(4, 8, "")).view, "one three");
});

test("reloaded suggestions are unchanged, even when adjacent across a line break", () => {
  for (const changes of [
    [replace(4, 7, "dog"), insert(12, "\n")],
    [replace(4, 7, "dog"), insert(11, "!")],
    [insert(0, "Now "), replace(8, 11, "")],
  ]) {
    const text = layer("the cat sat\n").type(...changes);
    assert.equal(text.reread(), text.view);
  }
});

test("accepted text stays on screen and stops being a suggestion", () => {
  const text = layer("the cat sat").type(replace(4, 7, "dog")).send().main(replace(4, 7, "dog"));
  assert.deepEqual([text.view, text.drafts], ["the dog sat", []]);
});

test("text typed on a suggestion while it is accepted becomes a new suggestion", () => {
  const text = layer("the cat sat").type(replace(4, 7, "dog")).send().type(insert(7, "gy")).main(insert(7, "dog"), replace(4, 7, ""));
  assert.deepEqual([text.view, text.drafts], ["the doggy sat", [[followUpId("a"), " →gy "]]]);
});

test("when several edits are accepted together, an edit typed since gets a new id", () => {
  const text = layer("cat\ncat").type(replace(0, 3, "dog"), replace(4, 7, "dog")).send().type(insert(7, "s"));
  text.main(replace(0, 3, "dog"), replace(4, 7, "dog"));
  assert.deepEqual([text.view, text.drafts], ["dog\ndogs", [[followUpId("a"), "g→gs"]]]);
});

test("accepting the version from before a failed request also keeps the text", () => {
  const text = layer("the cat sat").type(replace(4, 7, "dog")).send().arrive().type(insert(7, "gy")).send().main(replace(4, 7, "dog"));
  assert.deepEqual([text.view, text.drafts], ["the doggy sat", [[followUpId("a"), " →gy "]]]);
});

test("a rejected suggestion is removed, and text typed since gets a new id", () => {
  const sent = () => layer("the cat sat\nthe cat sat").type(replace(4, 7, "dog"), replace(16, 19, "dog")).send().arrive();
  const had = ["cat→dog", "cat→dog"];
  assert.deepEqual([sent().reject(...had).view, sent().reject(...had).drafts], ["the cat sat\nthe cat sat", []]);
  const since = sent().type(insert(7, "s"));
  // A later request may or may not have arrived; only the decided version counts.
  for (const text of [since, sent().type(insert(7, "s")).send()]) {
    text.reject(...had);
    assert.deepEqual([text.view, text.drafts], ["the dogs sat\nthe cat sat", [[followUpId("a"), "cat→dogs"]]]);
  }
  const all = sent().type(insert(7, "s")).send().reject("cat→dogs", "cat→dog");
  assert.deepEqual([all.view, all.drafts], ["the cat sat\nthe cat sat", []]);
});

test("remote edits around a rejected suggestion do not create a follow-up", () => {
  const text = layer("the quick brown fox").type(replace(4, 9, "slow"), replace(16, 19, "dog")).send().arrive().main(insert(4, "very "), insert(19, "!"));
  assert.deepEqual(text.drafts, [["a", "quick brown fox→slow brown dog"]]);
  assert.deepEqual([text.reject("quick brown fox→slow brown dog").view, text.drafts], ["the very quick brown fox!", []]);
});

test("remote changes in the same update as an acceptance are shown", () => {
  const text = layer("the cat sat\nhere").type(replace(4, 7, "dog")).send().main(replace(4, 7, "dog"), insert(0, "Now "), insert(16, "!"));
  assert.deepEqual([text.view, text.drafts], ["Now the dog sat\nhere!", []]);
});

test("concurrent insertions at one position have the same order in the text and the view, with or without an acceptance elsewhere", () => {
  for (const elsewhere of [[], [replace(7, 10, "dog")]]) {
    const text = layer("x a y\n\ncat").type(replace(7, 10, "dog")).send().type(replace(2, 3, "new")).type(insert(2, "more"));
    text.main(insert(2, "theirs"), ...elsewhere);
    for (const content of ["x ", "more", "new", "theirs", " y\n\ndog"]) assert.equal(text.view.split(content).length, 2, `${content} once in ${text.view}`);
  }
});

test("remote text inside a suggested range outdates the suggestion, also beside an acceptance", () => {
  const text = layer("the cat sat\nhere").type(replace(4, 7, "dog")).type(replace(12, 16, "there")).send().main(insert(5, "X"), replace(12, 16, "there"));
  assert.deepEqual([text.view, text.drafts], ["the cXat sat\nthere", []]);
});

test("text added to the end of a line stays there when a colleague goes on writing", () => {
  const text = layer("One.").type(insert(4, " Two.")).main(insert(4, "\n\nOthers")).main(replace(11, 12, ""));
  assert.deepEqual([text.view, text.drafts], ["One. Two.\n\nOther", [["a", ".→. Two."]]]);
});

test("a difference omits common text but never splits a character", () => {
  assert.deepEqual(difference("hello", "help"), { from: 3, to: 5, insert: "p" });
  assert.deepEqual(difference("b", "ab"), { from: 0, to: 0, insert: "a" });
  assert.deepEqual(difference("aa", "aaa"), { from: 0, to: 0, insert: "a" });
  assert.deepEqual(difference("👍", "👎"), { from: 0, to: 2, insert: "👎" });
  assert.deepEqual(difference("a\ud83d\udc4d", "a\ud83c\udc4d"), { from: 1, to: 3, insert: "\ud83c\udc4d" });
  assert.deepEqual(difference("same", "same"), { from: 0, to: 0, insert: "" });
});

test("differences of random texts turn one into the other", () => {
  for (let seed = 1; seed <= 3_000; seed++) {
    const dice = new Dice(randomOf(seed));
    const [before, after] = [dice.words() + dice.words(), dice.words() + dice.words()];
    for (const { from, to, insert } of [difference(before, after), wordDifference(before, after)]) {
      assert.equal(before.slice(0, from) + insert + before.slice(to), after, `seed ${seed}`);
      for (const part of [before.slice(from, to), insert]) assert.ok(!/[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/.test(part), `seed ${seed}`);
    }
  }
});

test("word differences cover whole words, as on the cards", () => {
  for (const [before, after, gone, come] of [
    ["5", "6", "5", "6"],
    ["five times", "six times", "five", "six"],
    ["s", " twice s", "", " twice "],
    ["twice", "three times", "twice", "three times"],
    ["a cat sat", "a cart sat", "cat", "cart"],
    ["a b", "a", " b", ""],
    ["🦀", "🦀!", "", "!"],
    ["é", "è", "é", "è"],
  ] as const) {
    const { from, to, insert } = wordDifference(before, after);
    assert.deepEqual([before.slice(from, to), insert], [gone, come], `${before} → ${after}`);
  }
});

test("clipping shows line breaks, adds an ellipsis and keeps surrogate pairs whole", () => {
  assert.equal(clipToLine("a\nb"), "a⏎b");
  assert.equal(clipToLine("x".repeat(300)).length, 300);
  assert.equal(clipToLine("x".repeat(301)), `${"x".repeat(300)}…`);
  assert.equal(clipToLine(`${"x".repeat(299)}👍`), `${"x".repeat(299)}…`);
});
