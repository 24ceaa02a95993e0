// Keys and menus in a table, in the grid and in Source.
import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState, type StateCommand } from "@codemirror/state";

import { cellsOverCells, overwriteCells } from "../../../src/editor/clipboard/paste-cells.ts";
import { transferRows } from "../../../src/editor/clipboard/paste-rows.ts";
import { tableCommand } from "../../../src/editor/table/actions/actions.ts";
import { alignColumn, appendColumn, deleteColumn, insertColumn } from "../../../src/editor/table/actions/columns.ts";
import { deleteRow, insertRow } from "../../../src/editor/table/actions/rows.ts";
import { gridAt, selectedGrid } from "../../../src/markdown/table/grid.ts";
import { selectedCells } from "../../../src/editor/table/input.ts";
import { moveColumn, moveRow } from "../../../src/editor/table/actions/moves.ts";
import { NEW_TABLE } from "../../../src/editor/table/actions/new-table.ts";
import { marked, run, select, stateOf, type } from "../../support/grid.ts";

const HEAD = "| a | b |\n| --- | --- |\n";
const after = (text: string, ...steps: (string | StateCommand)[]): string => marked(run(stateOf(text), ...steps));

test("a key changes only the characters of its cell", () => {
  const cases: [before: string, keys: string | StateCommand, after: string][] = [
    ["| 1^ | 2 |", "x|y", "| 1x\\|y^ | 2 |"],
    ["| 1^ | 2 |", "\\|", "| 1\\|^ | 2 |"],
    ["| `1^` | 2 |", "|", "| `1\\|^` | 2 |"],
    ["|1^|2|", "\\", "|1\\^ |2|"],
    ["| ^\\| | 2 |", "\\", "| \\^ \\| | 2 |"],
    ["| 1^<br>2 | 3 |", "\\", "| 1\\^ <br>2 | 3 |"],
    ["| 1^ | 2 |", " x", "| 1 x^ | 2 |"],
    ["| 1^ | 2 |", " ⌫⌫⌫⌫⌦⌦", "| ^ | 2 |"],
    ["| 1 | ^2 |", "⌫⌫", "| 1 | ^2 |"],
    ["|^1|2|", "⌫⌦⌦", "|^|2|"],
    ["| 1\\|^ | 2 |", "⌫", "| 1^ | 2 |"],
    ["| ^\\|1 | 2 |", "⌦", "| ^1 | 2 |"],
    ["| 1^ | 2 |", "↵x", "| 1<br>x^ | 2 |"],
    ["| 1^ | 2 |", "↵⌫", "| 1^ | 2 |"],
    ["| 1^ | 2 |", type("x\ny|", "input.drop"), "| 1x<br>y\\|^ | 2 |"],
    ["| 1«1 | 2»2 |", "x", "| 1x^ | 2 |"],
    ["«| 1 | 2 |\n| 3 | 4 |»", "⌫", "| ^ |  |\n|  |  |"],
    ["1^ | 2", "⌫- x", "| - x^ | 2"],
    ["1 | 2^", "⌫x", "1 | x^ |"],
    ["| 1^ |", "⇥⌫|x", "| 1 | \\|x^ |"],
    ["1^", "⇥x", "1 | x^ |"],
  ];
  for (const [before, keys, expected] of cases) assert.equal(after(HEAD + before, keys), HEAD + expected, before);
});

test("text beside a table stays out of the table", () => {
  const table = `${HEAD}| 1 | 2 |`;
  const cases: [before: string, keys: string, after: string][] = [
    [`${table}\n^\nEnd`, "x", `${table}\n\nx^\n\nEnd`],
    [`Top\n^\n${table}`, "x", `Top\nx^\n\n${table}`],
    [`${table}\n\n^End`, "⌫", `${HEAD}| 1 | 2^ |\n\nEnd`],
    [`${table}\n^\nEnd`, "⌫", `${HEAD}| 1 | 2^ |\n\nEnd`],
    [`${table}\n^\nEnd`, "⌦", `${table}\n^\nEnd`],
    [`${table}\n\n^\nEnd`, "⌫", `${table}\n^\nEnd`],
    [`Top^\n\n${table}`, "⌦", `Top\n\n| ^${table.slice(2)}`],
    [`^\n${table}`, "⌦", `^${table}`],
    [`T«op\n\n| a» | b |\n| --- | --- |`, "⌫", "T^\n\n|  | b |\n| --- | --- |"],
    [`${HEAD}| 1 | «2 |\n\nEn»d`, "⌫", `${HEAD}| 1 | ^ |\n\nd`],
    [`T«op\n\n${table}\n\nEn»d`, "x", "Tx^d"],
    [`«${table}»`, "x", "x^"],
    [`«Top\n\n${table}»`, "⌫", "^"],
    [`«> | a |\n> | - |\n> | 1 |»`, "x", "x^"],
    [`«${table}\n\nEn»d`, "x", "x^d"],
  ];
  for (const [before, keys, expected] of cases) assert.equal(after(before, keys), expected, before);
});

