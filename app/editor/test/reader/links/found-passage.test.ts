import assert from "node:assert/strict";
import { test } from "node:test";

import { bestPassage, parseFoundLink, quotedMatch } from "../../../src/reader/links/found-passage.ts";

const PASSAGES = [
  { text: "Rollout", isContents: true },
  { text: "The rollout takes a week, as the rollout of C did.", isContents: false },
  { text: "Rollout", isContents: false },
  { text: "It is written in C++ and listens on 10.42.7.19.", isContents: false },
  { text: "A week takes the rollout.", isContents: false },
  { text: "订单服务使用消息队列。使用Redis集群", isContents: false },
];

const fragment = (found: string, near: string): string => `#${new URLSearchParams({ found, near })}`;

test("a search result's link chooses its passage", () => {
  const cases: [found: string, near: string, index: number][] = [
    ["Rollout", "Rollout", 2],
    ["rollout", "A week takes the rollout", 4],
    ["C++", "", 3],
    ["消息队列", "订单服务使用消息队列", 5],
    // The passage was edited after the search.
    ["week", "The rollout now takes a week as the", 1],
    ["roll", "words that are gone", -1],
  ];
  for (const [found, near, index] of cases) {
    assert.equal(bestPassage(PASSAGES, parseFoundLink(fragment(found, near))!), PASSAGES[index] ?? null, `${found}: ${near}`);
  }
});

test("found words are marked whole, whatever characters they have", () => {
  const marks = (found: string, text: string): string[] => [...(text.match(parseFoundLink(fragment(found, ""))!.words) ?? [])];
  assert.deepEqual(marks("C C++ 10.42.7.19", "Call c++ or C at 10.42.7.19, not 10x42x7x19"), ["c++", "C", "10.42.7.19"]);
  assert.deepEqual(marks("Redis 队列", "消息队列使用Redis集群, rediscovered"), ["队列", "Redis"]);
  assert.deepEqual(marks("( [a\\ -", "f ( [a\\ -"), ["(", "[a\\", "-"]);
  assert.equal(parseFoundLink("#s-found"), null);
});

test("of several matches in a passage, the link chooses the one that the result quoted", () => {
  const pieces = "Each retry is logged with its reason and its time. A failed retry pages the owner. No retry is free.".split(/(?=retry)/);
  const chosen = ["", "A failed retry pages the", "No retry is free", "A failed retry wakes the owner"].map((near) =>
    quotedMatch(pieces, parseFoundLink(fragment("retry", near))!),
  );
  assert.deepEqual(chosen, [0, 1, 2, 1]);
});
