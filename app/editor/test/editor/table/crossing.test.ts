// One person changes a table's rows or columns while another types in it or does the same.
import assert from "node:assert/strict";
import { test } from "node:test";

import { type TableAction, tableCommand } from "../../../src/editor/table/actions/actions.ts";
import { caretCell } from "../../../src/editor/table/caret.ts";
import { deleteColumn, insertColumn } from "../../../src/editor/table/actions/columns.ts";
import type { CellPosition } from "../../../src/markdown/table/grid.ts";
import { rowKeys } from "../../../src/editor/table/keys.ts";
import { moveColumn, moveRow } from "../../../src/editor/table/actions/moves.ts";
import { deleteRow, insertRow } from "../../../src/editor/table/actions/rows.ts";
import { decodePosition, encodePosition } from "../../../src/sync/positions/relative-position.ts";
import { KEYS, select, type } from "../../support/grid.ts";
import { begin, cellsOf, Person, settle } from "../../support/person.ts";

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
function cross(table: string, step: Step, position: CellPosition, where: "from" | "to" | "all", client = 2): Person {
  const bo = new Person(3, begin(table), "grid");
  const ann = new Person(client, begin(table), "grid");
  bo.enter(position, where);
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
          const ann = cross(table, step, position, where, client);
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
        const ann = cross(STYLES[2]!, [action, 0, column], { row: 0, column }, where, client);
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
  assert.deepEqual(ann.doubts, []);
});

/** Deletes the first `word` at or after a cell, with one Backspace for each letter. */
function erase(person: Person, word: string, position: CellPosition = { row: 0, column: 0 }): void {
  const at = person.text.toString().indexOf(word, person.grid.row(position.row).cells[position.column]!.from);
  person.do(select(at + word.length), ...[...word].map(() => KEYS["⌫"]!));
}

/** The cells that are drawn, whether or not a row has as many as the header. */
function underHeadings({ grid }: Person): string[] {
  return CELLS.map(({ row, column }) => grid.text(grid.row(row).cells[column] ?? { from: 0, to: 0 }));
}

test("a deletion follows its cell while a colleague moves rows and columns, and so does the caret", () => {
  for (const style of STYLES) {
    for (const [number, step] of MOVES.entries()) {
      for (const index of [0, 2, 3, 7, 9, 11]) {
        const letter = "abcdefghijkl"[index]!;
        for (const [text, word, left] of [
          [`${letter} not so`, "not ", `${letter} Yso`],
          ["not", "not", "Y"],
        ] as const) {
          const table = style.replace(letter, text);
          const [alone, ann, bo] = [2, 2, 3].map((client) => new Person(client, begin(table), "grid")) as [Person, Person, Person];
          for (const person of [alone, ann]) act(person, step);
          erase(bo, word);
          bo.hear(ann);
          // An empty cell without padding has nothing that holds the caret.
          const typed = left === "Y" && style !== PADDED ? "" : "Y";
          bo.do(type(typed));
          settle(ann, bo);
          const expected = underHeadings(alone).map((cell) => (cell === text ? left.replace("Y", typed) : cell));
          assert.deepEqual([underHeadings(ann), bo.doubts], [expected, []], `step ${number}, ${text}\n${ann.text}`);
        }
      }
    }
  }
});

const RISKS = "| n | Risk |\n| - | - |\n| 1 | It is not very safe |\n| 2 | None |\n| 3 | Low |";
const DOWN: Step = [moveRow(1), 1, 0];

function pair(table = RISKS): [Person, Person] {
  return [new Person(2, begin(table), "grid"), new Person(3, begin(table), "grid")];
}

test("a deletion follows one move after another, also once the server has confirmed it", () => {
  const [ann, bo] = pair();
  erase(bo, "not ");
  new Person(4, begin(RISKS), "grid").hear(bo);
  act(ann, DOWN);
  act(ann, [moveRow(1), 2, 0]);
  bo.hearEach(ann);
  settle(ann, bo);
  assert.deepEqual([shown(ann).join(), bo.doubts], ["n,Risk,2,None,3,Low,1,It is very safe", []]);
});

