// What the grid draws for a suggestion that changes a table's rows or columns.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ChangeSet, Text } from "@codemirror/state";

import { type TableAction, tableCommand } from "../../../src/editor/table/actions/actions.ts";
import type { Change } from "../../../src/markdown/table/cells.ts";
import { alignColumn, deleteColumn, insertColumn } from "../../../src/editor/table/actions/columns.ts";
import { Grid, gridAt } from "../../../src/markdown/table/grid.ts";
import { gridOverlay } from "../../../src/editor/table/drawing/layout.ts";
import { moveColumn, moveRow } from "../../../src/editor/table/actions/moves.ts";
import { deleteRow, insertRow } from "../../../src/editor/table/actions/rows.ts";
import { compare } from "../../../src/editor/table/suggested/compare.ts";
import { suggestedCells } from "../../../src/editor/table/suggested/draw.ts";
import { firstTableIn } from "../../../src/markdown/table/whole-table.ts";
import { type ThreadAnchor, threadAnchors } from "../../../src/editor/threads/anchors.ts";
import { stateOf } from "../../support/grid.ts";

const PADDED = "| a | b | c |\n| -- | -- | -- |\n| d | No | f |\n| g | No | i |";

/** Lists the columns, then the rows, that only the shown table has (-) or only the other one (+). */
function outline(doc: Text, changes: ChangeSet): string | null {
  const list: Change[] = [];
  changes.iterChanges((from, to, _from, _to, text) => list.push({ from, to, insert: text.toString() }));
  const comparison = compare(new Grid(doc, doc.toString().search(/[^ >]/), doc.length), list);
  if (!comparison) return null;
  const columns = comparison.columns.map(([shown, other]) => (shown === null ? `+${other}` : other === null ? `-${shown}` : "="));
  const rows = comparison.rows.flatMap(({ row, isShown, other }) =>
    isShown ? (other ? [] : `-${row}`) : `+${other!.join(",")} after ${row}`,
  );
  return [columns.join(""), ...rows].join(" ");
}

test("a suggested row or column is found whole, from the text before it and from the text with it", () => {
  const cases: [TableAction, row: number, column: number, others: string, own: string][] = [
    [insertRow(0), 1, 0, "=== +,, after 0", "=== -1"],
    [insertRow(1), 2, 0, "=== +,, after 2", "=== -3"],
    [deleteRow, 1, 0, "=== -1", "=== +d,No,f after 0"],
    [deleteRow, 2, 0, "=== -2", "=== +g,No,i after 1"],
    [deleteRow, 0, 0, "=== -0", "=== +a,b,c after -1"],
    [moveRow(1), 1, 0, "=== -1 +d,No,f after 2", "=== +d,No,f after 0 -2"],
    [insertColumn(0), 1, 0, "+0===", "-0==="],
    [insertColumn(1), 1, 2, "===+3", "===-3"],
    [deleteColumn, 1, 1, "=-1=", "=+1="],
    [moveColumn(2), 1, 0, "-0==+2", "+0==-2"],
    [alignColumn("right"), 1, 1, "===", "==="],
  ];
  for (const table of [PADDED, PADDED.replaceAll(" ", ""), PADDED.replace(/^\| | \|$/gm, ""), PADDED.replace(/^/gm, "> ")]) {
    const state = stateOf(table);
    for (const [action, row, column, others, own] of cases) {
      const grid = gridAt(state, 3)!;
      const at = state.update({ selection: { anchor: grid.row(row).cells[column]!.from } }).state;
      let changes = at.changes();
      tableCommand(action)({
        state: at,
        dispatch: (tr) => {
          changes = changes.compose(tr.changes);
        },
      });
      // Of two rows that change places, either may count as the moved one.
      if (outline(at.doc, changes) !== "=== +g,No,i after 0 -2") assert.equal(outline(at.doc, changes), others, table);
      const typed = outline(changes.apply(at.doc), changes.invert(at.doc));
      if (typed !== "=== -1 +g,No,i after 2") assert.equal(typed, own, table);
    }
  }
});

test("a suggestion that would break the table is not drawn as cells", () => {
  const state = stateOf(PADDED);
  for (const change of [
    { from: 1, insert: " x |" },
    { from: PADDED.length, insert: "\n\nWords." },
  ]) {
    assert.equal(outline(state.doc, state.changes(change)), null);
  }
});

test("a whole table is found between suggested paragraphs", () => {
  const rows = [
    ["a", "b"],
    ["1", "2 \\| 3"],
  ];
  assert.deepEqual(firstTableIn("See:\n\n| a | b |\n|--|--|\n| 1 | 2 \\| 3 |\n\nEnd"), { before: "See:", rows, after: "End" });
  assert.equal(firstTableIn("| a | b |\n| 1 | 2 |"), null);
});

test("a suggestion that is not drawn as cells keeps its marks in a redrawn row", () => {
  const end = PADDED.length;
  const row = { thread: "ann", from: end, to: end, inserted: "\n| j | k | l |" };
  const cases: [Omit<ThreadAnchor, "thread">, expected: string[]][] = [
    [{ from: end, to: end, inserted: "\n\nWords." }, ["\n\nWords."]],
    [{ from: 0, to: end, inserted: "" }, ["| g | No | i |"]],
    [{ from: end - 3, to: end - 2, inserted: "" }, []],
  ];
  for (const [edit, expected] of cases) {
    const state = stateOf(PADDED, "grid", [suggestedCells, threadAnchors.of(() => [row, { ...edit, thread: "bo" }])]);
    const grid = gridAt(state, 3)!;
    const kept = state
      .facet(gridOverlay)
      .flatMap((draw) => draw(state, grid, grid, []))
      .filter(({ value: { spec } }) => spec.widget?.thread === "bo" || spec.class?.includes("cm-suggest-kept"));
    assert.deepEqual(
      kept.map(({ from, to, value }) => value.spec.widget?.text ?? state.sliceDoc(from, to)),
      expected,
    );
  }
});
