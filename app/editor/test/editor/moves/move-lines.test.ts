// Alt Up and Down, and what colleagues do at that moment.
import assert from "node:assert/strict";
import { test } from "node:test";

import { isLive } from "../../../src/editor/basics/is-live.ts";
import { moveLines } from "../../../src/editor/moves/move-lines.ts";
import { renumberLists } from "../../../src/editor/typing/lists/numbers.ts";
import { joinLines } from "../../../src/editor/typing/paragraphs/join.ts";
import { select, type } from "../../support/grid.ts";
import { begin, Person, START, settle } from "../../support/person.ts";
import { Writer } from "../../support/writer.ts";

test("a paragraph changes places with its neighbour, and joins nothing", () => {
  for (const [before, side, after] of [
    ["one\n\nt^wo\n\nsix", -1, "t^wo\n\none\n\nsix"],
    ["one\n\nt^wo\n\nsix", 1, "one\n\nsix\n\nt^wo"],
    ["a\nb\n\nc\nd^", -1, "c\nd^\n\na\nb"],
    ["p^\n\n- a\n- b\n\nq", 1, "- a\n- b\n\np^\n\nq"],
    ["```\na\n\nb\n```\n\np^", -1, "p^\n\n```\na\n\nb\n```"],
    ["- a\n- b^\n- c", -1, "- b^\n- a\n- c"],
    ["1. a^\n2. b", 1, "1. b\n2. a^"],
    ["- a\n\n- b^", -1, "- b^\n\n- a"],
    ["- a\n- b^\n\np", 1, "- a\n\np\n\n- b^"],
    ["p\n\n- a^\n- b", -1, "- a^\n\np\n\n- b"],
    ["one^\n\ntwo", -1, "one^\n\ntwo"],
    ["```\na\nb^\n```", -1, "```\nb^\na\n```"],
  ] as const) {
    const writer = new Writer(before);
    writer.run(moveLines(side));
    assert.equal(writer.marked, after);
  }
});

test("one Delete joins an item across a blank line", () => {
  for (const [before, after] of [
    ["- a^\n\n- b", "- a^b"],
    ["p^\n\n1. b", "p^b"],
    ["- [ ] a^\n\n- [ ] b", "- [ ] a^b"],
  ] as const) {
    const writer = new Writer(before);
    writer.run(joinLines(1));
    assert.equal(writer.marked, after);
  }
});

test("typing stays in its item while a colleague moves that item or its neighbour, and undoes the move", () => {
  for (const [list, moved] of [
    ["- one\n- two\n- six", "- two\n- one\n- six"],
    ["1. one\n2. two\n3. six", "1. two\n2. one\n3. six"],
    ["one\n\ntwo\n\nsix", "two\n\none\n\nsix"],
  ] as const) {
    for (const [mover, side] of [
      ["one", 1],
      ["two", -1],
    ] as const) {
      for (const [word, offset, client] of ["one", "two", "six"].flatMap((each) =>
        [0, 1, 3].flatMap((at) => [2, 4].map((number) => [each, at, number] as const)),
      )) {
        const [ann, bo] = [client, 3].map((number) => new Person(number, begin(list), "source", [isLive.of(true), renumberLists])) as [
          Person,
          Person,
        ];
        ann.do(select(START + list.indexOf(mover)), moveLines(side));
        bo.do(select(START + list.indexOf(word) + offset), type("X"));
        bo.hear(ann);
        bo.do(type("Y"));
        settle(ann, bo);
        const typed = (text: string): string =>
          `Above.\n\n${text.replace(word, `${word.slice(0, offset)}XY${word.slice(offset)}`)}\n\nBelow.`;
        assert.deepEqual([String(ann.text), bo.doubts], [typed(moved), []]);
        ann.undo.undo();
        assert.equal(String(ann.text), typed(list));
      }
    }
  }
});
