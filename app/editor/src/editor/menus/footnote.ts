/** Footnote insertion: a reference at the caret and a definition at the end of the text. */
import type { EditorView } from "@codemirror/view";

/** Inserts a footnote and moves the caret to its definition. */
export function insertFootnote({ state, dispatch }: Pick<EditorView, "state" | "dispatch">): void {
  const { doc, selection } = state;
  const text = doc.toString();
  const at = selection.main.head;
  const number = 1 + Math.max(0, ...Array.from(text.matchAll(/\[\^(\d+)\]/g), ([, taken]) => Number(taken)));
  // Definitions are grouped, with a blank line before the first.
  const gap = /(^|\n)\[\^\S+\]:.*\n*$/.test(text) ? 1 : 2;
  const lines = "\n".repeat(Math.max(0, gap - /\n*$/.exec(text)![0].length));
  const changes = state.changes([
    // The reference attaches to the preceding word.
    { from: /\S $/.test(text.slice(0, at)) ? at - 1 : at, to: at, insert: `[^${number}]` },
    { from: doc.length, insert: `${lines}[^${number}]: ` },
  ]);
  dispatch({ changes, selection: { anchor: changes.newLength }, scrollIntoView: true, userEvent: "input.complete" });
}
