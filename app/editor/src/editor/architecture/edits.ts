/** Minimal text edits for the architecture commands, which leave concurrent edits nearby intact. */
import type { ChangeSpec, EditorState, TransactionSpec } from "@codemirror/state";

import { difference } from "../../sync/positions/difference.ts";
import type { Block, NameOccurrence } from "./worker-client.ts";

/** Turns a name into an identifier, such as “Web shop” into `Web-shop`. */
export function toIdentifier(name: string): string {
  return name.replace(/[\s",()#]+|[-~]>/g, " ").trim().replace(/ +/g, "-");
}

/** Returns a component's declaration, with a quoted label if the name is not an identifier. */
export function componentLine(kind: string, name: string): string {
  const word = toIdentifier(name);
  return word === name ? `${kind} ${word}` : `${kind} ${word.toLowerCase()} "${name.replace(/"/g, "").trim()}"`;
}

/** Appends a line to a block and puts the caret after it. */
export function appendToBlock({ doc }: EditorState, { to, indent }: Block, line: string): TransactionSpec {
  // An unclosed block may end mid-line.
  const open = doc.sliceString(to - 1, to) === "\n" ? "" : "\n";
  const insert = `${open}${indent}${line}`;
  return { changes: { from: to, insert: `${insert}\n` }, selection: { anchor: to + insert.length }, scrollIntoView: true };
}

/** Returns the edits that rename every occurrence of a component. */
export function renameEdits(names: readonly NameOccurrence[], old: string, word: string): ChangeSpec[] {
  return names.filter(({ name }) => name === old).map(({ from }) => ({ from, to: from + old.length, insert: word }));
}

/** Returns the edit of a label that only spells out the old name, as `componentLine` writes it. The picture shows that label. */
export function relabelEdits({ doc }: EditorState, names: readonly NameOccurrence[], old: string, typed: string): ChangeSpec[] {
  return names.filter(({ name }) => name === old).flatMap(({ from }) => {
    const [all, label] = /^ +"([^"]+)"/.exec(doc.sliceString(from + old.length, doc.lineAt(from).to)) ?? [];
    if (!all || toIdentifier(label!).toLowerCase() !== old.toLowerCase() || typed === old) return [];
    return { from: from + old.length, to: from + old.length + all.length, insert: ` "${typed.replace(/"/g, "").trim()}"` };
  });
}

/** Returns per-line edits from a text to its formatted version, which may drop only blank lines. */
export function formatEdits(before: string, after: string): ChangeSpec[] {
  const changes: ChangeSpec[] = [];
  const lines = after.split("\n");
  let at = 0;
  for (const line of before.split("\n")) {
    if (line.trim() === "" && lines[0]?.trim() !== "") {
      changes.push({ from: at, to: at + line.length + 1 });
    } else {
      const { from, to, insert } = difference(line, lines.shift() ?? "");
      if (from < to || insert !== "") changes.push({ from: at + from, to: at + to, insert });
    }
    at += line.length + 1;
  }
  return changes;
}