test("two people's deletions follow a third one's move, and nothing is written twice", () => {
  const [ann, bo] = pair();
  const cy = new Person(4, begin(RISKS), "grid");
  erase(bo, "It ");
  erase(cy, "very ");
  settle(bo, cy);
  act(ann, DOWN);
  for (const person of [bo, cy]) person.hear(ann);
  settle(bo, cy);
  assert.equal(shown(bo).join(), "n,Risk,2,None,1,is not safe,3,Low");
});

test("a deletion follows its cell however late the move comes, and leaves the colleague's new words alone", () => {
  for (const [words, expected] of [
    ["", "It is very safe"],
    ["It cannot fail", "It cannot fail"],
  ] as const) {
    const [ann, bo] = pair();
    erase(bo, "not ");
    new Person(4, begin(RISKS), "grid").hear(bo);
    bo.wait();
    ann.enter({ row: 1, column: 1 }, "all");
    if (words) ann.do(type(words));
    act(ann, DOWN);
    settle(ann, bo);
    assert.deepEqual([shown(ann).at(5), bo.doubts], [expected, []]);
  }
});

test("the writer is shown both versions if the move comes without a report", () => {
  const [ann, bo] = pair();
  erase(bo, "not ");
  ann.moves.events = null;
  act(ann, DOWN);
  bo.hear(ann);
  assert.deepEqual(bo.doubts, [{ did: "deleted", own: "not", theirs: "| 1 | It is not very safe |" }]);
});

/** Both orders of the two writers' numbers decide differently between simultaneous edits. */
function crossBothWays(first: (ann: Person) => void, second: (bo: Person) => void, expected: string): void {
  for (const client of [2, 4]) {
    const [ann, bo] = [new Person(client, begin(PADDED), "grid"), new Person(3, begin(PADDED), "grid")];
    first(ann);
    second(bo);
    settle(ann, bo);
    const rows = Array.from({ length: ann.grid.height }, (_, row) =>
      ann.grid
        .row(row)
        .cells.map((cell) => ann.grid.text(cell) || "_")
        .join(""),
    );
    assert.equal(rows.join(" "), expected, ann.text.toString());
  }
}

test("a new row gets the columns that a colleague adds, deletes or moves at that moment", () => {
  const addRow = (person: Person): void => {
    act(person, [insertRow(1), 1, 0]);
    for (const [column, letter] of [..."xyz"].entries()) {
      person.enter({ row: 2, column }, "to");
      person.do(type(letter));
    }
  };
  const cases: [Step, string][] = [
    [[insertColumn(0), 1, 0], "_abc _def _xyz _ghi _jkl"],
    [[insertColumn(1), 1, 1], "ab_c de_f xy_z gh_i jk_l"],
    [[insertColumn(1), 1, 2], "abc_ def_ xyz_ ghi_ jkl_"],
    [[deleteColumn, 1, 1], "ac df xz gi jl"],
    [[moveColumn(2), 1, 0], "bca efd yzx hig klj"],
    [[moveColumn(-1), 1, 1], "bac edf yxz hgi kjl"],
  ];
  for (const [step, expected] of cases) crossBothWays((ann) => act(ann, step), addRow, expected);
});

test("a row's move and a column's move add up, and so do a row's move and a new column", () => {
  for (const row of MOVES.slice(4)) {
    for (const column of [...MOVES.slice(0, 4), [insertColumn(0), 1, 0], [insertColumn(1), 1, 2], [deleteColumn, 1, 1]] as Step[]) {
      const alone = new Person(2, begin(PADDED), "grid");
      for (const step of [row, column]) act(alone, step);
      const expected = Array.from({ length: 4 }, (_, at) =>
        alone.grid
          .row(at)
          .cells.map((cell) => alone.grid.text(cell) || "_")
          .join(""),
      );
      crossBothWays(
        (ann) => act(ann, row),
        (bo) => act(bo, column),
        expected.join(" "),
      );
    }
  }
});

