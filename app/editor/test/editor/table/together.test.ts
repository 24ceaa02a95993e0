// Two people edit one table at random, in the grid and in Source, and their edits reach each other late.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import { type TableAction, tableCommand } from "../../../src/editor/table/actions/actions.ts";
import { alignColumn, deleteColumn, insertColumn } from "../../../src/editor/table/actions/columns.ts";
import { deleteRow, insertRow } from "../../../src/editor/table/actions/rows.ts";
import { showsGrids } from "../../../src/editor/table/caret.ts";
import { gridAt } from "../../../src/markdown/table/grid.ts";
import { moveColumn, moveRow } from "../../../src/editor/table/actions/moves.ts";
import { KEYS, select, type } from "../../support/grid.ts";
import { begin, cellsOf, Person, START, settle } from "../../support/person.ts";
import { random } from "../../support/random.ts";

const FIRST_SEED = Number(process.env["SEED"] ?? 1);
const RUNS = Number(process.env["SESSIONS"] ?? 30);

/** Nobody types in a cell whose text has `keep` in it. */
const TABLES = [
  "| keep1 | Limit |   keep2   |\n|:--|--:|---|\n| a \\| b | `keep3 \\| c` | 日本語 |\n|keep4\\||  |\n| ragged |\n|  | 東京 keep5  | `code` |",
  "keepA | keep1 | keepC\n--- | --- | ---\none | `keep2` | two\n三 | keep3 語 \nfour",
  "Role | keep1 | Since\n--- | --- | ---\none | `keep2` | two\n三 | keep3 語 \nfour",
  "Role|Since\n-|:-\none|keep1\ntwo",
  "> |keep1|B|\n> |-|-|\n> ||keep2\\|x|\n> |y|\n> |z|w|keep3|",
];
const INSERTS = [insertRow(0), insertRow(1), insertColumn(0), insertColumn(1)];
const ACTIONS = [...INSERTS, moveColumn(1), moveColumn(-1), moveRow(1), moveRow(-1), moveColumn(2), moveRow(-2), alignColumn("right")];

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

/** Deletes one of the words that occur once, at a stroke or letter by letter, and returns it. */
function deleteWord(person: Person, words: string[], isFramed: boolean, next: (below: number) => number): string | null {
  const text = person.text.toString();
  // A header without outer pipes is no header once its first or last cell is empty.
  const cells = cellsOf(person.grid).filter((cell, at) => !cell.includes("keep") && (isFramed || at >= person.grid.row(0).cells.length));
  const found = words.filter((word) => word.length > 2 && text.split(word).length === 2 && cells.some((cell) => cell.includes(word)));
  const word = found[next(found.length)];
  if (word === undefined) return null;
  const from = text.indexOf(word);
  if (next(2) === 0 || /\W/.test(word)) person.do(select(from, from + word.length), KEYS["⌫"]!);
  else person.do(select(from + word.length), ...[...word].map(() => KEYS["⌫"]!));
  return word;
}

interface Played {
  words: string[];
  deleted: Map<string, Person>;
}

/** Plays a session and returns the words that remain and who deleted the others. Unless changes of rows and columns may `cross`, each is made after hearing of the last. */
function play(people: readonly [Person, Person], seed: number, actions: TableAction[], cross: boolean, deletes: boolean): Played {
  const next = random(seed * 7919);
  const table = TABLES[seed % TABLES.length]!;
  const words: string[] = [...table.match(/\p{L}+/gu)!];
  const deleted = new Map<string, Person>();
  const hear = (person: Person, other: Person): void => (deletes && next(2) === 0 ? person.hearEach(other) : person.hear(other));
  let lastActor: Person | null = null;
  for (let step = 0; step < 30 && (!cross || people.every(({ state }) => gridAt(state, START))); step++) {
    const [person, other] = next(2) === 0 ? people : [people[1], people[0]];
    // Letters that land outside a header's pipes break the table until their writer's editor has heard of the change.
    if (!gridAt(person.state, START)) settle(...people);
    const word = deletes && next(3) === 0 && deleteWord(person, words, /^[|>]/.test(table), next);
    if (word) deleted.set(word, person);
    const choice = next(10);
    if (choice < 6) words.push(...typeWord(person, `w${step}w`, next));
    else if (choice >= 8) hear(person, other);
    else {
      if (lastActor === other && !cross) hear(person, other);
      if (!gridAt(person.state, START)) settle(...people);
      person.enter({ row: next(person.grid.height), column: next(person.grid.width) }, "from");
      person.do(tableCommand(actions[next(actions.length)]!));
      lastActor = person;
    }
  }
  settle(...people);
  return { words: words.filter((word) => !deleted.has(word)), deleted };
}

