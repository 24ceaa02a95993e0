import assert from "node:assert/strict";
import { test } from "node:test";

import { joinPictures, splitPictures } from "../../../src/features/comments/attached.ts";
import { typedComment, writeComment } from "../../../src/features/comments/fields.ts";
import { closeFence } from "../../../src/editor/plain-fields/markdown.ts";

const pictures = ["a", "b"].map((digit) => `/pictures/${digit.repeat(64)}-8x8.png`);

test("words and pictures come back exactly", () => {
  for (const words of ["", "See ", "One\n", "One\n\n", "One\n\nTwo"])
    assert.deepEqual(splitPictures(joinPictures(words, pictures)), { words, pictures });
  assert.deepEqual(splitPictures(joinPictures("", pictures).trim()), { words: "", pictures });
});

test("any other picture stays among the words", () => {
  for (const words of [`See ![Picture](${pictures[0]})`, `![Flow](${pictures[0]})`, "![Picture](https://example.org/a.png)"])
    assert.deepEqual(splitPictures(words), { words, pictures: [] });
});

test("plain words with pictures are sent and edited as they stand", async () => {
  const comment = joinPictures("See here.", pictures);
  assert.deepEqual([await writeComment(comment), await typedComment(comment)], [comment, comment]);
});

test("code that was left open ends before the pictures", () => {
  assert.equal(closeFence("See\n\n````js\nlet a"), "See\n\n````js\nlet a\n````");
  for (const closed of ["```\na\n```", "`a`"]) assert.equal(closeFence(closed), closed);
});
