// Two people edit one table at random, in the grid and in Source, and their edits reach each other late.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { EditorState, StateCommand, Transaction } from "@codemirror/state";
import * as Y from "yjs";

import { colleagueCarets } from "../../src/presence/carets.ts";
import { type TableAction, tableCommand } from "../../src/table/actions.ts";
import { alignColumn, deleteColumn, insertColumn, rowNumbers } from "../../src/table/columns.ts";
import { deleteRow, insertRow } from "../../src/table/rows.ts";
import { enterCell, showsGrids } from "../../src/table/caret.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../../src/table/grid.ts";
import { moveColumn, moveRow } from "../../src/table/moves.ts";
import { KEYS, select, stateOf, type } from "../support/grid.ts";
import { random } from "../support/random.ts";

const FIRST_SEED = Number(process.env["SEED"] ?? 1);
const RUNS = Number(process.env["SESSIONS"] ?? 30);

const START = "Above.\n\n".length;

/** Nobody types in a cell whose text has `keep` in it. */
const TABLES = [
  "| keep1 | Limit |   keep2   |\n|:--|--:|---|\n| a \\| b | `keep3 \\| c` | 日本語 |\n|keep4\\||  |\n| ragged |\n|  | 東京 keep5  | `code` |",
  "keepA | keep1 | keepC\n--- | --- | ---\none | `keep2` | two\n三 | keep3 語 \nfour",
  "> |keep1|B|\n> |-|-|\n> ||keep2\\|x|\n> |y|\n> |z|w|keep3|",
];
const INSERTS = [insertRow(0), insertRow(1), insertColumn(0), insertColumn(1)];
const ACTIONS = [...INSERTS, moveColumn(1), moveColumn(-1), moveRow(1), moveRow(-1), alignColumn("right")];

/** An editor that is bound to a Yjs document as y-codemirror binds a view. */
class Person {
  readonly doc = new Y.Doc();
  readonly text = this.doc.getText();
  state: EditorState;

  constructor(client: number, start: Uint8Array, view: "grid" | "source", carets: () => number[] = () => []) {
    this.doc.clientID = client;
    Y.applyUpdate(this.doc, start);
    this.state = stateOf(this.text.toString(), view, colleagueCarets.of(carets));
    this.text.observe(({ delta }, { origin }) => {
      if (origin === this) return;
      let at = 0;
      const changes = delta.map(({ insert = "", delete: gone = 0, retain = 0 }) => {
        const from = at;
        at += gone + retain;
        return { from, to: from + gone, insert: insert as string };
      });
      this.state = this.state.update({ changes }).state;
    });
  }

  get grid(): Grid {
    const grid = gridAt(this.state, START);
    assert.ok(grid, `the table is broken:\n${this.text}`);
    return grid;
  }

