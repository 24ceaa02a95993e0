/** Makes all the edits of one transaction among hidden markers. Dragging makes two, and Replace all can make thousands. */
import { syntaxTree } from "@codemirror/language";
import { type ChangeSet, EditorSelection, type EditorState, type Transaction } from "@codemirror/state";

import { type TextRange, textBlockAt } from "../../../../markdown/elements/text-ranges.ts";
import { aim } from "./aim.ts";
import { escapesFor } from "../escapes/escapes.ts";
import { pendingFormats } from "../pending.ts";
import { type Edit, type Input, type Replacement, replace } from "./replace.ts";
import { hiddenSpans, lineMarks, skip } from "../../../preview/visible/spans.ts";

export interface Asked extends Edit {
  input: Input;
  /** Where its text ends if all edits are made as asked. */
  end: number;
}

interface Performed extends Pick<Replacement, "pending"> {
  changes: ChangeSet;
  /** The inserted text that is to be read as it stands. */
  literal: TextRange[];
  /** The key, if it was taken as a mark. */
  taken: string | null;
}

export function performAll(tr: Transaction, edits: readonly Asked[]): Performed & { selection: EditorSelection } {
  const { startState: state, newSelection } = tr;
  const [specs, literal]: [Edit[], TextRange[]] = [[], []];
  const ends = [newSelection.main.anchor, newSelection.main.head].map((at) => ({ at, now: null as number | null }));
  let shift = 0;
  const groups = groupsOf(state, edits).map((group) => {
    const done = performGroup(tr, group);
    done.changes.iterChanges((from, to, _from, _to, text) => specs.push({ from, to, insert: text.toString() }));
    literal.push(...done.literal.map(({ from, to }) => ({ from: from + shift, to: to + shift })));
    for (const [index, { insert, end }] of group.entries())
      for (const point of ends)
        if (end - insert.length <= point.at && point.at <= end) point.now = shift + Math.max(0, done.carets[index]! - (end - point.at));
    shift += done.changes.newLength - done.changes.length;
    return done;
  });
  const changes = state.changes(specs);
  const [anchor, head] = ends.map(({ at, now }) => now ?? changes.mapPos(tr.changes.invertedDesc.mapPos(at))) as [number, number];
  return { ...groups[0]!, changes, literal, selection: EditorSelection.single(anchor, head) };
}

/** Edits in different blocks cannot meet the same markers, so they need no new state each. */
function groupsOf(state: EditorState, edits: readonly Asked[]): Asked[][] {
  const groups: Asked[][] = [];
  let reach = -1;
  for (const edit of edits) {
    if (edit.from > reach) groups.push([]);
    groups.at(-1)!.push(edit);
    const { to } = state.doc.lineAt(edit.to);
    reach = Math.max(to, textBlockAt(syntaxTree(state), to - 1)?.to ?? 0);
  }
  return groups;
}

/** Makes the last edit first, so that the others keep their places. Positions are as if no other group changed the text. */
function performGroup(tr: Transaction, edits: readonly Asked[]): Performed & { carets: number[] } {
  const { startState: before } = tr;
  let done: Performed & { carets: number[] } = {
    changes: before.changes(),
    carets: [],
    literal: [],
    pending: before.field(pendingFormats),
    taken: null,
  };
  const add = (step: ChangeSet): void => {
    // One range for each character, so that a new backslash is in none.
    const characters = done.literal.flatMap(({ from, to }) =>
      Array.from({ length: to - from }, (_, index) => step.mapPos(from + index, 1)),
    );
    const literal = characters.map((from) => ({ from, to: from + 1 }));
    done = { ...done, changes: done.changes.compose(step), carets: done.carets.map((at) => step.mapPos(at)), literal };
  };
  const current = (): EditorState => (done.changes.empty ? before : before.update({ changes: done.changes, filter: false }).state);
  let touched = "";
  for (const { from, to, insert, input } of edits.toReversed()) {
    // The next edit must not take the signs in or beside the last for syntax, which could hide markers.
    if (/[*_~`$<>()[\]\\]/.test(touched)) add(escapesFor({ ...done, before, after: current(), meant: new Set(), loose: [] }));
    touched = input === "markdown" ? "" : before.sliceDoc(Math.max(0, from - 1), from) + insert + before.sliceDoc(to, to + 1);
    const [state, edit] = [current(), { from: done.changes.mapPos(from), to: done.changes.mapPos(to), insert }];
    // Pending formats apply at the caret, and not to matches elsewhere.
    const pending = tr.isUserEvent("input.replace.all") ? null : done.pending;
    const made = perform(state, edit, input, pending, tr.isUserEvent("input.type"));
    add(state.changes(made.changes));
    const inserted = input === "markdown" || made.isTaken ? [] : made.inserted;
    const taken = made.isTaken ? insert : null;
    done = { ...done, carets: [made.caret, ...done.carets], literal: [...inserted, ...done.literal], pending: made.pending, taken };
  }
  return done;
}

function perform(
  state: EditorState,
  edit: Edit,
  input: Input,
  pending: Replacement["pending"],
  isKey: boolean,
): Replacement & { isTaken: boolean } {
  const { from, to, insert } = edit;
  // A backtick at the end of code ends the code.
  const code =
    isKey && from === to && insert === "`" && hiddenSpans(state, from, from).find(({ kind, end }) => kind === "InlineCode" && end === from);
  if (code) return { changes: [], caret: code.to, inserted: [], pending: null, isTaken: true };
  const aimed = aim(state, edit, input === "typed");
  const done = replace(state, aimed, input, pending);
  // An edit that ends before a line's hidden marks leaves the caret behind them.
  const caret = done.caret + skip(lineMarks(state, aimed.to), aimed.to, true) - aimed.to;
  return { ...done, caret, isTaken: isKey && insert === " " && aimed.insert.startsWith("#") };
}
