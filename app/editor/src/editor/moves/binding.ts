/** Tells the shared text which of the editor's edits are moves, and lets the selection follow a colleague's move. */
import type { Extension, Transaction } from "@codemirror/state";
import { ViewPlugin } from "@codemirror/view";

import type { Intent, Moves } from "../../sync/moves/moves.ts";
import { intent } from "../basics/intent.ts";

/** Call before the transactions change the shared text. */
export function noteTransactions(moves: Moves, transactions: readonly Transaction[]): void {
  if (transactions.some((tr) => tr.selection && !tr.docChanged)) moves.caret.release();
  moves.intent = transactions.map(intentOf).find((found) => found !== null) ?? null;
}

function intentOf(tr: Transaction): Intent | null {
  if (!tr.docChanged) return null;
  return (
    tr.annotation(intent) ??
    (tr.isUserEvent("move") ? "move" : tr.isUserEvent("delete.cut") ? "cut" : tr.isUserEvent("input.paste") ? "paste" : null)
  );
}

/** Must come before the Yjs binding. */
export function movingText(moves: Moves): Extension {
  return ViewPlugin.define((view) => {
    moves.caret.host = { selected: () => view.state.selection.main, select: (selection) => view.dispatch({ selection }) };
    return {
      update: ({ transactions }) => void (transactions.length > 0 && noteTransactions(moves, transactions)),
      destroy(): void {
        moves.caret.host = null;
        moves.caret.release();
      },
    };
  });
}
