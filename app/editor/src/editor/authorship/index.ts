/** Shows who wrote a passage. Loaded on first use. */
import type { EditorView } from "@codemirror/view";
import type * as Y from "yjs";

import { baseText, toBase } from "../../sync/positions/base-text.ts";
import { fetchAuthors } from "./request.ts";
import { openCard } from "./card.ts";
import { contributionsIn } from "./contributions.ts";

/** Shows the authors of the selection, or of the caret's line if nothing is selected. */
export function showAuthors(view: EditorView, text: Y.Text, proposal: string): void {
  const { main } = view.state.selection;
  const { from, to } = main.empty ? view.state.doc.lineAt(main.head) : main;
  // Positions are in the shared text, which excludes pending suggestions.
  const [start, end] = [toBase(view.state, from, 1), toBase(view.state, to, -1)];
  const contributions = contributionsIn(text, start, end);
  const place = view.coordsAtPos(to, -1) ?? view.dom.getBoundingClientRect();
  const response = contributions.length === 0 ? Promise.resolve([]) : fetchAuthors(proposal, contributions);
  openCard(baseText(view.state).sliceString(start, Math.max(start, end)), { left: place.left, bottom: place.bottom }, response, () => view.focus());
}
