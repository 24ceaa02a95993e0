/** Keeps every fence whole, whichever key, menu or input method an edit comes from. */
import { EditorSelection, type EditorState, type StateCommand, Transaction, type TransactionSpec } from "@codemirror/state";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { joinedBreak } from "../../paragraphs/join.ts";
import type { Edit } from "../replacing/replace.ts";
import { clip } from "./clip.ts";
import { deleteByKey, type Side } from "./cross.ts";
import { fenceAt, partAt } from "./fence.ts";
import { isEnter, prepared } from "./new-text.ts";
import { stepOut } from "./typed-fence.ts";
import { asItIs, type Written } from "./write.ts";

/** Other commands write Markdown on purpose. */
const EDITS = /^(input(\.(type.*|paste(\.text)?|replace.*|drop|complete|indent))?|delete(?!.*\.(table|row)$).*|move\.drop)$/;
const BY_LINES = /^(move\.line|input\.copyline)$/;

export function editsOf({ changes }: Transaction): Edit[] {
  const edits: Edit[] = [];
  changes.iterChanges((from, to, _from, _to, text) => edits.push({ from, to, insert: text.toString() }));
  return edits;
}

/** Returns the direction if an edit is Backspace or Delete at a caret. A phone reports these only as changes. */
export function keySide(tr: Transaction, edits: readonly Edit[]): Side | null {
  const { empty, head } = tr.startState.selection.main;
  if (!empty || edits.length !== 1) return null;
  const [{ from, to, insert }] = edits as [Edit];
  const event = tr.annotation(Transaction.userEvent) ?? "";
  const isKey = /^delete(\.(backward|forward))?$/.test(event) || (event === "input.type" && insert === "");
  return isKey ? (from < head && to <= head ? -1 : 1) : null;
}

/** The transaction filter. */
export function guardEdges(tr: Transaction): Transaction | TransactionSpec {
  const state = tr.startState;
  const event = tr.annotation(Transaction.userEvent) ?? "";
  if (BY_LINES.test(event)) return partsFence(state) ? {} : tr;
  if (!EDITS.test(event)) return tr;
  const kept = { effects: tr.effects, scrollIntoView: tr.scrollIntoView };
  const asked = editsOf(tr);
  const out = tr.isUserEvent("input.type") && asked.length === 1 ? stepOut(state, asked[0]!) : null;
  if (out) return { ...kept, ...out, userEvent: "input.fence" };
  const side = keySide(tr, asked);
  const outcome = side && deleteByKey(state, asked[0]!, side);
  if (outcome && "instead" in outcome) return { ...kept, userEvent: "delete.fence", ...outcome.instead };

  const range = outcome && deletedRange(state, asked[0]!, outcome.range, side);
  const edits = range ? [{ ...range, insert: "" }] : asked.map((edit) => prepared(state, edit, event));
  const pieces = edits.flatMap((edit) => clip(state, edit) ?? [asItIs(edit)]);
  const changes = distinct(pieces.flatMap(({ main, others }) => [main, ...others]));
  if (isSame(changes, asked)) return tr;
  const set = state.changes(changes);
  const hasCaret = asked.length === 1 && tr.newSelection.main.empty && !event.endsWith("dent");
  const selection = hasCaret ? caretAfter(tr, pieces[0]!, changes, asked[0]!) : state.selection.map(set, 1);
  return { ...kept, changes: set, selection, userEvent: eventFor(state, event, asked, pieces) };
}

/** Returns what a key deletes, or null if that is what it asked for. Half of a paragraph's break would be no break. */
function deletedRange(state: EditorState, asked: Edit, range: TextRange, side: Side): TextRange | null {
  if (range !== asked) return range;
  return asked.insert === "" && state.sliceDoc(asked.from, asked.to) === "\n" ? joinedBreak(state, side) : null;
}

/** Two edits of one block ask for the same longer fence. */
function distinct(edits: readonly Edit[]): Edit[] {
  const byContent = new Map(edits.map((edit) => [`${edit.from} ${edit.to} ${edit.insert}`, edit]));
  return [...byContent.values()].filter(({ from, to, insert }) => from < to || insert !== "");
}

function eventFor(state: EditorState, event: string, asked: readonly Edit[], pieces: readonly Written[]): string {
  // A quotation's mark that is typed again replaces the one that Enter has added.
  if (asked.length === 1 && isEnter(asked[0]!, event) && state.selection.main.empty) return "input.continue";
  // The signs that lengthen a fence were not typed, so the markers' guard must not escape them.
  return pieces.some(({ others }) => others.length > 0) ? `${event}.fence` : event;
}

function isSame(these: readonly Edit[], those: readonly Edit[]): boolean {
  return (
    these.length === those.length &&
    these.every(({ from, to, insert }, at) => from === those[at]!.from && to === those[at]!.to && insert === those[at]!.insert)
  );
}

/** Enter between two brackets leaves the caret on the line before its last. */
function caretAfter(tr: Transaction, { main, caret }: Written, changes: readonly Edit[], asked: Edit): EditorSelection {
  const earlier = changes.filter((other) => other !== main && other.to <= main.from);
  const start = earlier.reduce((at, { from, to, insert }) => at + insert.length - (to - from), main.from);
  const behind = tr.newDoc.sliceString(tr.newSelection.main.head, asked.from + asked.insert.length);
  return EditorSelection.single(start + (behind.includes("\n") ? Math.max(0, main.insert.lastIndexOf("\n")) : caret - behind.length));
}

/** Makes room for an input method's words, which would otherwise break a fence until they are finished. */
export const leaveEdge: StateCommand = ({ state, dispatch }) => {
  const { from, to } = state.selection.main;
  const isAtEdge = (at: number): boolean => {
    const fence = fenceAt(state, at);
    if (!fence) return false;
    const part = partAt(state, fence, at);
    return from < fence.from || to > fence.to || part === "before" || part === "tail";
  };
  if (state.readOnly || !(isAtEdge(from) || isAtEdge(to))) return false;
  const typed = state.update(state.replaceSelection("x"), { userEvent: "input.type" });
  const { head } = typed.newSelection.main;
  const changes = typed.changes.compose(typed.state.changes({ from: head - 1, to: head }));
  dispatch(state.update({ changes, selection: { anchor: head - 1 }, scrollIntoView: true, userEvent: "input.type", filter: false }));
  return true;
};

/** Whether the selected lines have one of a block's marks without the other. */
function partsFence(state: EditorState): boolean {
  const { from, to, empty } = state.selection.main;
  const [first, last] = [state.doc.lineAt(from), state.doc.lineAt(!empty && state.doc.lineAt(to).from === to ? to - 1 : to)];
  const holds = (at: number): boolean => first.from <= at && at <= last.to;
  return [fenceAt(state, first.from), fenceAt(state, last.from)].some((fence) => fence && holds(fence.from) !== holds(fence.to));
}
