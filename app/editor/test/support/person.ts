/** One of two people who edit a table, and whose edits reach the other only when that one listens. */
import assert from "node:assert/strict";
import type { EditorState, StateCommand, Transaction } from "@codemirror/state";
import * as Y from "yjs";

import { chooseStep } from "../../src/sync/undo/undo.ts";
import { isRepair, undoSteps } from "../../src/sync/undo/undo-steps.ts";
import { colleagueCarets } from "../../src/sync/presence/carets.ts";
import { enterCell } from "../../src/editor/table/caret.ts";
import { rowNumbers } from "../../src/editor/table/actions/columns.ts";
import { type CellPosition, type Grid, gridAt, RULE } from "../../src/markdown/table/grid.ts";
import { Reconciler } from "../../src/editor/table/together/reconcile.ts";
import type { Versions } from "../../src/editor/table/together/revived.ts";
import { stateOf } from "./grid.ts";

export const START = "Above.\n\n".length;

/** An editor that is bound to a Yjs document as y-codemirror binds a view. */
export class Person {
  readonly doc = new Y.Doc();
  readonly text = this.doc.getText();
  readonly undo = new Y.UndoManager(this.text, { trackedOrigins: new Set([this]) });
  state: EditorState;
  /** How often this person was told to check the table. */
  warnings = 0;
  /** The cells of which this person was shown two versions. */
  readonly doubts: Versions[] = [];
  /** This person's updates that nobody has heard yet. */
  readonly #unsent: Uint8Array[] = [];
  readonly #written = { typing: "", repairs: "" };
  #timesHeard = 0;
  readonly #reconciler = new Reconciler(
    () => {
      const before = this.#timesHeard;
      return () => this.#timesHeard === before;
    },
    () => (this.warnings += 1),
    (versions) => this.doubts.push(versions),
  );

  constructor(client: number, start: Uint8Array, view: "grid" | "source", carets: () => number[] = () => []) {
    this.doc.clientID = client;
    Y.applyUpdate(this.doc, start);
    this.state = stateOf(this.text.toString(), view, [colleagueCarets.of(carets), undoSteps]);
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
      this.#reconciler.after(this, tr, origin === this.undo ? "other" : "colleague");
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
    Y.applyUpdate(this.doc, Y.encodeStateAsUpdate(other.doc, Y.encodeStateVector(this.doc)));
  }

  /** Hears each edit by itself, as over a lagging socket. `hear` gets them all at once, as after being offline. */
  hearEach(other: Person): void {
    for (const update of other.#unsent.splice(0)) Y.applyUpdate(this.doc, update);
    this.hear(other);
  }

  /** Whether this person typed the numbered word, and their editor wrote it anew after a colleague's change. */
  hasRescued(word: string): boolean {
    const core = /w\d+w/.exec(word)?.[0];
    return core !== undefined && Object.values(this.#written).every((text) => text.includes(core));
  }

  dispatch(tr: Transaction): void {
    this.state = tr.state;
    chooseStep(this.undo, [tr]);
    this.doc.transact(() => {
      tr.changes.iterChanges((from, to, at, _, inserted) => {
        this.text.delete(at, to - from);
        this.text.insert(at, inserted.toString());
        if (isRepair(tr)) this.#written.repairs += inserted;
        else if (tr.isUserEvent("input.type")) this.#written.typing += inserted;
      });
    }, this);
    if (tr.docChanged) this.#reconciler.after(this, tr, "user");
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
    assert.ok(round < 3, "the two editors keep answering each other");
    ann.hear(bo);
    bo.hear(ann);
  }
}
