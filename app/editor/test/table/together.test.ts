// Two people edit one table at random, in the grid and in Source, and their edits reach each other late.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { EditorState, StateCommand, Transaction } from "@codemirror/state";
import * as Y from "yjs";

import { colleagueCarets } from "../../src/presence/carets.ts";
import { alignColumn, insertColumn, insertRow, rowNumbers, type TableAction, tableCommand } from "../../src/table/actions.ts";
import { enterCell, showsGrids } from "../../src/table/caret.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../../src/table/grid.ts";
import { moveColumn, moveRow } from "../../src/table/moves.ts";
import { KEYS, select, stateOf, type } from "../support/grid.ts";
import { random } from "../support/random.ts";

const FIRST_SEED = Number(process.env["SEED"] ?? 1);
const RUNS = Number(process.env["SESSIONS"] ?? 48);

const START = "Above.\n\n".length;

/** Nobody types in a cell whose text has `keep` in it. */
const TABLES = [
  "| keep1 | Limit |   keep2   |\n|:--|--:|---|\n| a \\| b | `keep3 \\| c` | 日本語 |\n|keep4\\||  |\n| ragged |\n|  | 東京 keep5  | `code` |",
  "keepA | keep1 | keepC\n--- | --- | ---\none | `keep2` | two\n三 | keep3 語 \nfour",
  "> |keep1|B|\n> |-|-|\n> ||keep2\\|x|\n> |y|\n> |z|w|keep3|",
];
const ACTIONS = [
  moveColumn(1),
  moveColumn(-1),
  moveRow(1),
  moveRow(-1),
  insertRow(0),
  insertRow(1),
  insertColumn(0),
  insertColumn(1),
  alignColumn("right"),
];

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
function play(people: readonly [Person, Person], seed: number, cross: boolean): string[] {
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
      person.do(tableCommand(ACTIONS[next(ACTIONS.length)]!));
      lastActor = person;
    }
  }
  people[0].hear(people[1]);
  people[1].hear(people[0]);
  return words;
}

function check(seed: number, cross: boolean): void {
  const table = TABLES[seed % TABLES.length]!;
  const people = [new Person(2, begin(table), "grid"), new Person(3, begin(table), seed % 2 === 0 ? "grid" : "source")] as const;
  const untouched = cellsOf(people[0].grid).filter((cell) => cell.includes("keep"));
  const words = [...table.match(/\p{L}+/gu)!, ...play(people, seed, cross)];
  const text = people[0].text.toString();
  const say = (what: string): string => `${what} (SEED=${seed})\n${text}`;
  for (const { state } of people) assert.equal(state.doc.toString(), text, say("the texts differ"));
  assert.match(text, /^Above\.\n\n.*\n\nBelow\.$/s, say("the text around the table changed"));
  // Crossing changes can leave the header and the delimiter row with different numbers of cells.
  const places = cross ? [text] : cellsOf(people[0].grid);
  for (const kept of [...words, ...untouched])
    assert.ok(
      places.some((place) => place.includes(kept)),
      say(`“${kept}” is lost`),
    );
}

test("the texts converge, every word is in a cell, and cells that nobody touched keep their bytes", () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) check(seed, false);
});

test("no word is lost when both change rows and columns at the same moment", () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS / 3; seed++) check(seed, true);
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
