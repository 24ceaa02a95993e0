/** A paragraph that is joined to another block takes its later lines along. A heading has only one line, and other blocks have their own margin. */
import { syntaxTree } from "@codemirror/language";
import { type ChangeSpec, EditorState } from "@codemirror/state";

import { textBlockAt } from "../../../markdown/elements/text-ranges.ts";
import { isUserEdit } from "../markers/guard.ts";
import { isLive } from "../../basics/is-live.ts";
import { afterMargin, isParagraph, marginOf } from "./lines.ts";

export const joinLaterLines = EditorState.transactionFilter.of((tr) => {
  const { startState: state, newDoc } = tr;
  if (!isUserEdit(tr) || !state.facet(isLive)) return tr;
  const changes: ChangeSpec[] = [];
  tr.changes.iterChangedRanges((from, to, start, end) => {
    const line = state.doc.lineAt(from);
    const words = Math.max(to, afterMargin(state.doc.lineAt(to)));
    const isJoined = to === words || (state.sliceDoc(to, words).trim() === "" && start > newDoc.lineAt(start).from);
    const losesMark = state.sliceDoc(from, to).includes(">") && start === end;
    if ((to <= line.to && !losesMark) || !isJoined) return;
    const paragraph = textBlockAt(syntaxTree(state), words);
    if (!isParagraph(paragraph) || paragraph.from <= from) return;
    const upper = textBlockAt(syntaxTree(state), line.to - 1);
    const isInHeading = upper?.name.startsWith("ATX") && from > upper.from && end <= newDoc.lineAt(start).to;
    const insert = isInHeading ? " " : marginOf({ text: state.sliceDoc(line.from, from) });
    for (const { 0: text, index } of state.sliceDoc(to, paragraph.to).matchAll(isInHeading ? / *\n[ \t>]*/g : /(?<=\n)[ \t>]+/g))
      if (text !== insert)
        changes.push({ from: tr.changes.mapPos(to + index, 1), to: tr.changes.mapPos(to + index + text.length, 1), insert });
    // The next paragraph's leading spaces would indent that paragraph into the item too.
    const next = insert.startsWith("  ") && paragraph.parent!.name === "Document" ? paragraph.nextSibling : null;
    if (isParagraph(next)) changes.push({ from: tr.changes.mapPos(state.doc.lineAt(next.from).from), to: tr.changes.mapPos(next.from) });
  });
  return changes.length === 0 ? tr : [tr, { changes, sequential: true }];
});
