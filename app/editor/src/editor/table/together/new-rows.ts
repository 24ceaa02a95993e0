/** Gives the user's new rows the columns that a colleague has added, deleted or moved without knowing of those rows. */
import type { Transaction } from "@codemirror/state";

import { type Grid, gridAt, RULE } from "../../../markdown/table/grid.ts";
import { EMPTY_CELL } from "../actions/new-table.ts";
import { type EditedCells, placeAt } from "./edited-cells.ts";
import { remnantsOf, type Rescue } from "./stranded.ts";

/** `edited` must still have the positions before the colleague's transaction. */
export function fitNewRows(tr: Transaction, edited: EditedCells): Rescue[] {
  const places = edited.rows.flatMap((at) => placeAt(tr.startState, at) ?? []);
  return [...new Map(places.map((place) => [place.line.from, place])).values()].flatMap(({ grid, row, line }) => {
    const [rule, [whole, ...more]] = [grid.line(RULE), remnantsOf(tr, line)];
    const isUntouched = whole !== undefined && more.length === 0 && whole.to - whole.from === line.to - line.from;
    const after = row > 0 && isUntouched && tr.changes.touchesRange(rule.from, rule.to) ? gridAt(tr.state, whole.from) : null;
    if (!after || line.cells.length !== grid.width || after.row(after.rowAt(whole!.from)).cells.length !== grid.width) return [];
    const origins = originsOf(tr, grid, after);
    if (origins.length === grid.width && origins.every((origin, column) => origin === column)) return [];
    const shift = whole!.from - line.from;
    const cells = line.cells.map(({ outer }) => ({ from: outer.from + shift, to: outer.to + shift, text: `${grid.text(outer)}|` }));
    // Cells that keep their order keep their characters, so that the caret and colleagues' typing stay.
    const changes: { from: number; to?: number; insert?: string }[] = [];
    let [next, waiting] = [0, line.isOpened ? "" : "|"];
    for (const origin of origins) {
      if (origin < next) waiting += cells[origin]?.text ?? EMPTY_CELL;
      else {
        changes.push({ from: cells[next]!.from, to: cells[origin]!.from, insert: waiting });
        [next, waiting] = [origin + 1, ""];
      }
    }
    changes.push({
      from: cells[next]?.from ?? whole!.to,
      to: whole!.to,
      insert: (next === cells.length && !line.isClosed ? "|" : "") + waiting,
    });
    const lost = line.cells
      .filter((_, column) => !origins.includes(column))
      .map((cell) => grid.text(cell))
      .join(" ")
      .trim();
    return { changes, ...(lost !== "" && { doubt: { did: "wrote", own: lost, theirs: after.line(0).text } as const }) };
  });
}

/** Returns which column each column was before, or -1 for a new one. A heading that was written anew is known by its words. */
function originsOf(tr: Transaction, before: Grid, after: Grid): number[] {
  const [old, now] = [before.row(0).cells, after.row(0).cells];
  const origins = now.map(({ outer }) =>
    old.findIndex((cell) =>
      remnantsOf(tr, cell.from < cell.to ? cell : cell.outer).some(({ from, to }) => outer.from <= from && to <= outer.to),
    ),
  );
  now.forEach((cell, column) => {
    if (origins[column] === -1)
      origins[column] = old.findIndex((each, at) => !origins.includes(at) && before.text(each) === after.text(cell));
  });
  return origins;
}
