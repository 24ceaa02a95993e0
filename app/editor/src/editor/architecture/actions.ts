/** Commands that edit an architecture block. Each is one undo step. */
import { EditorView, type Command } from "@codemirror/view";

import { callWorkerOnCurrentText } from "./worker-client.ts";
import { selectField, textField } from "../controls/form/fields.ts";
import { showForm } from "../controls/form/form.ts";
import { formBox } from "./form-box.ts";
import { blockAt, analysisField } from "./state.ts";
import { KINDS } from "../../markdown/highlight/language.ts";
import { componentLine, appendToBlock, relabelEdits, renameEdits, formatEdits, toIdentifier } from "./edits.ts";

export async function addComponent(view: EditorView, button: HTMLElement): Promise<void> {
  const fields = [selectField("kind", "Type", KINDS.map((kind) => [kind, kind]), "service"), textField("name", "Name")];
  const answer = await showForm(view, { title: "Add a component", fields, at: formBox(view, button) });
  const name = String(answer?.get("name") ?? "");
  if (answer && toIdentifier(name) !== "") appendLine(view, componentLine(String(answer.get("kind")), name));
}

/** Adds a dependency between two components, by default from the component at the caret. */
export async function connectComponents(view: EditorView, button: HTMLElement): Promise<void> {
  const here = await componentAtCaret(view);
  const { components } = view.state.field(analysisField);
  const from = here ?? components[0];
  const fields = [
    componentField(view, "from", "From", from),
    selectField("way", "Connection", [["->", "calls, and waits for"], ["~>", "sends to"]]),
    componentField(view, "to", "To", components.find((name) => name !== from)),
  ];
  const answer = await showForm(view, { title: "Connect two components", fields, at: formBox(view, button, here) });
  if (answer) appendLine(view, `${answer.get("from")} ${answer.get("way")} ${answer.get("to")}`);
}

function componentField(view: EditorView, name: string, label: string, chosen: string | undefined): HTMLElement {
  return selectField(name, label, view.state.field(analysisField).components.map((one) => [one, one]), chosen);
}

async function componentAtCaret(view: EditorView): Promise<string | undefined> {
  const names = await callWorkerOnCurrentText(view, "names");
  const { head } = view.state.selection.main;
  return names.find(({ from, name }) => from <= head && head <= from + name.length)?.name;
}

function appendLine(view: EditorView, line: string): void {
  const [first] = view.state.field(analysisField).blocks;
  if (first && !view.state.readOnly) view.dispatch(appendToBlock(view.state, first, line));
  view.focus();
}

/** Renames a component everywhere, defaulting to the component at the caret. */
export async function renameComponent(view: EditorView, button?: HTMLElement): Promise<void> {
  const here = await componentAtCaret(view);
  const fields = [componentField(view, "old", "Component", here), textField("name", "New name", here)];
  const answer = await showForm(view, { title: "Rename a component", fields, at: formBox(view, button, here) });
  const word = toIdentifier(String(answer?.get("name") ?? ""));
  if (word === "") return;
  const [names, old] = [await callWorkerOnCurrentText(view, "names"), String(answer!.get("old"))];
  const [changes, labels] = [renameEdits(names, old, word), relabelEdits(view.state, names, old, String(answer!.get("name")))];
  if (!view.state.readOnly) view.dispatch({ changes: [changes, labels], effects: EditorView.announce.of(`Renamed in ${changes.length} places`) });
}

/** Normalises the whitespace of all blocks. */
export async function formatBlocks(view: EditorView): Promise<void> {
  const tidy = await callWorkerOnCurrentText(view, "tidy");
  const changes = formatEdits(view.state.doc.toString(), tidy);
  if (!view.state.readOnly) view.dispatch({ changes, effects: EditorView.announce.of(changes.length === 0 ? "Already formatted" : "Formatted") });
}

/** Renames a component if the caret is in a block. */
export const renameAtCaret: Command = (view) => {
  if (view.state.readOnly || !blockAt(view.state, view.state.selection.main.head)) return false;
  void renameComponent(view).catch(() => undefined);
  return true;
};
