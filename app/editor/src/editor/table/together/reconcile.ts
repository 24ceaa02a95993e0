/** Puts a table right after a colleague's change of its rows or columns has crossed the user's own edits. */
import { type Extension, MapMode, type Transaction, type TransactionSpec } from "@codemirror/state";
import { EditorView, ViewPlugin } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";

import type { SharedText } from "../../../sync/shared-text.ts";
import { repairs } from "../../../sync/undo/undo-steps.ts";
import { announce } from "../../../base/dom/toast.ts";
import { movesCells } from "../actions/actions.ts";
import { gridAt } from "../../../markdown/table/grid.ts";
import { EditedCells } from "./edited-cells.ts";
import { showVersions } from "./notice.ts";
import type { Versions } from "./revived.ts";
import { doubledPipes, isSparePipe, typedOuterPipes } from "./spare-pipe.ts";
import { rescueStranded } from "./stranded.ts";
import { removeTwins } from "./twins.ts";

const CROSSED = "Somebody else changed this table while you moved a part of it. Check its rows and columns.";

/** With `MAX_AGE`, typing is remembered for 15 to 20 seconds after the server has confirmed it. */
const AGE_MS = 5_000;

interface OwnMove {
  /** Where the table begins. */
  at: number;
  written: string;
  /** While the server has not confirmed the move, no colleague's change can be an answer to it. */
  isUnconfirmed(): boolean;
}

type Target = Pick<EditorView, "state"> & { dispatch(tr: Transaction): void };

export class Reconciler {
  readonly #edited = new EditedCells(() => this.watchUnconfirmed());
  #moves: OwnMove[] = [];

  /**
   * `watchUnconfirmed` is called after each of the user's edits of a table, `onCrossed` when a colleague has changed the table unaware of a move, and
   * `onDoubt` when their change may have brought back what the user deleted.
   */
  constructor(
    private readonly watchUnconfirmed: () => () => boolean,
    private readonly onCrossed: () => void,
    private readonly onDoubt: (versions: Versions) => void,
  ) {}

  /** Call at regular intervals. */
  age(): void {
    this.#edited.age();
  }

  /** Takes every transaction that changes the text, also those that the reconciler dispatches. */
  after(target: Target, tr: Transaction, source: "user" | "colleague" | "other"): void {
    const isColleagues = source === "colleague" && target.state === tr.state;
    const isStructural = isColleagues && changesPipes(tr);
    const rescue = isStructural ? rescueStranded(tr, this.#edited, this.onDoubt) : null;
    const pipes = isColleagues ? typedOuterPipes(tr, this.#edited) : [];
    const doubled = isStructural ? doubledPipes(tr, this.#edited) : [];
    this.#moves = this.#moves.filter((move) => move.isUnconfirmed());
    const tables = (isStructural ? this.#moves : []).map((move) => ({ move, before: gridAt(tr.startState, move.at) }));
    this.#edited.map(tr.changes);
    for (const move of this.#moves) move.at = tr.changes.mapPos(move.at, 1);
    if (source === "user") this.#note(tr);
    const apply = (spec: TransactionSpec | null): void => {
      if (!spec || target.state.readOnly) return;
      target.dispatch(target.state.update({ ...spec, userEvent: "input.table", annotations: repairs.of(true) }));
    };
    const rescued = rescue ? tr.changes.compose(tr.state.changes(rescue.changes)) : tr.changes;
    apply(rescue);
    const spare = pipes.map((at) => rescued.mapPos(at, 1)).find((at) => isSparePipe(target.state, at));
    const extra = [spare, ...doubled.map((at) => rescued.mapPos(at, 1, MapMode.TrackAfter))].filter((at) => typeof at === "number");
    if (extra.length > 0) apply({ changes: extra.map((from) => ({ from, to: from + 1 })) });
    const crossed = tables.filter(({ before }) => before && tr.changes.touchesRange(before.from, before.to));
    for (const { move, before } of crossed) {
      const after = gridAt(target.state, move.at);
      if (after) apply(removeTwins(target.state, before!, after, move.written));
    }
    if (crossed.length > 0) this.onCrossed();
  }

  #note(tr: Transaction): void {
    const grid = tr.annotation(movesCells) && gridAt(tr.state, tr.newSelection.main.head);
    if (!grid) return void this.#edited.add(tr);
    let written = this.#moves.find(({ at }) => gridAt(tr.state, at)?.from === grid.from)?.written ?? "";
    tr.changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => (written += inserted.toString()));
    const others = this.#moves.filter(({ at }) => at < grid.from || at > grid.to);
    this.#moves = [...others, { at: grid.from, written, isUnconfirmed: this.watchUnconfirmed() }];
  }
}

function changesPipes({ changes, startState }: Transaction): boolean {
  let found = false;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => (found ||= `${inserted}${startState.sliceDoc(from, to)}`.includes("|")));
  return found;
}

export function reconcileTables(shared: SharedText): Extension {
  const reconciler = new Reconciler(
    () => shared.watchUnconfirmed(),
    () => announce(CROSSED),
    showVersions,
  );
  const clock = ViewPlugin.define(() => {
    const timer = setInterval(() => reconciler.age(), AGE_MS);
    return { destroy: () => clearInterval(timer) };
  });
  const listener = EditorView.updateListener.of(({ view, transactions }) => {
    for (const tr of transactions.filter(({ docChanged }) => docChanged)) {
      const isShared = tr.annotation(ySyncAnnotation) !== undefined;
      // A suggestion is no edit of the shared text.
      const isAside = shared.undo.undoing || shared.undo.redoing || (!isShared && shared.mode !== "writing");
      reconciler.after(view, tr, isAside ? "other" : isShared ? "colleague" : "user");
    }
  });
  return [clock, listener];
}