test("a selection is text in a cell, whole cells in a row, or whole rows", () => {
  const text = `${HEAD}| 11  | 22 |\n| 3 | 4 |`;
  const selected = (anchor: number, head?: number): string =>
    after(text, select(HEAD.length + anchor, HEAD.length + (head ?? anchor))).slice(HEAD.length);
  assert.equal(selected(0), "| ^11  | 22 |\n| 3 | 4 |");
  assert.equal(selected(6), "| 11^  | 22 |\n| 3 | 4 |");
  assert.equal(selected(-3), "| ^11  | 22 |\n| 3 | 4 |");
  assert.equal(selected(3, 9), "| «11  | 22» |\n| 3 | 4 |");
  assert.equal(selected(9, 16), "«| 11  | 22 |\n| 3 | 4 |»");
});

test("a new table is filled with Tab, and is what a careful person would have typed", () => {
  const filled = after(NEW_TABLE.replace("«»", "^"), "Role⇥Limit⇥Since⇥Owner⇥500⇥May⇥Staff⇥5⇥June⇥\nEnd");
  assert.equal(filled, "| Role | Limit | Since |\n| --- | --- | --- |\n| Owner | 500 | May |\n| Staff | 5 | June |\n\nEnd^\n");
});

test("a table that is typed with its pipes arrives as typed", () => {
  for (const text of [`${HEAD}| 1 | 2 |\n|  | \\| |\n\nEnd`, "|a|b|\n|:-|-:|\n|1|2|", "| a |\n| --- |\n| 1 |"]) {
    for (const view of ["grid", "source"] as const) assert.equal(run(stateOf("", view), text).doc.toString(), text);
  }
  assert.equal(after(`${HEAD}| ^ |  |\n| 1 | 2 |`, "|⌫x|"), `${HEAD}| x\\|^ |  |\n| 1 | 2 |`);
  assert.equal(after(`${HEAD}^`, "| 1 | 2 |"), `${HEAD}| 1 | 2 |^`);
});

test("Tab and Enter walk from cell to cell without realigning anything", () => {
  const cases: [before: string, keys: string, after: string][] = [
    ["|a|bcde|\n|-|--:|\n|^1|2|\n", "xyz⇥", "|a|bcde|\n|-|--:|\n|xyz1|«2»|\n"],
    ["a^ | bcde\n-|--:\n1|2\n", "\n", "a | bcde\n-|--:\n«1»|2\n"],
    ["| ^a |\n| --- |\n", "⇤", "| «a» |\n| --- |\n"],
    [`${HEAD}| 1 | 2^ |\n`, "⇥", `${HEAD}| 1 | 2 |\n| ^ |  |\n`],
    [`${HEAD}| 1 | 2^ |\n`, "⇥⇤", `${HEAD}| 1 | «2» |\n|  |  |\n`],
    [`${HEAD}| 1 | 2^ |\n\nEnd.`, "\n\n", `${HEAD}| 1 | 2 |\n\n^\n\nEnd.`],
    ["> | a^ |\n> | - |", "\nx\n\ny", "> | a |\n> | - |\n> | x |\n>\n> y^"],
    ["1. | a^ |\n   | - |", "⇥x", "1. | a |\n   | - |\n   | x^ |"],
  ];
  for (const [before, keys, expected] of cases) {
    for (const view of ["grid", "source"] as const) assert.equal(marked(run(stateOf(before, view), keys)), expected, before);
  }
  assert.equal(after(`${HEAD}|^3|\n|4|`, "⇥⇥⇥⇤"), `${HEAD}|3|\n|«4»|`);
});

