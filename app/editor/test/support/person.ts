/** One of two people who edit a table, and whose edits reach the other only when that one listens. */
import assert from "node:assert/strict";
import type { EditorState, Extension, StateCommand, Transaction } from "@codemirror/state";
import * as Y from "yjs";

import { chooseStep } from "../../src/sync/undo/undo.ts";
import { undoSteps } from "../../src/sync/undo/undo-steps.ts";
import { noteTransactions } from "../../src/editor/moves/binding.ts";
import type { Doubt } from "../../src/sync/moves/doubts.ts";
import { Moves } from "../../src/sync/moves/moves.ts";
import { TextUndo } from "../../src/sync/undo/text-undo.ts";
import { enterCell } from "../../src/editor/table/caret.ts";
import { rowNumbers } from "../../src/editor/table/actions/columns.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../../src/markdown/table/grid.ts";
import { Reconciler } from "../../src/editor/table/together/reconcile.ts";
import { stateOf } from "./grid.ts";

export const START = "Above.\n\n".length;

/** An editor that is bound to a Yjs document as y-codemirror binds a view. */
export class Person {
  readonly doc = new Y.Doc();
  readonly text = this.doc.getText();
  readonly moves = new Moves(this.text);
  readonly undo = new TextUndo(this.moves, { trackedOrigins: new Set([this]) });
  state: EditorState;
  /** The passages of which this person was shown two versions. */
  readonly doubts: Doubt[] = [];
  /** The reports of moves that this person has made or heard. */
  readonly #reports = new Set<Uint8Array>();
  /** This person's updates that nobody has heard yet. */
  readonly #unsent: Uint8Array[] = [];
  #timesHeard = 0;
  readonly #reconciler = new Reconciler(this.moves, () => {
    const before = this.#timesHeard;
    return () => this.#timesHeard === before;
  });

  constructor(client: number, start: Uint8Array, view: "grid" | "source", more: Extension = []) {
    this.doc.clientID = client;
    Y.applyUpdate(this.doc, start);
    this.state = stateOf(this.text.toString(), view, [undoSteps, more]);
    this.moves.events = { report: (report) => this.#reports.add(report), doubt: (doubt) => this.doubts.push(doubt), mayWrite: () => true };
    this.moves.caret.host = {
      selected: () => this.state.selection.main,
      select: (selection) => this.dispatch(this.state.update({ selection })),
    };
    this.moves.listeners.add((hasMoved) => this.#reconciler.settle(this, hasMoved));
    this.doc.on("update", (update: Uint8Array, origin: unknown) => origin && this.#unsent.push(update));
    this.text.observe(({ delta }, { origin }) => {
      if (origin === this) return;
      let at = 0;
      const changes = delta.map(({ insert = "", delete: gone = 0, retain = 0 }) => {
        const from = at;
        at += gone + retain;
        return { from, to: from + gone, insert: insert as string };
      });
      const tr = this.state.update({ changes });
      this.state = tr.state;
      this.#reconciler.after(tr, origin ? "other" : "colleague");
    });
  }

  get grid(): Grid {
    const grid = gridAt(this.state, START);
    assert.ok(grid, `the table is broken:\n${this.text}`);
    return grid;
  }

  do(...commands: StateCommand[]): void {
    for (const command of commands) command({ state: this.state, dispatch: (tr) => this.dispatch(tr) });
  }

  /** Types as a browser does, which announces each key first. */
  press(type: StateCommand): void {
    this.#reconciler.beforeTyping(this);
    this.do(type);
  }

  enter(position: CellPosition, where: "from" | "to" | "all"): void {
    this.dispatch(this.state.update(enterCell(this.state, this.grid, position, where)));
  }

  /** Lets a minute pass. */
  wait(): void {
    for (let tick = 0; tick < 12; tick++) this.#reconciler.age();
    this.undo.lastChange -= 60_000;
  }

  hear(other: Person): void {
    other.#timesHeard += 1;
    this.#receive(other, Y.encodeStateAsUpdate(other.doc, Y.encodeStateVector(this.doc)));
    // A page tells its user of a fault that has lasted from one check to the next.
    this.moves.checkDoubts();
    this.moves.checkDoubts();
  }

  /** Hears each edit by itself, as over a lagging socket. `hear` gets them all at once, as after being offline. */
  hearEach(other: Person): void {
    for (const update of other.#unsent.splice(0)) this.#receive(other, update);
    this.hear(other);
  }

  #receive(other: Person, update: Uint8Array): void {
    for (const report of other.#reports) if (this.#reports.size < this.#reports.add(report).size) this.moves.hear(report);
    Y.applyUpdate(this.doc, update);
    this.moves.settle();
  }

  dispatch(tr: Transaction): void {
    this.state = tr.state;
    chooseStep(this.undo, [tr]);
    noteTransactions(this.moves, [tr]);
    this.doc.transact(() => {
      tr.changes.iterChanges((from, to, at, _, inserted) => {
        this.text.delete(at, to - from);
        this.text.insert(at, inserted.toString());
      });
    }, this);
    if (tr.docChanged) this.#reconciler.after(tr, "user");
  }
}

export function begin(table: string): Uint8Array {
  const doc = new Y.Doc();
  doc.clientID = 1;
  doc.getText().insert(0, `Above.\n\n${table}\n\nBelow.`);
  return Y.encodeStateAsUpdate(doc);
}

/** Returns the text between the pipes of every cell. */
export function cellsOf(grid: Grid): string[] {
  return rowNumbers(grid).flatMap((row) => (row === RULE ? [] : grid.row(row).cells.map(({ outer }) => grid.text(outer))));
}

/** Exchanges edits until neither has anything to add. */
export function settle(ann: Person, bo: Person): void {
  for (let round = 0; round === 0 || ann.text.toString() !== bo.text.toString(); round++) {
    assert.ok(round < 6, "the two editors keep answering each other");
    ann.hear(bo);
    bo.hear(ann);
  }
}
