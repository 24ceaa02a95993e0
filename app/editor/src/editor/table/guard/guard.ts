/** Makes every edit in a grid an edit of cells, whichever key, menu or input method it comes from. */
import { ChangeSet, EditorSelection, EditorState, Transaction, type TransactionSpec } from "@codemirror/state";

import { isLive } from "../../basics/is-live.ts";
import { caretCell, drawnGridAt, extendRow, shownRange } from "../caret.ts";
import { type Change, clamp } from "../../../markdown/table/cells.ts";
import { clip } from "./clip.ts";
import { type Edit, repairCell, repairGaps, tablesAround } from "./repair.ts";
import { fitSelection } from "../selection.ts";

/** Table commands write pipes on purpose, and say so in their user event. */
const STRUCTURAL = /\.(table|row)$/;
const LITERAL = /^(delete|input\.(type|replace|paste\.text))/;

export const cellGuard = EditorState.transactionFilter.of((tr) => {
  const event = tr.annotation(Transaction.userEvent) ?? "";
  if (!tr.docChanged || !/^(input|delete|move)/.test(event) || STRUCTURAL.test(event)) return tr;
  const state = tr.startState;
  const asked: Change[] = [];
  tr.changes.iterChanges((from, to, _from, _to, text) => asked.push({ from, to, insert: text.toString() }));
  const kept = { effects: tr.effects, scrollIntoView: tr.scrollIntoView, userEvent: event };
  const special = asked.length === 1 ? (inMissingCell(tr, asked[0]!) ?? atEdge(tr, asked[0]!)) : null;
  if (special) return { ...special, ...kept };
  const allowed = asked.flatMap((change) => clip(state, change).map((range, at) => ({ ...range, insert: at === 0 ? change.insert : "" })));
  const isAsAsked =
    allowed.length === asked.length && allowed.every(({ from, to }, at) => from === asked[at]!.from && to === asked[at]!.to);
  const changes = isAsAsked ? tr.changes : state.changes(allowed);
  const isLiteral = LITERAL.test(event) && state.facet(isLive);
  const repairs = repairsFor(state, allowed, { changes, doc: isAsAsked ? tr.newDoc : changes.apply(state.doc), isLiteral });
  const caret = allowed[0] ? allowed[0].from + allowed[0].insert.length : state.selection.main.head;
  const edit = isAsAsked ? tr : { ...kept, changes, selection: EditorSelection.cursor(caret) };
  if (repairs.length > 0) return [edit, { changes: repairs, sequential: true }];
  // After a pipe without padding, the browser would draw the caret in the cell before.
  const { empty, head, assoc } = tr.newSelection.main;
  const isAfterPipe = isAsAsked && empty && assoc < 0 && tr.newDoc.sliceString(head - 1, head) === "|";
  return isAfterPipe ? [tr, { selection: EditorSelection.create([EditorSelection.cursor(head, 1)]), sequential: true }] : edit;
});

function repairsFor(state: EditorState, changes: readonly Change[], edit: Edit): Change[] {
  const repairs = changes.flatMap((change) => {
    const grid = drawnGridAt(state, change.from);
    if (!grid) return repairGaps(state, change, edit);
    const isBlock =
      (change.from === grid.to && change.insert.startsWith("\n\n")) || (change.to <= grid.from && change.insert.endsWith("\n\n"));
    return isBlock ? [] : repairCell(grid, change, edit);
  });
  // Two changes in one cell ask for the same repairs.
  return [...new Map(repairs.map((repair) => [JSON.stringify(repair), repair])).values()];
}

/** Writes the cell that the caret waits for, with the typed text in it. */
function inMissingCell(tr: Transaction, change: Change): TransactionSpec | null {
  const state = tr.startState;
  const { head, empty } = state.selection.main;
  const grid = empty && change.to >= head - 1 && change.from <= head ? drawnGridAt(state, head) : null;
  if (!grid) return null;
  const { row, column } = caretCell(state, grid);
  if (column < grid.row(row).cells.length) return null;
  if (change.insert === "") return {};
  const { change: cells, at } = extendRow(grid.row(row), column);
  const text = change.insert.replace(/\\.|\||\n/g, (sign) => ({ "|": "\\|", "\n": "<br>" })[sign] ?? sign);
  const fromEnd = Math.max(0, change.from + change.insert.length - tr.newSelection.main.head);
  const insert = cells.insert.slice(0, -2) + text + cells.insert.slice(-2);
  return { changes: { ...cells, insert }, selection: { anchor: at + Math.max(0, text.length - fromEnd) } };
}

/** Backspace and Delete stop at a cell's edge. Beside a table they move the caret into the table. */
function atEdge(tr: Transaction, change: Change): TransactionSpec | null {
  const state = tr.startState;
  const { head, empty } = state.selection.main;
  if (!empty || !(tr.isUserEvent("delete.backward") || tr.isUserEvent("delete.forward"))) return null;
  const grid = drawnGridAt(state, head);
  if (grid) {
    const { row, column } = caretCell(state, grid);
    const shown = shownRange(state, grid.row(row).cells[column]!);
    if (shown.from <= change.from && change.to <= shown.to) return null;
    const inside = { from: clamp(change.from, shown), to: clamp(change.to, shown), insert: "" };
    const changes = state.changes(inside);
    const repairs = changes.empty
      ? []
      : repairCell(grid, inside, { changes, doc: changes.apply(state.doc), isLiteral: state.facet(isLive) });
    return { changes: changes.compose(ChangeSet.of(repairs, changes.newLength)) };
  }
  const [first, last] = [state.doc.lineAt(change.from), state.doc.lineAt(change.to)];
  if (first.number === last.number || (change.from === 0 && first.length === 0)) return null;
  const other = change.from < head ? first : last;
  const { above, below } = tablesAround(state, other);
  const beyond = state.doc.lineAt(head).length === 0 ? null : change.from < head ? above : below;
  const table = drawnGridAt(state, other.from) ?? beyond;
  return (
    table && {
      selection: EditorSelection.create([fitSelection(state, EditorSelection.cursor(change.from < head ? table.to : table.from))]),
    }
  );
}