test("rows and columns are inserted, moved, aligned and deleted", () => {
  const text = "| a |  b  |\n| - | :-: |\n| 1^ |  2  |\n| 3 |";
  const cases = [
    [insertRow(0), "| a |  b  |\n| - | :-: |\n| ^ |  |\n| 1 |  2  |\n| 3 |"],
    [moveRow(1), "| a |  b  |\n| - | :-: |\n| 3 |\n| 1^ |  2  |"],
    [moveRow(-1), text],
    [deleteRow, "| a |  b  |\n| - | :-: |\n| 3^ |"],
    [insertColumn(1), "| a |  |  b  |\n| - | --- | :-: |\n| 1 | ^ |  2  |\n| 3 |  |"],
    [appendColumn, "| a |  b  | ^ |\n| - | :-: | --- |\n| 1 |  2  |  |\n| 3 |"],
    [moveColumn(1), "|  b  | a |\n| :-: | - |\n|  2  | 1^ |\n|  | 3 |"],
    [deleteColumn, "|  b  |\n| :-: |\n|  2^  |\n|  |"],
    [alignColumn("right"), "| a |  b  |\n| --: | :-: |\n| 1^ |  2  |\n| 3 |"],
  ] as const;
  for (const [action, expected] of cases) assert.equal(after(text, tableCommand(action)), expected);
  assert.equal(after("> | ^a | b |\n> | - | -: |\n> | 1 |", tableCommand(deleteRow)), "> | 1^ |  |\n> | - | -: |");
  assert.equal(after("Before.\n\n| ^a |\n|---|\n", tableCommand(deleteColumn)), "Before.\n\n^\n");
});

test("no words are ever lost, whatever the table is like", () => {
  const tables = [
    "a|b\n-|-\n1",
    "|a|b|\n|-|-|\n|1|2|3|4|\n||\n|x",
    "|a\\|b|`c|d`|\n|:-:|-|-|\n| **x** |",
    "| 🦀 | é |\n|--|--|\n|||\n",
    "|a|\n|-|\n|",
  ];
  const actions = [insertRow(0), insertRow(1), moveRow(1), moveRow(-1), insertColumn(0), insertColumn(1), moveColumn(1), moveColumn(-1)];
  const content = (text: string): string => [...text.replace(/[\s|:-]/g, "")].sort().join("");
  for (const source of tables) {
    for (let at = 0; at <= source.length; at++) {
      for (const action of actions) {
        const result = run(stateOf(`${source.slice(0, at)}^${source.slice(at)}`), tableCommand(action));
        const text = result.doc.toString();
        assert.equal(content(text), content(source), JSON.stringify({ source, at, text }));
        assert.ok(gridAt(result, 1), JSON.stringify({ source, at, text }));
      }
    }
  }
});

test("a read-only table takes no action", () => {
  const text = `${HEAD}| 1^ | 2 |`;
  const actions = [insertRow(1), deleteRow, deleteColumn, moveColumn(1)].map((action) => tableCommand(action));
  assert.equal(marked(run(stateOf(text, "grid", EditorState.readOnly.of(true)), "⇥↵", ...actions)), text);
});

test("two cells pasted over two cells stay two", () => {
  const text = "| a | b | c |\n| - | - | - |\n| «1 | 2» | 3 |";
  assert.equal(selectedCells(stateOf(text)), "1\t2");
  for (const view of ["grid", "source"] as const) {
    const state = stateOf(text, view);
    const grid = selectedGrid(state)!;
    for (const copied of ["x\\|y | z", "| x\\|y | z |"]) {
      assert.equal(
        state.update(overwriteCells(state, grid, cellsOverCells(state, grid, copied)!)).newDoc.line(3).text,
        "| x\\|y | z | 3 |",
      );
    }
  }
  const inOne = stateOf(`${HEAD}| «1» | 2 |`);
  assert.equal(cellsOverCells(inOne, selectedGrid(inOne)!, "x | y"), null);
  const row = stateOf(`${HEAD}| «1 | 2» |`, "source");
  assert.equal(row.update(transferRows(row, row.selection.main, "| x | y |")!).newDoc.toString(), `${HEAD}| x | y |`);
});
