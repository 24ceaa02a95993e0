/** Cuts an edit down to the content that it covers. A block's marks go only if both are in the edit. */
import type { EditorState, Line } from "@codemirror/state";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { afterMargin, isBlank } from "../../paragraphs/lines.ts";
import type { Edit } from "../replacing/replace.ts";
import { afterItemMark } from "../../../preview/visible/spans.ts";
import { beyond } from "./cross.ts";
import { type Fence, fenceAt, partAt } from "./fence.ts";
import { asItIs, languageOf, type Written, writeAbove, writeBelow, writeContent, writeLanguage } from "./write.ts";

/** Returns what to write instead of an edit, the piece with the new text first, or null if the edit meets no edge and no content. */
export function clip(state: EditorState, edit: Edit): Written[] | null {
  const cut = (at: number): Fence | null => {
    const fence = fenceAt(state, at);
    return fence && (edit.from > fence.open.from || edit.to < fence.close.to) ? fence : null;
  };
  const first = cut(edit.from);
  const last = first && edit.to <= first.to ? first : edit.to > edit.from ? cut(edit.to) : null;
  if (!first && !last) return null;
  if (first && first === last) return isBesideWords(state, first, edit) ? null : inside(state, first, edit);
  const start = state.doc.lineAt(edit.from);
  // Words in the blank line above a block would join it.
  if (!first && last && edit.insert !== "" && start.to + 1 === last.from && isBlank(start.text))
    return inside(state, last, { ...edit, from: last.from });
  // Between two blocks, one blank line is enough.
  const between =
    first && last
      ? { from: lineBelow(state, first).from, to: last.from }
      : { from: first ? below(state, first, edit) : edit.from, to: last ? above(state, last, edit) : edit.to };
  return [
    ...(first ? inside(state, first, { ...edit, to: first.to }) : []),
    ...(!first || between.from < between.to
      ? [asItIs({ from: between.from, to: Math.max(between.from, between.to), insert: first ? "" : edit.insert })]
      : []),
    ...(last ? inside(state, last, { from: last.from, to: edit.to, insert: "" }) : []),
  ];
}

/** A formula that shares its line with a mark is still a formula with words beside it. */
function isBesideWords(state: EditorState, { open, close, body }: Fence, { from, to, insert }: Edit): boolean {
  if (from < to || !body || insert.includes("\n")) return false;
  return (from >= close.to && body.to === close.from) || (from === open.from && body.from <= state.doc.lineAt(from).to);
}

/** Returns where an edit that leaves a block goes on: behind the blank line below it, and the next block's marker. */
function below(state: EditorState, fence: Fence, { from, to, insert }: Edit): number {
  const end = state.doc.lineAt(to);
  if (from === fence.to && to === end.to && insert === "") return from;
  const next = lineBelow(state, fence);
  const words = Math.max(afterMargin(next), afterItemMark(state, next.from));
  return to > next.to && (to === end.from || to === end.to || words === next.to) ? next.from : words;
}

function lineBelow(state: EditorState, fence: Fence): Line {
  return beyond(state, state.doc.lineAt(fence.to), 1)!;
}

/** Returns where an edit that enters a block stops: before the blank line above it, unless whole lines go. */
function above(state: EditorState, fence: Fence, { from, insert }: Edit): number {
  if (insert === "" && state.doc.lineAt(from).from === from) return fence.from;
  const gap = state.doc.lineAt(fence.from - 1);
  return isBlank(gap.text) && gap.from > from ? gap.from - 1 : gap.to;
}

function inside(state: EditorState, fence: Fence, edit: Edit): Written[] {
  const { from, to, insert } = edit;
  const [start, end] = [partAt(state, fence, from), partAt(state, fence, to)];
  if (start === "tail") return [writeBelow(state, fence, insert)];
  if (end === "before") return [writeAbove(state, fence, insert)];
  if (end === "head") return fence.isFormula ? [writeFormulaStart(state, fence, insert)] : [writeLanguage(state, fence, edit)];
  const language = languageOf(state, fence);
  const name = fence.isFormula || from >= language.to ? [] : [writeLanguage(state, fence, { from, to: language.to, insert: "" })];
  if (!fence.body && insert === "") return name.length > 0 ? name : [asItIs({ from, to: from, insert })];
  return [writeContent(state, fence, { ...wholeLines(state, fence, edit), insert }), ...name];
}

/** A formula has no language, so its opening mark's line leads into the content. */
function writeFormulaStart(state: EditorState, fence: Fence, insert: string): Written {
  return writeContent(state, fence, { from: fence.from, to: fence.from, insert });
}

/** The body's last line has no break of its own, so it takes the one before it. */
function wholeLines(state: EditorState, { body, close }: Fence, { from, to, insert }: Edit): TextRange {
  const isLines = body && insert === "" && from > body.from && from === state.doc.lineAt(from).from;
  return { from: isLines && to > body.to && to === state.doc.lineAt(close.from).from ? from - 1 : from, to };
}
