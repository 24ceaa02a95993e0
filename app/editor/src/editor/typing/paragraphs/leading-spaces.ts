/** Spaces that a deletion leaves before a paragraph's first word would indent the paragraph into a list or into code. */
import { type ChangeSpec, EditorState } from "@codemirror/state";

import { isLive } from "../../basics/is-live.ts";
import { blockOf, isParagraph } from "./lines.ts";

export const dropLeadingSpaces = EditorState.transactionFilter.of((tr) => {
  const { startState: state, newDoc } = tr;
  if (!(tr.isUserEvent("delete") || tr.isUserEvent("input")) || tr.isUserEvent("input.type.compose") || !state.facet(isLive)) return tr;
  const changes: ChangeSpec[] = [];
  tr.changes.iterChangedRanges((from, to, start) => {
    if (from === to) return;
    const [line, now] = [state.doc.lineAt(from), newDoc.lineAt(start)];
    const spaces = /^ {2,}(?=\S)/.exec(now.text)?.[0].length ?? 0;
    if (spaces === 0 || start > now.from + spaces || /^ {2}/.test(line.text)) return;
    const block = blockOf(state, line);
    if (isParagraph(block) && block.from >= line.from && block.parent?.name === "Document")
      changes.push({ from: now.from + 1, to: now.from + spaces });
  });
  return changes.length === 0 ? tr : [tr, { changes, sequential: true }];
});
