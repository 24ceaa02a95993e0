// How cards share the margin.
import assert from "node:assert/strict";
import { test } from "node:test";

import { type Card, stack } from "../../../src/features/margin/stack.ts";

/** Runs a check on 500 seeded margins of 1 to 30 cards. */
function forMargins(check: (cards: Card[], between: (from: number, to: number) => number) => void): void {
  let seed = 1;
  const between = (from: number, to: number): number => {
    seed = (seed * 48271) % 2147483647;
    return from + (seed % (to - from));
  };
  for (let run = 0; run < 500; run++) {
    const cards = Array.from({ length: between(1, 31) }, () => ({ wanted: between(0, 5000), height: between(20, 400) }));
    cards.sort((a, b) => a.wanted - b.wanted);
    check(cards, between);
  }
}

const spansOf = (cards: Card[], tops: number[]): { top: number; end: number }[] =>
  tops.map((top, at) => ({ top, end: top + cards[at]!.height }));
const areApart = (spans: { top: number; end: number }[]): boolean => spans.slice(1).every(({ top }, at) => top >= spans[at]!.end);

test("the pinned card stays in the window and covers no other", () => {
  forMargins((cards, between) => {
    const [index, top] = [between(0, cards.length), between(-300, 5000)];
    const lowest = top + between(0, 600);
    const tops = stack(cards, { index, top, lowest });
    assert.ok(top <= tops[index]! && tops[index]! <= lowest);
    assert.ok(areApart(spansOf(cards, tops).sort((a, b) => a.top - b.top)));
  });
});

test("with room enough, the cards keep their order and stay on the page", () => {
  forMargins((cards, between) => {
    const index = between(0, 2 * cards.length);
    const tops = stack(cards, cards[index] && { index, top: cards[index].wanted, lowest: Infinity });
    assert.ok(tops[0]! >= 0 && areApart(spansOf(cards, tops)));
  });
});

test("a card alone is beside its passage", () => {
  forMargins(([card]) => assert.deepEqual(stack([card!]), [card!.wanted]));
});

test("the pinned card is at its passage, and the cards before it make room", () => {
  const cards = [500, 510, 520].map((wanted) => ({ wanted, height: 100 }));
  assert.deepEqual(stack(cards, { index: 1, top: 510, lowest: 700 }), [398, 510, 622]);
});
