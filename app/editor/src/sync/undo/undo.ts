/**
 * Undo for the shared text that also restores the selection. Replaces y-codemirror.next's, which resolves the selection on every key. Yjs does that by a
 * linear walk, which took half of a keystroke's cost in a 1 MB text with 190,000 items. This resolves it once per undo step.
 */
import { type Extension, type Transaction } from "@codemirror/state";
import { EditorView, keymap, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { ySyncAnnotation, ySyncFacet } from "y-codemirror.next";
import * as Y from "yjs";

import type { TextUndo } from "./text-undo.ts";
import { beginsStep, continuesComposition, isRepair } from "./undo-steps.ts";

/** Offsets in the shared text. */
interface SelectionOffsets {
  anchor: number;
  head: number;
}

interface RelativeSelection {
  anchor: Y.RelativePosition;
  head: Y.RelativePosition;
}

interface StackItem {
  meta: Map<unknown, unknown>;
}

/** The key of a step's selection. The steps outlive the editor that made them. */
const SELECTION = "selection";

/** Remembers the selection before each undo and redo step. */
export class SelectionHistory {
  readonly #text: Y.Text;
  readonly #undo: TextUndo;
  readonly #restore: (selected: SelectionOffsets) => void;
  #before: RelativeSelection | null = null;

  /** `restore` receives the saved selection, mapped to the current text. */
  constructor(text: Y.Text, undo: TextUndo, restore: (selected: SelectionOffsets) => void) {
    this.#text = text;
    this.#undo = undo;
    this.#restore = restore;
    undo.on("stack-item-added", this.#onAdded);
    undo.on("stack-item-popped", this.#onPopped);
  }

  stop(): void {
    this.#undo.off("stack-item-added", this.#onAdded);
    this.#undo.off("stack-item-popped", this.#onPopped);
  }

  /** Call before a local edit changes the shared text. */
  beforeEdit(selected: SelectionOffsets): void {
    // An edit this soon after the last one joins its undo step.
    const { lastChange, captureTimeout, undoStack } = this.#undo;
    if (lastChange > 0 && Date.now() - lastChange < captureTimeout && undoStack.length > 0) return;
    this.#before = this.#toRelative(selected);
  }

  run(direction: "undo" | "redo", selected: SelectionOffsets): void {
    this.#before = this.#toRelative(selected);
    this.#undo[direction]();
  }

  #toRelative({ anchor, head }: SelectionOffsets): RelativeSelection {
    const place = (at: number) => Y.createRelativePositionFromTypeIndex(this.#text, at);
    const first = place(anchor);
    return { anchor: first, head: anchor === head ? first : place(head) };
  }

  readonly #onAdded = ({ stackItem }: { stackItem: StackItem }): void => {
    if (this.#before && !stackItem.meta.has(SELECTION)) stackItem.meta.set(SELECTION, this.#before);
    this.#before = null;
  };

  readonly #onPopped = ({ stackItem }: { stackItem: StackItem }): void => {
    const place = stackItem.meta.get(SELECTION) as RelativeSelection | undefined;
    const [anchor, head] = place ? [this.#undo.offsetOf(place.anchor), this.#undo.offsetOf(place.head)] : [];
    if (anchor !== undefined && head !== undefined) this.#restore({ anchor, head });
  };
}

/** Starts a new undo step for the transactions, or joins them to the last. Call before they change the shared text. */
export function chooseStep(undo: Y.UndoManager, transactions: readonly Transaction[]): void {
  if (transactions.some(beginsStep)) undo.stopCapturing();
  // Yjs ends a step after a pause, unless the last change looks recent.
  else if (undo.lastChange > 0 && transactions.some((tr) => continuesComposition(tr) || isRepair(tr))) undo.lastChange = Date.now();
}

/** Must come before the Yjs binding, so that it sees the shared text before each change. */
export function sharedUndo(text: Y.Text, undo: TextUndo): Extension {
  const selections = ViewPlugin.define((view) => {
    const binding = view.state.facet(ySyncFacet);
    undo.addTrackedOrigin(binding);
    const history = new SelectionHistory(text, undo, (selection) => {
      view.dispatch({ selection, effects: EditorView.scrollIntoView(selection.head) });
    });
    return {
      turn: (direction: "undo" | "redo") => history.run(direction, view.state.selection.main),
      update({ docChanged, startState, transactions }: ViewUpdate) {
        const isLocalEdit = docChanged && !transactions.some((tr) => tr.annotation(ySyncAnnotation) === binding);
        chooseStep(undo, transactions);
        if (isLocalEdit) history.beforeEdit(startState.selection.main);
      },
      destroy() {
        history.stop();
        undo.removeTrackedOrigin(binding);
      },
    };
  });
  const command = (direction: "undo" | "redo") => (view: EditorView) => {
    // As in CodeMirror, read-only text cannot be undone. The key is still consumed, to block the browser's undo.
    if (!view.state.readOnly) view.plugin(selections)?.turn(direction);
    return true;
  };
  return [
    selections,
    keymap.of([
      { key: "Mod-z", run: command("undo"), preventDefault: true },
      { key: "Mod-y", mac: "Mod-Shift-z", run: command("redo"), preventDefault: true },
      { key: "Mod-Shift-z", run: command("redo"), preventDefault: true },
    ]),
    EditorView.domEventHandlers({
      beforeinput: ({ inputType }, view) =>
        inputType === "historyUndo" ? command("undo")(view) : inputType === "historyRedo" && command("redo")(view),
    }),
  ];
}
