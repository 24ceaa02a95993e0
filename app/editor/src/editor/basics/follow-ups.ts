/** Edits that an edit of the user's calls for. Both make one update of the view, so colleagues never get one without the other. */
import { Facet, type Transaction } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";

/** Sees all transactions before the view does, and returns one to apply after them. */
export const followUp = Facet.define<(transactions: readonly Transaction[], view: EditorView) => Transaction | null>();

export function withFollowUps(transactions: readonly Transaction[], view: EditorView): readonly Transaction[] {
  return view.state.facet(followUp).reduce((all, follow) => all.concat(follow(all, view) ?? []), transactions);
}