  do(...commands: StateCommand[]): void {
    for (const command of commands) command({ state: this.state, dispatch: (tr) => this.#apply(tr) });
  }

  enter(position: CellPosition, where: "from" | "to"): void {
    this.#apply(this.state.update(enterCell(this.state, this.grid, position, where)));
  }

  hear(other: Person): void {
    Y.applyUpdate(this.doc, Y.encodeStateAsUpdate(other.doc, Y.encodeStateVector(this.doc)));
  }

  #apply(tr: Transaction): void {
    this.state = tr.state;
    this.doc.transact(() => {
      tr.changes.iterChanges((from, to, at, _, inserted) => {
        this.text.delete(at, to - from);
        this.text.insert(at, inserted.toString());
      });
    }, this);
  }
}

function begin(table: string): Uint8Array {
  const doc = new Y.Doc();
  doc.clientID = 1;
  doc.getText().insert(0, `Above.\n\n${table}\n\nBelow.`);
  return Y.encodeStateAsUpdate(doc);
}

/** Returns the text between the pipes of every cell. */
function cellsOf(grid: Grid): string[] {
  return rowNumbers(grid).flatMap((row) => (row === RULE ? [] : grid.row(row).cells.map(({ outer }) => grid.text(outer))));
}

/** Types a word at one end of a cell, with the slips that could damage a row. */
function typeWord(person: Person, word: string, next: (below: number) => number): string[] {
  const { grid } = person;
  const isInGrid = person.state.facet(showsGrids);
  const position = { row: next(grid.height), column: next(grid.width) };
  const cell = grid.row(position.row).cells[position.column];
  if (cell && grid.text(cell).includes("keep")) return [];
  const atStart = next(2) === 0;
  person.enter(position, atStart ? "from" : "to");
  if (isInGrid) person.do(KEYS[atStart ? "⌫" : "⌦"]!, type("|"), KEYS["⌫"]!);
  const [typed, stored] = [
    [word, word],
    [`${word}語`, `${word}語`],
    [`x\`${word}\``, `x\`${word}\``],
    [`${word}|x`, `${word}\\|x`],
  ][next(4)]!;
  person.do(...[...(isInGrid ? typed! : stored!)].map((letter) => type(letter)));
  return [stored!];
}

/** Plays a session and returns the typed words. Unless changes of rows and columns may `cross`, each is made after hearing of the last. */
function play(people: readonly [Person, Person], seed: number, actions: TableAction[], cross: boolean): string[] {
  const next = random(seed * 7919);
  const words: string[] = [];
  let lastActor: Person | null = null;
  for (let step = 0; step < 30 && (!cross || people.every(({ state }) => gridAt(state, START))); step++) {
    const [person, other] = next(2) === 0 ? people : [people[1], people[0]];
    const choice = next(10);
    if (choice < 6) words.push(...typeWord(person, `w${step}w`, next));
    else if (choice >= 8) person.hear(other);
    else {
      if (lastActor === other && !cross) person.hear(other);
      person.enter({ row: next(person.grid.height), column: next(person.grid.width) }, "from");
      person.do(tableCommand(actions[next(actions.length)]!));
      lastActor = person;
    }
  }
  people[0].hear(people[1]);
  people[1].hear(people[0]);
  return words;
}

interface Outcome {
  person: Person;
  words: string[];
  /** The text between the pipes of the cells that nobody typed in. */
  untouched: string[];
  say: (what: string) => string;
}

/** Plays a session, and checks that the texts converge and keep every word. */
function session(seed: number, actions: TableAction[], cross: boolean): Outcome {
  const table = TABLES[seed % TABLES.length]!;
  const people = [new Person(2, begin(table), "grid"), new Person(3, begin(table), seed % 2 === 0 ? "grid" : "source")] as const;
  const untouched = cellsOf(people[0].grid).filter((cell) => cell.includes("keep"));
  const words = [...table.match(/\p{L}+/gu)!, ...play(people, seed, actions, cross)];
  const text = people[0].text.toString();
  const say = (what: string): string => `${what} (SEED=${seed})\n${text}`;
  for (const { state } of people) assert.equal(state.doc.toString(), text, say("the texts differ"));
  const between = /^Above\.\n\n(.*)\n\nBelow\.$/s.exec(text)?.[1];
  assert.ok(between, say("the text around the table changed"));
  for (const kept of [...words, ...untouched]) assert.ok(between.includes(kept), say(`“${kept}” is lost`));
  return { person: people[0], words, untouched, say };
}

test("the texts converge, and every word is in a cell", () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
    const { person, words, untouched, say } = session(seed, ACTIONS, false);
    const cells = cellsOf(person.grid).join("\n");
    for (const word of [...words, ...untouched]) assert.ok(cells.includes(word), say(`“${word}” is in no cell`));
  }
});

test("while both add rows and columns at any moment, no word appears twice and untouched cells keep their bytes", () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
    const { person, words, untouched, say } = session(seed, INSERTS, true);
    const cells = cellsOf(person.grid);
    // A cell at the open end of a row gains a space with its pipe.
    const bytes = (cell: string): string => (person.text.toString().includes("keepA") ? cell.trim() : cell);
    const kept = cells.filter((cell) => cell.includes("keep"));
    assert.deepEqual(kept.map(bytes), untouched.map(bytes), say("an untouched cell changed"));
    for (const word of words.filter((each) => /\d/.test(each)))
      assert.equal(cells.join("\n").split(word).length, 2, say(`“${word}” is not there once`));
  }
});

