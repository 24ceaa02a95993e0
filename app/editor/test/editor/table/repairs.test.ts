// How long the editor returns the user's letters to their cell, and how that is undone.
import assert from "node:assert/strict";
import { mock, test } from "node:test";

import { tableCommand } from "../../../src/editor/table/actions/actions.ts";
import { moveColumn } from "../../../src/editor/table/actions/moves.ts";
import { select, type } from "../../support/grid.ts";
import { begin, cellsOf, Person, settle, START } from "../../support/person.ts";

// The stopped clock stands at zero, which Yjs takes for the end of an undo step. Yjs may also hold on to the real clock.
mock.timers.setTime(Date.UTC(2200, 0));

const PADDED = "| a | b | c |\n| -- | -- | -- |\n| d | e | f |";

const shown = (person: Person): string[] => cellsOf(person.grid).map((cell) => cell.trim());

test("a colleague may divide a cell whose letters the server confirmed a while ago", () => {
  const table = "| Name | x |\n| -- | -- |\n";
  const [ann, bo] = [new Person(2, begin(table), "source"), new Person(3, begin(table), "source")];
  ann.do(select(START + table.length), type("| Ann Lee | x |", "input.paste"), select(START + table.length + 4));
  bo.hear(ann);
  ann.wait();
  const after = (words: string): number => bo.text.toString().indexOf(words) + words.length;
  const changes = [
    { from: after("Name |"), insert: " Last |" },
    { from: after("-- |"), insert: " -- |" },
    { from: after("Ann "), insert: "| " },
  ];
  bo.dispatch(bo.state.update({ changes }));
  settle(ann, bo);
  assert.deepEqual(shown(ann), ["Name", "Last", "x", "Ann", "Lee", "x"]);
});

test("typing offline follows its cell however late, and one undo takes back the typing with its repair", () => {
  const [ann, bo] = [new Person(2, begin(PADDED), "grid"), new Person(3, begin(PADDED), "grid")];
  bo.enter({ row: 1, column: 0 }, "to");
  bo.do(type("X"));
  ann.enter({ row: 1, column: 0 }, "from");
  ann.do(tableCommand(moveColumn(2)));
  const moved = shown(ann).join(" ");
  bo.wait();
  bo.hear(ann);
  assert.equal(shown(bo).join(" "), moved.replace("d", "dX"));
  bo.undo.undo();
  assert.equal(shown(bo).join(" "), moved);
  assert.equal(bo.undo.canUndo(), false);
});
