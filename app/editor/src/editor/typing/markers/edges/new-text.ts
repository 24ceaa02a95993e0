/** Prepares the text that an edit inserts, before it is written at a fence. */
import type { EditorState } from "@codemirror/state";

import { markdown } from "../../../../markdown/syntax/language.ts";
import { continuesVerbatim } from "../../../../markdown/elements/verbatim.ts";
import type { Edit } from "../replacing/replace.ts";
import { fenceAt, partAt } from "./fence.ts";

/** Whether an edit is the line break and indentation that Enter inserts. */
export function isEnter({ insert }: Edit, event: string): boolean {
  return event === "input" && /^\n\s*$/.test(insert);
}

/** Takes out of new text the margins that are written anew, and closes code that pasted Markdown leaves open. Tab indents content only. */
export function prepared(state: EditorState, edit: Edit, event: string): Edit {
  const { from, insert } = edit;
  if (event !== "input.indent" && !insert.includes("\n")) return edit;
  const fence = fenceAt(state, from);
  const part = fence && partAt(state, fence, from);
  if (event === "input.indent") return !fence || part === "body" ? edit : { ...edit, insert: "" };
  if (!fence) return /^(input\.(paste|drop)|move\.drop)$/.test(event) ? closed(state, edit) : edit;
  const { margin } = fence;
  if (isEnter(edit, event))
    return part === "tail" ? edit : { ...edit, insert: insert.replace(new RegExp(`\n[ \t]{0,${margin.length}}`, "g"), "\n") };
  // A line that was copied without a selection comes with its margin.
  if (state.doc.lineAt(from).from === from && part === "body" && insert.startsWith(margin) && /^.*\n$/.test(insert))
    return { ...edit, insert: insert.slice(margin.length) };
  const isBeside = part === "tail" || part === "before";
  return isBeside && margin !== ""
    ? { ...edit, insert: insert.replace(new RegExp(`\n(${margin}|${margin.trimEnd()}(?=\n))`, "g"), "\n") }
    : edit;
}

function closed(state: EditorState, edit: Edit): Edit {
  if (!/```|~~~/.test(edit.insert) || continuesVerbatim(state, edit.from)) return edit;
  const text = state.sliceDoc(state.doc.lineAt(edit.from).from, edit.from) + edit.insert;
  let node = markdown.parse(text).topNode.lastChild;
  while (node && node.name !== "FencedCode") node = node.lastChild;
  if (!node || node.getChildren("CodeMark").length > 1) return edit;
  const { from, to } = node.firstChild!;
  const margin = text.slice(text.lastIndexOf("\n", from) + 1, from).replace(/[^\s>]/g, " ");
  return { ...edit, insert: `${edit.insert.replace(/\n[ \t>]*$/, "")}\n${margin}${text.slice(from, to)}\n${margin}` };
}
