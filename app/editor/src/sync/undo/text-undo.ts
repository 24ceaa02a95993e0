/**
 * Undo that respects a colleague's later work. `Y.UndoManager` records the steps, and this takes them back in its place: Yjs would bring back
 * the old text of a move, lose text that a colleague has moved, and skip to an earlier step if the last has no effect.
 */
import * as Y from "yjs";

import { charOf, type Clocks, idOf } from "../moves/chars.ts";
import type { Moves } from "../moves/moves.ts";
import { takeBack } from "./take-back.ts";

type StackItem = Y.UndoManager["undoStack"][number];

/** The key of the clocks from before a step. */
const SEEN = "seen";

export class TextUndo extends Y.UndoManager {
  constructor(
    private readonly moves: Moves,
    options: ConstructorParameters<typeof Y.UndoManager>[1] = {},
  ) {
    super(moves.chars.text, options);
    this.doc.on("afterTransaction", ({ beforeState }) => {
      for (const step of [this.undoStack.at(-1), this.redoStack.at(-1)]) if (step && !step.meta.has(SEEN)) step.meta.set(SEEN, beforeState);
    });
  }

  override undo(): StackItem | null {
    return this.#turn("undo", "undoing", this.undoStack);
  }

  override redo(): StackItem | null {
    return this.#turn("redo", "redoing", this.redoStack);
  }

  /** Returns a position's offset, wherever its text has moved. */
  offsetOf(position: Y.RelativePosition): number | undefined {
    const home = position.item && idOf(this.moves.lineage.home(charOf(position.item)));
    return Y.createAbsolutePositionFromRelativePosition({ ...position, item: home }, this.doc)?.index;
  }

  #turn(type: "undo" | "redo", flag: "undoing" | "redoing", stack: StackItem[]): StackItem | null {
    const stackItem = stack.pop();
    if (!stackItem) return null;
    this.stopCapturing();
    this[flag] = true;
    try {
      const step = { ...stackItem, seen: stackItem.meta.get(SEEN) as Clocks, before: stack.map(({ deletions }) => deletions) };
      for (const move of this.doc.transact((tr) => takeBack(this.moves, tr, step), this)) this.moves.announceUndo(move);
    } finally {
      this[flag] = false;
    }
    this.emit("stack-item-popped", [{ stackItem, type, changedParentTypes: new Map(), origin: this }, this]);
    return stackItem;
  }
}
