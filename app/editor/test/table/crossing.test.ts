// One person changes a table's rows or columns while another types in it or does the same.
import assert from "node:assert/strict";
import { test } from "node:test";

import { type TableAction, tableCommand } from "../../src/table/actions.ts";
import { caretCell } from "../../src/table/caret.ts";
import { deleteColumn, insertColumn } from "../../src/table/columns.ts";
import type { CellPosition } from "../../src/table/grid.ts";
import { rowKeys } from "../../src/table/keys.ts";
import { moveColumn, moveRow } from "../../src/table/moves.ts";
import { deleteRow, insertRow } from "../../src/table/rows.ts";
import { select, type } from "../support/grid.ts";
import { begin, cellsOf, Person, settle } from "../support/person.ts";

const PADDED = "| a | b | c |\n| -- | -- | -- |\n| d | e | f |\n| g | h | i |\n| j | k | l |";
const STYLES = [PADDED, PADDED.replaceAll(" ", ""), PADDED.replace(/^\| | \|$/gm, "")];
const CELLS = [0, 1, 2, 3].flatMap((row) => [0, 1, 2].map((column) => ({ row, column })));

type Step = readonly [action: TableAction, row: number, column: number];

const MOVES: Step[] = [
  [moveColumn(1), 1, 0],
  [moveColumn(2), 1, 0],
  [moveColumn(-1), 1, 2],
  [moveColumn(-2), 1, 2],
  [moveRow(1), 1, 0],
  [moveRow(2), 1, 0],
  [moveRow(-1), 3, 0],
];

function act(person: Person, [action, row, column]: Step): void {
  person.enter({ row, column }, "from");
  person.do(tableCommand(action));
}

const shown = (person: Person): string[] => cellsOf(person.grid).map((cell) => cell.trim());

/** Ann takes a step while Bo types `X`, and Bo types `Y` after hearing of the step. */
function cross(
  table: string,
  step: Step,
  position: CellPosition,
  where: "from" | "to" | "all",
  { client = 2, seesBo = false } = {},
): Person {
  const bo = new Person(3, begin(table), "grid");
  const ann = new Person(client, begin(table), "grid", () => (seesBo ? [caret] : []));
  bo.enter(position, where);
  const caret = bo.state.selection.main.head;
  act(ann, step);
  bo.do(type("X"));
  bo.hear(ann);
  bo.do(type("Y"));
  settle(ann, bo);
  return ann;
}

test("typing stays in its cell while a colleague moves or adds rows and columns", () => {
  const steps: Step[] = [...MOVES, [insertColumn(0), 1, 0], [insertColumn(1), 1, 2], [insertRow(0), 2, 0], [insertRow(1), 3, 0]];
  for (const table of STYLES) {
    for (const [number, step] of steps.entries()) {
      const alone = new Person(2, begin(table), "grid");
      act(alone, step);
      for (const [index, position] of CELLS.entries()) {
        // The corners, and a cell in the middle.
        if (![0, 2, 7, 9, 11].includes(index)) continue;
        // Yjs orders simultaneous letters by their writers' numbers.
        for (const [where, client] of [
          ["from", 2],
          ["from", 4],
          ["to", 2],
          ["to", 4],
          ["all", 2],
        ] as const) {
          const letter = "abcdefghijkl"[index]!;
          const typed = { from: `XY${letter}`, to: `${letter}XY`, all: "XY" }[where];
          const ann = cross(table, step, position, where, { client, seesBo: where !== "all" && (index + number) % 2 === 0 });
          const expected = shown(alone).map((cell) => (cell === letter ? typed : cell));
          assert.deepEqual(shown(ann), expected, `step ${number}, ${where} ${letter}, client ${client}\n${ann.text}`);
        }
      }
    }
  }
});

test("typing follows its cell among cells with the same words", () => {
  const table = "| n | b | c | d |\n| - | - | - | - |\n| 1 | No | No | No |\n| 2 | No | No | No |\n| 3 | No | No | No |";
  const cases: [Step, string][] = [
    [[moveColumn(-3), 1, 3], "| No | 2 | No | NoXY |"],
    [[moveRow(-2), 3, 0], "| 2 | No | NoXY | No |"],
  ];
  for (const [step, row] of cases) {
    const ann = cross(table, step, { row: 2, column: 2 }, "to");
    assert.ok(ann.text.toString().includes(row), ann.text.toString());
  }
});

test("typing at the open ends of a header stays in the table while the cell is deleted", () => {
  for (const action of [deleteColumn, deleteRow]) {
    for (const [column, where] of [
      [0, "from"],
      [0, "to"],
      [2, "from"],
      [2, "to"],
    ] as const) {
      for (const client of [2, 4]) {
        const ann = cross(STYLES[2]!, [action, 0, column], { row: 0, column }, where, { client, seesBo: true });
        assert.match(ann.grid.line(0).text, /X/);
      }
    }
  }
});

test("two people who move the same row or column at the same moment leave every cell once, under its heading", () => {
  const across: Step[] = [1, 2].map((by) => [moveColumn(by), 1, 0]);
  const down: Step[] = [1, 2].map((by) => [moveRow(by), 1, 0]);
  const pairs = [...MOVES.map((move) => [move, move]), across, down, [across[0], [moveColumn(-1), 2, 1]], [down[0], [moveRow(-1), 2, 1]]];
  for (const table of STYLES) {
    for (const [number, [first, second]] of (pairs as Step[][]).entries()) {
      const [ann, bo] = [new Person(2, begin(table), "grid"), new Person(3, begin(table), "grid")];
      act(ann, first!);
      act(bo, second!);
      const [own, say] = [
        ann.grid.text(ann.grid.row(caretCell(ann.state, ann.grid).row).cells[caretCell(ann.state, ann.grid).column]!),
        `pair ${number}`,
      ];
      settle(ann, bo);
      // Both give a table without outer pipes its pipes, which leaves an empty column.
      const letters = shown(ann)
        .filter((cell) => cell !== "" || table !== STYLES[2])
        .map((cell) => "abcdefghijkl".indexOf(cell));
      assert.deepEqual(
        letters.toSorted((a, b) => a - b),
        CELLS.map((_, at) => at),
        `${say}\n${ann.text}`,
      );
      const isInPlace = (letter: number, at: number): boolean =>
        letter % 3 === letters[at % 3] && Math.abs(letter - letters[at - (at % 3)]!) < 3;
      assert.ok(letters.every(isInPlace), `${say}\n${ann.text}`);
      assert.equal(ann.state.sliceDoc(ann.state.selection.main.head - 1, ann.state.selection.main.head), own, `${say}: the caret`);
      assert.equal(ann.warnings, 1);
    }
  }
});

test("a row that a colleague copies after seeing it move stays twice", () => {
  const [ann, bo] = [new Person(2, begin(PADDED), "grid"), new Person(3, begin(PADDED), "grid")];
  act(ann, [moveRow(1), 1, 0]);
  bo.hear(ann);
  bo.do(select(bo.text.toString().indexOf("d")), rowKeys.find(({ key }) => key === "Shift-Alt-ArrowDown")!.run as never);
  settle(ann, bo);
  assert.equal(shown(ann).join(""), "abcghidefdefjkl");
  assert.equal(ann.warnings, 0);
});