interface Outcome {
  person: Person;
  words: string[];
  /** The text between the pipes of the cells that nobody typed in. */
  untouched: string[];
  say: (what: string) => string;
}

/** Plays a session, and checks that the texts converge and keep every word, and that deleted words stay deleted unless somebody is told. */
function session(seed: number, actions: TableAction[], cross: boolean, deletes: boolean): Outcome {
  const table = TABLES[seed % TABLES.length]!;
  const people = [new Person(2, begin(table), "grid"), new Person(3, begin(table), seed % 2 === 0 ? "grid" : "source")] as const;
  const untouched = cellsOf(people[0].grid).filter((cell) => cell.includes("keep"));
  const { words, deleted } = play(people, seed, actions, cross, deletes);
  const text = people[0].text.toString();
  const say = (what: string): string => `${what} (SEED=${seed}${deletes ? ", with deletions" : ""})\n${text}`;
  for (const { state } of people) assert.equal(state.doc.toString(), text, say("the texts differ"));
  assert.ok(cross || gridAt(people[0].state, START), say("the table is broken"));
  const between = /^Above\.\n\n(.*)\n\nBelow\.$/s.exec(text)?.[1];
  assert.ok(between, say("the text around the table changed"));
  for (const kept of [...words, ...untouched]) assert.ok(between.includes(kept), say(`“${kept}” is lost`));
  for (const [word, deleter] of deleted) {
    const isTold = deleter.doubts.some(({ theirs }) => theirs.includes(word));
    assert.ok(!between.includes(word) || isTold, say(`“${word}” is back`));
  }
  return { person: people[0], words, untouched, say };
}

/** Each seed plays once without deletions and once with them. */
function sessions(runs: number): [seed: number, deletes: boolean][] {
  return Array.from({ length: 2 * runs }, (_, at) => [FIRST_SEED + Math.floor(at / 2), at % 2 === 1]);
}

test("the texts converge, and every word is in a cell, once", () => {
  for (const [seed, deletes] of sessions(RUNS)) {
    const { person, words, untouched, say } = session(seed, ACTIONS, false, deletes);
    const cells = cellsOf(person.grid).join("\n");
    for (const word of [...words, ...untouched]) assert.ok(cells.includes(word), say(`“${word}” is in no cell`));
    for (const word of words.filter((each) => /\d/.test(each))) assert.equal(cells.split(word).length, 2, say(`“${word}” is there twice`));
  }
});

test("while both add rows and columns at any moment, no word appears twice and untouched cells keep their bytes", () => {
  for (const [seed, deletes] of sessions(RUNS)) {
    const { person, words, untouched, say } = session(seed, INSERTS, true, deletes);
    const cells = cellsOf(person.grid);
    // A cell at the open end of a row gains a space with its pipe.
    const bytes = (cell: string): string => (/^[|>]/.test(TABLES[seed % TABLES.length]!) ? cell : cell.trim());
    const kept = cells.filter((cell) => cell.includes("keep"));
    assert.deepEqual(kept.map(bytes), untouched.map(bytes), say("an untouched cell changed"));
    for (const word of words.filter((each) => /\d/.test(each)))
      assert.equal(cells.join("\n").split(word).length, 2, say(`“${word}” is not there once`));
  }
});

test("no word is lost when both also move rows and columns at any moment", () => {
  for (const [seed, deletes] of sessions(RUNS / 3)) session(seed, ACTIONS, true, deletes);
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
      const ann = new Person(2, start, "grid");
      for (const person of [ann, bo]) person.enter(position, "to");
      ann.do(tableCommand(action));
      bo.do(type("word"));
      settle(ann, bo);
      assert.match(cellsOf(ann.grid).join(), /word/);
    }
  }
});
