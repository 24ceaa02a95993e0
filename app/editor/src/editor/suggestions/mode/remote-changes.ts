/** Applies changes of the shared text underneath the overlay, as the Yjs binding does in writing mode. */
import type { ChangeSet } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import type * as Y from "yjs";

import type { SuggestionSender } from "../../../sync/suggestions/sender.ts";
import { newId, overlayField, stepSpec } from "./field.ts";
import { clearHistory } from "./history.ts";
import { changesOf, toText, type Hunk } from "../../../sync/suggestions/hunks.ts";
import type { Step } from "./overlay.ts";
import { rebase } from "./rebase.ts";

/** Converts a Yjs delta on a text of the given length to a change set. */
export function changesOfDelta(delta: Y.YTextEvent["delta"], length: number): ChangeSet {
  const hunks: Hunk[] = [];
  let at = 0;
  for (const { insert, delete: deleted = 0, retain = 0 } of delta) {
    if (typeof insert === "string") hunks.push({ from: at, to: at, insert: toText(insert) });
    else if (deleted > 0) hunks.push({ from: at, to: at + deleted, insert: toText("") });
    at += deleted + retain;
  }
  return changesOf(hunks, length);
}

/** Returns a function that stops following. */
export function followRemoteChanges(text: Y.Text, view: EditorView, sender: SuggestionSender): () => void {
  // The latest typing gets its positions while the text that it refers to is still there.
  const flush = (): void => sender.flush();
  const follow = (event: Y.YTextEvent): void => {
    const overlay = view.state.field(overlayField);
    const step = rebase(overlay, view.state.doc, changesOfDelta(event.delta, overlay.base.length), newId);
    dispatchOutdating(view, sender, step, step.outdated);
  };
  text.doc?.on("beforeAllTransactions", flush);
  text.observe(follow);
  return () => {
    text.doc?.off("beforeAllTransactions", flush);
    text.unobserve(follow);
  };
}

/** Applies a step that removes the `outdated` suggestions without withdrawing them. Undoing one would put its old words into other text. */
export function dispatchOutdating(view: EditorView, sender: SuggestionSender, step: Step, outdated: readonly string[]): void {
  if (outdated.length > 0) sender.onOutdated(outdated);
  view.dispatch(stepSpec(step));
  if (outdated.length > 0) clearHistory(view);
}
