import assert from "node:assert/strict";
import { test } from "node:test";

import { findMistakes } from "../../../src/features/import/mistakes.ts";
import { corrected } from "../../../src/features/import/rows.ts";
import { chooseState, groupByStatus, isGuessed } from "../../../src/features/import/statuses.ts";
import { rowOf } from "../../support/archive-fixture.ts";

test("two rows with one number are flagged until one is left out", () => {
  const rows = [rowOf("a.md", { number: 1 }), rowOf("b.md", { number: 2 }), rowOf("c.md"), rowOf("d.md")];
  rows[1]!.fields.number = " 001";
  assert.deepEqual(
    findMistakes(rows).map(({ mistakes }) => mistakes.number),
    ["b.md has the number 1 too.", "a.md has the number 1 too."],
  );
  rows[0]!.isIncluded = false;
  assert.deepEqual(findMistakes(rows), []);
});

test("a design that is already here keeps its number", () => {
  const rows = [rowOf("a.md", { number: 1, action: "same" }), rowOf("b.md", { number: 1 })];
  assert.deepEqual(findMistakes(rows), [rows[1]]);
});

test("numbers, titles and dates are checked", () => {
  const isWrong = (fields: object): boolean => {
    const row = rowOf("a.md");
    Object.assign(row.fields, fields);
    return findMistakes([row]).length > 0;
  };
  for (const number of ["0", "-1", "1.5", "1e3", "D-1", "12345678901"]) assert.ok(isWrong({ number }), number);
  for (const date of ["2017-02-30", "2017-13", "01/02/2017", "17"]) assert.ok(isWrong({ date }), date);
  for (const date of ["", "2017", "2017-06", " 2016-02-29 "]) assert.ok(!isWrong({ date }), date);
  for (const title of [" ", "x".repeat(201)]) assert.ok(isWrong({ title }), title);
});

test("corrected authors keep their addresses and the commas in their names", () => {
  const row = rowOf("a.md", { authors: [{ name: "Lee, Ann", email: "ann@example.org" }] });
  row.fields.authors += " Bo; cy@example.org";
  assert.deepEqual(corrected(row).authors, [
    { name: "Lee, Ann", email: "ann@example.org" },
    { name: "Bo", email: null },
    { name: "cy@example.org", email: "cy@example.org" },
  ]);
});

test("new designs are grouped by their status word, guesses first, and an answer ends the guess", () => {
  const rows = ["accepted", "accepted", "accepted", "none", "publish", "publish"].map((word, at) =>
    rowOf(`${at}.md`, { status_word: word, guess: word === "accepted" ? null : "Guessed." }),
  );
  rows.push(rowOf("known.md", { action: "same", status_word: "publish", guess: "Guessed." }));
  for (const row of groupByStatus(rows).get("publish")!) chooseState(row, "implemented");
  assert.deepEqual(
    [...groupByStatus(rows)].map(([word, { length }]) => `${word} ${length}`),
    ["publish 2", "none 1", "accepted 3"],
  );
  assert.deepEqual(
    rows.filter((row) => corrected(row).state === "implemented"),
    rows.slice(4, 6),
  );
  assert.deepEqual(rows.filter(isGuessed), [rows[3]]);
});
