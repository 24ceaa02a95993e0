/** The field for the selected picture's description, which is its alternative text. */
import type { EditorState, TransactionSpec } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";

import { selectedPicture } from "../typing/markers/pictures.ts";
import { unescaped } from "../preview/visible/spans.ts";
import { createEl } from "../../base/dom/dom.ts";
import { follow } from "../controls/toolbar-controls.ts";

/** Returns the selected picture's description as it is read. */
export function descriptionOf(state: EditorState): string {
  const [open, close] = selectedPicture(state)?.getChildren("LinkMark") ?? [];
  return open && close ? unescaped(state.sliceDoc(open.to, close.from)) : "";
}

/** Returns the edit that gives the selected picture a description, and keeps the picture selected. */
export function describePicture(state: EditorState, words: string): TransactionSpec {
  const picture = selectedPicture(state);
  const [open, close] = picture?.getChildren("LinkMark") ?? [];
  if (!picture || !open || !close || state.readOnly) return {};
  // In `![plan]` and `![plan][]`, the old description also names the address.
  const isLabel = picture.to - close.to <= "[]".length;
  const changes = state.changes([
    { from: open.to, to: close.from, insert: words.replace(/[\\[\]`*_~<&$|^]/g, "\\$&") },
    isLabel ? { from: close.to, to: picture.to, insert: `[${state.sliceDoc(open.to, close.from)}]` } : [],
  ]);
  return { changes, selection: { anchor: picture.from, head: changes.mapPos(picture.to, 1) }, userEvent: "input.description" };
}

/** Each key goes into the text at once, so that no way of leaving the field loses words. */
export function descriptionField(view: EditorView): HTMLElement {
  const [label, field] = [createEl("label", "cm-bar-field", "Description"), createEl("input")];
  follow(field, (state) => {
    if (field.value !== descriptionOf(state)) field.value = descriptionOf(state);
  });
  field.addEventListener("input", () => view.dispatch(describePicture(view.state, field.value)));
  field.addEventListener("keydown", (event) => {
    // The toolbar would take the arrow keys from the field's caret.
    if (event.key === "ArrowLeft" || event.key === "ArrowRight" || event.isComposing) event.stopPropagation();
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    view.focus();
  });
  // The toolbar keeps a press from moving the focus.
  field.addEventListener("mousedown", (event) => event.stopPropagation());
  label.append(field);
  return label;
}
