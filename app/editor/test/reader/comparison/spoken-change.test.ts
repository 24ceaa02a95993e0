// What a screen reader hears of a change, from its row and from the key `n`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { groupMarks } from "../../../src/reader/comparison/marks.ts";
import { describeChange } from "../../../src/reader/comparison/spoken-change.ts";

function spoken(html: string): string[] {
  return [...groupMarks(new DOMParser().parseFromString(html, "text/html").body).values()].map(describeChange);
}

test("each change says its own words", () => {
  const html = `
    <p>At most <del class="change" id="change-1">500</del><ins>5000</ins> calls.</p>
    <ins class="block change" id="change-2"><p>New <ins>and nested</ins></p></ins>
    <table><tr class="del change" id="change-3"><td>Redis</td><td>1 s</td></tr></table>`;
  assert.deepEqual(spoken(html), ["Removed “500”. Added “5000”.", "Added “New and nested”.", "Removed “Redis 1 s”."]);
});

test("a long change says that it goes on, and is not cut into half a character", () => {
  const [words = ""] = spoken(`<ins class="change" id="change-1">${"🦀".repeat(400)}</ins>`);
  assert.ok(words.endsWith("🦀… The rest is in the text."), words);
});
