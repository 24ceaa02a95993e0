/** Guards what an input method writes once it has finished, because any other change during a composition breaks it. */
import {
  type ChangeSet,
  type ChangeSpec,
  type EditorState,
  type Extension,
  Prec,
  StateEffect,
  StateField,
  Transaction,
  type TransactionSpec,
} from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { difference } from "../../../sync/positions/difference.ts";
import { observeComposition } from "../../basics/input-method.ts";
import { isLive } from "../../basics/is-live.ts";
import { isUserEdit } from "./guard.ts";
import { pendingFormats, setPending } from "./pending.ts";
import { escapesIn, hiddenSpans, lineMarks, markersOf } from "../../preview/visible/spans.ts";

/** The edits since a composition began. */
interface Held {
  before: EditorState;
  changes: ChangeSet;
}

/** What typing the composed text gives, as changes of the text before the composition. */
interface Typed {
  changes: ChangeSet;
  last: Transaction;
}

/** Each sign is a key of its own, because it may complete Markdown. A run of letters cannot, and counts as one. */
const KEYS = /[\p{L}\p{M}]+|./gsu;
/** Each key costs a parse, so a longer text, such as a dictated one, is typed in one go. */
const MAX_KEYS = 200;

const finish = StateEffect.define<null>();

const unguarded = StateField.define<Held | null>({
  create: () => null,
  update(held, tr): Held | null {
    if (tr.effects.some((effect) => effect.is(finish))) return null;
    if (!tr.docChanged) return held;
    if (held && tr.annotation(Transaction.userEvent) === undefined) return rebased(held, tr);
    if (!isUserEdit(tr) || !isComposing(tr)) return null;
    return { before: held?.before ?? tr.startState, changes: held ? held.changes.compose(tr.changes) : tr.changes };
  },
});

/** Other people's edits are held back during a composition, but not for ever (`setup/binding.ts`). */
function rebased({ before, changes }: Held, tr: Transaction): Held {
  const back = changes.invert(before.doc);
  return {
    before: before.update({ changes: tr.changes.map(back), filter: false }).state,
    changes: back.map(tr.changes, true).invert(tr.newDoc),
  };
}

export function isComposing(tr: Transaction): boolean {
  return tr.isUserEvent("input.type.compose") || Boolean(tr.startState.field(unguarded, false));
}

/** Returns the edit that deletes a selection with hidden marks in it. A browser that removes them itself loses the composition's first letter. */
export function clearForComposing(state: EditorState): TransactionSpec | null {
  const { from, to, empty } = state.selection.main;
  if (empty || state.readOnly || !state.facet(isLive)) return null;
  const marks = [...hiddenSpans(state, from, to).flatMap(markersOf), ...escapesIn(state, from, to), ...lineMarks(state, to)];
  if (!marks.some((mark) => mark.from < to && from < mark.to)) return null;
  return { ...state.replaceSelection(""), userEvent: "input.type" };
}

/** Returns the transaction that turns the composed text into what typing it would have given. */
export function finishComposition(state: EditorState): TransactionSpec {
  const held = state.field(unguarded, false);
  if (!held) return { effects: finish.of(null) };
  const edits: { from: number; to: number; text: string }[] = [];
  held.changes.iterChanges((from, to, _from, _to, text) => edits.push({ from, to, text: text.toString() }));
  const only = edits.length === 1 && state.selection.ranges.length === 1 ? edits[0]! : null;
  const typed = only ? typeKeys(held.before, only) : typeAtOnce(held, state);
  const changes = narrowed(held.changes.invert(held.before.doc).compose(typed.changes), state);
  const edit = changes.length > 0 && { changes, userEvent: "input.type.compose.formatted" };
  // A tap elsewhere ends a composition too.
  const { empty, head } = state.selection.main;
  if (only && !(empty && head === only.from + only.text.length)) return { ...edit, effects: finish.of(null), filter: false };
  const effects = [finish.of(null), ...typed.last.effects, setPending.of(typed.last.state.field(pendingFormats))];
  return { ...edit, ...(edit && { selection: typed.last.newSelection }), effects, filter: false };
}

function typeAtOnce({ before, changes }: Held, { selection }: EditorState): Typed {
  const last = before.update({ changes, selection, userEvent: "input.type" });
  return { changes: last.changes, last };
}

function typeKeys(before: EditorState, { from, to, text }: { from: number; to: number; text: string }): Typed {
  const keys = text.match(KEYS) ?? [];
  const [first = "", ...others] = keys.length > MAX_KEYS ? [text] : keys;
  // An input method may respell a word that is not at the caret.
  const { main } = before.selection;
  const start =
    main.from === from && main.to === to ? before : before.update({ selection: { anchor: from, head: to }, filter: false }).state;
  const press = (state: EditorState, key: string): Transaction => state.update(state.replaceSelection(key), { userEvent: "input.type" });
  let last = press(start, first);
  let { changes } = last;
  for (const key of others) {
    last = press(last.state, key);
    changes = changes.compose(last.changes);
  }
  return { changes, last };
}

/** Leaves the letters that are right already, with the comments and carets on them. */
function narrowed(changes: ChangeSet, state: EditorState): ChangeSpec[] {
  const narrow: ChangeSpec[] = [];
  changes.iterChanges((start, end, _from, _to, text) => {
    const { from, to, insert } = difference(state.sliceDoc(start, end), text.toString());
    if (from < to || insert !== "") narrow.push({ from: start + from, to: start + to, insert });
  });
  return narrow;
}

export const guardCompositions: Extension = [
  unguarded,
  // Before the held edits of other people are released, and before a table or a paragraph makes room at the caret.
  Prec.highest(
    observeComposition({
      start(view): void {
        const edit = view.state.field(unguarded) ? null : clearForComposing(view.state);
        if (edit) view.dispatch(edit);
      },
      end: finishIfEnded,
    }),
  ),
  EditorView.updateListener.of(({ view, state }) => {
    // The view may read the last of the text only after the end.
    if (state.field(unguarded) && !view.compositionStarted) setTimeout(() => finishIfEnded(view));
  }),
];

function finishIfEnded(view: EditorView): void {
  if (view.dom.isConnected && !view.compositionStarted && view.state.field(unguarded, false)) view.dispatch(finishComposition(view.state));
}
