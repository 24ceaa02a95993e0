/** Puts a table right after a colleague has added or deleted rows or columns across the user's own edits. `sync/moves` deals with moved ones. */
import { ChangeSet, type Extension, MapMode, type Transaction, type TransactionSpec } from "@codemirror/state";
import { EditorView, ViewPlugin } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";

import type { Moves } from "../../../sync/moves/moves.ts";
import type { SharedText } from "../../../sync/shared-text.ts";
import { repairs } from "../../../sync/undo/undo-steps.ts";
import { intent } from "../../basics/intent.ts";
import { EditedCells } from "./edited-cells.ts";
import { type LostRow, lostRow, reopenRow } from "./lost-row.ts";
import { fitNewRows } from "./new-rows.ts";
import { addedOuterPipes, doubledPipes, isSparePipe, typedOuterPipes } from "./spare-pipe.ts";
import { type Rescue, rescueStranded } from "./stranded.ts";

/** With `MAX_AGE`, typing is remembered for 15 to 20 seconds after the server has confirmed it. */
const AGE_MS = 5_000;

type Target = Pick<EditorView, "state"> & { dispatch(tr: Transaction): void };

/** What a colleague's transaction calls for, unless it turns out to be a move. */
interface Plan {
  /** The edits since that transaction, or null if there are none. */
  since: ChangeSet | null;
  head: number;
  stranded: Rescue[];
  rows: Rescue[];
  /** Positions after that transaction. */
  outerPipes: number[];
  doubledPipes: number[];
}

export class Reconciler {
  readonly #edited = new EditedCells(() => this.watchUnconfirmed());
  #plan: Plan | null = null;
  #lostRow: LostRow | null = null;

  /** `watchUnconfirmed` is called after each of the user's edits of a table. */
  constructor(
    private readonly moves: Moves,
    private readonly watchUnconfirmed: () => () => boolean,
  ) {}

  /** Call at regular intervals. */
  age(): void {
    this.#edited.age();
  }

  /** Takes every transaction that changes the text, also those that the reconciler dispatches. */
  after(tr: Transaction, source: "user" | "colleague" | "other"): void {
    const [edited, isStructural] = [this.#edited, source === "colleague" && changesPipes(tr)];
    if (this.#plan) this.#plan.since = this.#plan.since?.compose(tr.changes) ?? tr.changes;
    const lost = this.#lostRow && { ...this.#lostRow, head: tr.changes.mapPos(this.#lostRow.head) };
    this.#lostRow = source === "colleague" ? ((isStructural ? lostRow(tr) : null) ?? lost) : null;
    if (source === "colleague") {
      this.#plan = {
        since: null,
        head: tr.startState.selection.main.head,
        stranded: isStructural ? rescueStranded(tr, edited) : [],
        rows: isStructural ? fitNewRows(tr, edited) : [],
        outerPipes: typedOuterPipes(tr, edited).map((at) => tr.changes.mapPos(at, 1)),
        doubledPipes: (isStructural ? doubledPipes(tr, edited) : []).flatMap((at) => tr.changes.mapPos(at, 1, MapMode.TrackAfter) ?? []),
      };
    }
    edited.map(tr.changes);
    if (source !== "user") return;
    edited.add(tr);
    for (const at of tr.annotation(intent) !== undefined ? [] : addedOuterPipes(tr))
      this.moves.own.fillers.set(this.moves.chars.at(at), "cell");
  }

  /** Call before a key writes. */
  beforeTyping(target: Target): void {
    const edit = this.#lostRow && !target.state.readOnly ? reopenRow(target.state, this.#lostRow) : null;
    if (edit) target.dispatch(target.state.update({ ...edit, userEvent: "input.table", annotations: intent.of("filler") }));
  }

  /** Call once the moves in a colleague's change have been followed. */
  settle(target: Target, hasMoved: boolean): void {
    const plan = this.#plan;
    if (!plan || target.state.readOnly) {
      this.#plan = null;
      return;
    }
    const apply = (spec: TransactionSpec, isFiller = false): void =>
      target.dispatch(
        target.state.update({ ...spec, userEvent: "input.table", annotations: [repairs.of(true), intent.of(isFiller ? "filler" : null)] }),
      );
    const now = (at: number, side: -1 | 1): number => plan.since?.mapPos(at, side) ?? at;
    const { length } = plan.since ?? target.state.doc;
    for (const { changes: spec, caret, isFiller, doubt } of [...(hasMoved ? [] : plan.stranded), ...plan.rows]) {
      const written = ChangeSet.of(spec, length);
      const changes = plan.since ? written.map(plan.since) : written;
      const [at, further] = caret?.(plan.head) ?? [];
      const selection = at === undefined ? undefined : { anchor: Math.min(changes.mapPos(now(at, -1), -1) + further!, changes.newLength) };
      if (!changes.empty) apply({ changes, selection: selection ?? (isFiller && target.state.selection.map(changes, -1)) }, isFiller);
      if (doubt) this.moves.events?.doubt(doubt);
    }
    const spare = plan.outerPipes.map((at) => now(at, 1)).find((at) => isSparePipe(target.state, at));
    const doubled = plan.doubledPipes.map((at) => (plan.since ? plan.since.mapPos(at, 1, MapMode.TrackAfter) : at));
    const extra = [spare, ...doubled].filter((at) => typeof at === "number");
    this.#plan = null;
    if (extra.length > 0) apply({ changes: extra.map((from) => ({ from, to: from + 1 })) });
  }
}

function changesPipes({ changes, startState }: Transaction): boolean {
  let found = false;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => (found ||= `${inserted}${startState.sliceDoc(from, to)}`.includes("|")));
  return found;
}

export function reconcileTables(shared: SharedText): Extension {
  const { moves } = shared;
  const reconciler = new Reconciler(moves, () => shared.watchUnconfirmed());
  const clock = ViewPlugin.define((view) => {
    const timer = setInterval(() => reconciler.age(), AGE_MS);
    const settle = (hasMoved: boolean): void => reconciler.settle(view, hasMoved);
    moves.listeners.add(settle);
    return {
      destroy(): void {
        clearInterval(timer);
        moves.listeners.delete(settle);
      },
    };
  });
  const listener = EditorView.updateListener.of(({ transactions }) => {
    for (const tr of transactions.filter(({ docChanged }) => docChanged)) {
      const isShared = tr.annotation(ySyncAnnotation) !== undefined;
      // A suggestion is no edit of the shared text.
      const isAside = shared.undo.undoing || shared.undo.redoing || moves.isRepairing || shared.mode !== "writing";
      reconciler.after(tr, isAside ? "other" : isShared ? "colleague" : "user");
    }
  });
  const keys = EditorView.domEventObservers({
    beforeinput: ({ inputType }, view) => inputType === "insertText" && shared.mode === "writing" && reconciler.beforeTyping(view),
  });
  return [clock, listener, keys];
}