test("no word is lost when both also move rows and columns at any moment", () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS / 3; seed++) session(seed, ACTIONS, true);
});

test("any two simultaneous changes of rows and columns leave a table", () => {
  const start = begin("| a | b | c |\n| --- | :-: | --- |\n| d | e | f |\n| g | h | i |\n| j | k | l |");
  const actions = { deleteRow, deleteColumn, above: insertRow(0), below: insertRow(1), left: insertColumn(0), right: insertColumn(1) };
  const all = { ...actions, down: moveRow(1), across: moveColumn(1), align: alignColumn("right") };
  const changesBy = (client: number): { name: string; update: Uint8Array }[] =>
    Object.entries(all).flatMap(([name, action]) =>
      [0, 1, 2].map((column) => {
        const person = new Person(client, start, "grid");
        person.enter({ row: column + 1, column }, "from");
        person.do(tableCommand(action));
        return { name: `${name} ${column}`, update: Y.encodeStateAsUpdate(person.doc) };
      }),
    );
  const [anns, bos] = [changesBy(2), changesBy(3)];
  const broken = anns.flatMap((ann) =>
    bos.flatMap((bo) => {
      const { state } = new Person(4, Y.mergeUpdates([ann.update, bo.update]), "source");
      const isWhole = gridAt(state, START)?.to === state.doc.toString().search(/\n+Below/);
      return isWhole ? [] : `${ann.name} and ${bo.name}: ${JSON.stringify(state.doc.toString())}`;
    }),
  );
  assert.deepEqual(broken, []);
});

test("words typed in a row or a column while it is deleted stay in the table", () => {
  const start = begin("| a | b |\n| - | - |\n| c | d |\n| e | f |");
  for (const action of [deleteRow, deleteColumn]) {
    for (const position of [0, 1, 2].flatMap((row) => [0, 1].map((column) => ({ row, column })))) {
      const bo = new Person(3, start, "grid");
      const ann = new Person(2, start, "grid", () => [bo.state.selection.main.head]);
      for (const person of [ann, bo]) person.enter(position, "to");
      ann.do(tableCommand(action));
      bo.do(type("word"));
      ann.hear(bo);
      assert.match(cellsOf(ann.grid).join(), /word/);
    }
  }
});

test("words typed at the end of a header without outer pipes stay in the header while columns change", () => {
  const start = begin("a | b\n--- | ---\nc | d");
  for (const action of [insertColumn(1), moveColumn(-1), deleteColumn, deleteRow]) {
    for (const client of [2, 4]) {
      const bo = new Person(3, start, "grid");
      const ann = new Person(client, start, "grid", () => [bo.state.selection.main.head]);
      for (const person of [ann, bo]) person.enter({ row: 0, column: 1 }, "to");
      ann.do(tableCommand(action));
      bo.do(type("word"));
      ann.hear(bo);
      assert.match(ann.grid.line(0).text, /word/);
    }
  }
});

test("words typed while their column or row is moved stay in their cell", () => {
  const table = "| a | b |\n| - | - |\n| one | a longer one |\n| three | four |";
  const moves: [TableAction, string][] = [
    [moveColumn(1), "| a longer one | one more |"],
    [moveRow(1), "| one more | a longer one |"],
  ];
  for (const [action, row] of moves) {
    const bo = new Person(3, begin(table), "grid");
    bo.do(select(bo.text.toString().indexOf("one") + 3));
    const caret = bo.state.selection.main.head;
    const ann = new Person(2, begin(table), "grid", () => [caret]);
    ann.enter({ row: 1, column: 0 }, "from");
    ann.do(tableCommand(action));
    bo.do(type(" more"));
    ann.hear(bo);
    assert.ok(ann.text.toString().includes(row), ann.text.toString());
  }
});