test("a row that is deleted stays away if it is moved, and keeps only the words that were typed in it", () => {
  for (const [row, by] of [
    [1, 1],
    [2, 1],
    [3, -1],
  ] as const) {
    const rows = ["abc", "def", "ghi", "jkl"];
    const remove = (person: Person): void => act(person, [deleteRow, row, 0]);
    crossBothWays(remove, (bo) => act(bo, [moveRow(by), row, 0]), rows.toSpliced(row, 1).join(" "));
    const write = (person: Person): void => {
      person.enter({ row, column: 1 }, "to");
      person.do(type("X"));
    };
    crossBothWays(remove, write, rows.with(row, "_X_").join(" "));
  }
});

test("a colleague who has seen a deletion may move the cell, or write its row anew with the old text", () => {
  const [ann, bo] = pair();
  erase(bo, "not ");
  ann.hear(bo);
  const { from, to } = ann.grid.row(1);
  ann.dispatch(ann.state.update({ changes: { from, to, insert: "| 1 | It is not very safe |" } }));
  settle(ann, bo);
  assert.ok(shown(bo).includes("It is not very safe"));
  erase(bo, "very ");
  ann.hear(bo);
  const told = bo.doubts.length;
  act(ann, DOWN);
  settle(ann, bo);
  assert.deepEqual([shown(bo).join(), bo.doubts.length], ["n,Risk,2,None,1,It is not safe,3,Low", told]);
});

test("a deletion does not go to another row with the same words", () => {
  const [ann, bo] = pair("| n | Risk |\n| - | - |\n| 1 | not safe |\n| 2 | not safe |\n| 3 | Low |");
  erase(bo, "not ");
  act(ann, [deleteRow, 1, 0]);
  act(ann, DOWN);
  bo.hear(ann);
  assert.equal(shown(bo).join(), "n,Risk,3,Low,2,not safe");
});

test("a header survives that one person empties its open end while another types there", () => {
  const [ann, bo] = [new Person(2, begin(STYLES[2]!), "grid"), new Person(3, begin(STYLES[2]!), "source")];
  erase(ann, "c");
  bo.enter({ row: 0, column: 2 }, "to");
  bo.do(type("X"));
  settle(ann, bo);
  assert.equal(shown(ann).join(""), "abXdefghijkl");
});

test("a comment moves with its cell on both pages, also where other cells hold the same word", () => {
  for (const [action, rowOrder, columnOrder] of [
    [moveRow(1), [0, 2, 1, 3], [0, 1, 2]],
    [moveColumn(1), [0, 1, 2, 3], [1, 0, 2]],
  ] as const) {
    const [ann, bo] = pair("| a | b | c |\n| - | - | - |\n| Yes | Yes | No |\n| Yes | Yes | Yes |\n| Yes | Yes | Later |");
    const comments = CELLS.map(({ row, column }) => ann.grid.row(row).cells[column]!).map(
      ({ from, to }) => [encodePosition(ann.text, from, 0), encodePosition(ann.text, to, -1)] as const,
    );
    act(ann, [action, 1, 0]);
    settle(ann, bo);
    for (const { moves, text, grid } of [ann, bo]) {
      CELLS.forEach(({ row, column }, at) => {
        const [start, end] = comments[at]!;
        const { from, to } = grid.row(rowOrder[row]!).cells[columnOrder[column]!]!;
        assert.deepEqual(moves.movedRange(start, end) ?? { from: decodePosition(text, start), to: decodePosition(text, end) }, {
          from,
          to,
        });
      });
    }
  }
});

test("words that are typed after a colleague has deleted their row stay out of the next row", () => {
  for (const row of [1, 2, 3]) {
    const [ann, bo] = [new Person(2, begin(PADDED), "grid"), new Person(3, begin(PADDED), "grid")];
    bo.enter({ row, column: 1 }, "to");
    bo.press(type("W"));
    settle(ann, bo);
    act(ann, [deleteRow, row, 0]);
    settle(ann, bo);
    assert.equal(shown(ann).length, 9, "the row stays away until somebody types");
    for (const letter of "XY") bo.press(type(letter));
    settle(ann, bo);
    assert.deepEqual(shown(ann), [..."abcdefghijkl"].toSpliced(3 * row, 3, "", "XY", ""));
  }
});
