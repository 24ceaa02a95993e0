/** Enter inserts the next list or quote marker. If the user types that marker anyway, theirs replaces it. */
import { EditorState, StateField, type Extension, type Transaction, type TransactionSpec } from "@codemirror/state";

import { unescaped } from "../../preview/visible/spans.ts";
import { takenKey } from "../markers/conversions/take-back.ts";

/** The prefix that Enter inserted and the user has not typed over. */
interface InsertedPrefix {
  from: number;
  to: number;
  /** The user has indented an item of this list by hand, so an unindented marker belongs at the margin. */
  indents: boolean;
}

const QUOTE = /^\s*> ?/;
const ITEM = /^([ \t]*)(?:[-+*]|\d{1,9}[.)]) +(\[[ x]\] )?$/i;
const CHECKBOX = /^\[[ x]\] $/i;

const insertedPrefix = StateField.define<InsertedPrefix | null>({
  create: () => null,
  update(before, tr) {
    const line = tr.newDoc.lineAt(tr.newSelection.main.head);
    const isNew = tr.isUserEvent("input.continue") || (before !== null && tr.isUserEvent("input.indent") && before.to === tr.startState.selection.main.head);
    if (isNew) return { from: line.from, to: tr.newSelection.main.head, indents: before?.indents ?? false };
    if (!before) return null;
    const [from, to] = [tr.changes.mapPos(before.from, -1), tr.changes.mapPos(before.to, -1)];
    const over = findOvertype(tr.startState, before);
    if (tr.isUserEvent("input.type.over") && over) return over.rest;
    return line.from <= from && to <= line.to ? { ...before, from, to } : null;
  },
});

export const markerOvertype: Extension = [insertedPrefix, EditorState.transactionFilter.of(replaceMarker)];

function replaceMarker(tr: Transaction): Transaction | TransactionSpec {
  const state = tr.startState;
  const { head } = state.selection.main;
  const isSpace = tr.isUserEvent("input.type") && tr.newDoc.length === state.doc.length + 1 && tr.newDoc.sliceString(head, head + 1) === " ";
  const over = isSpace && tr.newSelection.main.head === head + 1 ? findOvertype(state, state.field(insertedPrefix, false) ?? null) : null;
  if (!over) return tr;
  const { from, insert } = over;
  return { changes: { from, to: head, insert }, selection: { anchor: from + insert.length }, effects: takenKey.of(" "), scrollIntoView: true, userEvent: "input.type.over" };
}

/** If one more space completes a duplicate marker, returns the replacement from `from` to the caret and the prefix that remains. */
function findOvertype(state: EditorState, at: InsertedPrefix | null): { from: number; insert: string; rest: InsertedPrefix } | null {
  const { empty, head } = state.selection.main;
  if (!at || !empty || head <= at.to) return null;
  const [given, typed] = [state.sliceDoc(at.from, at.to), `${unescaped(state.sliceDoc(at.to, head))} `];
  const quote = QUOTE.exec(given)?.[0];
  if (quote && typed.trimStart() === "> ") return { from: at.to, insert: "", rest: { ...at, from: at.from + quote.length } };
  const margin = /^(?:\s*> ?)*/.exec(given)![0].length;
  const [, indent, box] = ITEM.exec(given.slice(margin)) ?? [];
  if (indent === undefined) return null;
  const done = (from: number, insert: string, indents: boolean) => ({ from, insert, rest: { from: from + insert.length, to: from + insert.length, indents } });
  if (box && CHECKBOX.test(typed)) return done(at.to - box.length, typed, at.indents);
  const own = ITEM.exec(typed)?.[1];
  if (own === undefined) return null;
  const indents = at.indents || own !== "";
  return done(at.from + margin + (indents ? 0 : indent.length), typed, indents);
}
