/** An editor state with the grid's own rules, and the keys that need no browser. */
import { insertNewline } from "@codemirror/commands";
import { EditorSelection, EditorState, type Extension, findClusterBreak, type StateCommand } from "@codemirror/state";

import { markdownLanguage } from "../../src/markdown/syntax/language.ts";
import { tableKeys } from "../../src/editor/table/keys.ts";
import { rowOvertype } from "../../src/editor/table/overtype.ts";
import { gridPreview } from "../../src/editor/table/preview.ts";
import "./stopped-clock.ts";

const language = markdownLanguage();

/** `^` marks the caret and `«…»` the selection. */
export function stateOf(marked: string, view: "grid" | "source" = "grid", more: Extension = []): EditorState {
  const anchor = Math.max(0, marked.search(/[«^]/));
  const selection = { anchor, head: Math.max(anchor, marked.indexOf("»") - 1) };
  const extensions = [EditorState.lineSeparator.of("\n"), language, rowOvertype, view === "grid" ? gridPreview : [], more];
  return EditorState.create({ doc: marked.replace(/[«»^]/g, ""), selection, extensions });
}

export function marked(state: EditorState): string {
  const { from, to } = state.selection.main;
  return state.sliceDoc(0, from) + (from === to ? "^" : `«${state.sliceDoc(from, to)}»`) + state.sliceDoc(to);
}

export const type =
  (text: string, userEvent = "input.type"): StateCommand =>
  ({ state, dispatch }) => {
    dispatch(state.update(state.replaceSelection(text), { userEvent }));
    return true;
  };

export const select =
  (anchor: number, head = anchor): StateCommand =>
  ({ state, dispatch }) => {
    dispatch(state.update({ selection: { anchor, head }, userEvent: "select" }));
    return true;
  };

/** Deletes as CodeMirror's keys do, which need a view. */
export const erase =
  (forward: boolean): StateCommand =>
  ({ state, dispatch }) => {
    const { main } = state.selection;
    const other = findClusterBreak(state.doc.toString(), main.head, forward);
    const { from, to } = main.empty ? EditorSelection.range(main.head, other) : main;
    const userEvent = main.empty ? `delete.${forward ? "forward" : "backward"}` : "delete.selection";
    dispatch(state.update({ changes: { from, to }, selection: EditorSelection.cursor(from, -1), userEvent }));
    return true;
  };

const key = (name: string): StateCommand => tableKeys.find((binding) => binding.key === name)!.run as StateCommand;

export const KEYS: Readonly<Record<string, StateCommand>> = {
  "⇥": key("Tab"),
  "⇤": key("Shift-Tab"),
  "\n": (target) => key("Enter")(target) || insertNewline(target),
  "↵": key("Shift-Enter"),
  "⌫": erase(false),
  "⌦": erase(true),
};

/** Runs commands, and types the keys of strings. */
export function run(start: EditorState, ...steps: (string | StateCommand)[]): EditorState {
  let state = start;
  const commands = steps.flatMap((step) => (typeof step === "string" ? [...step].map((sign) => KEYS[sign] ?? type(sign)) : [step]));
  for (const command of commands) command({ state, dispatch: (tr) => (state = tr.state) });
  return state;
}
