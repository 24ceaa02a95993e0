/** The last step of every edit: the signs on the screen stay signs, except for the Markdown that a key has just completed. */
import { type ChangeSet, type EditorState, Transaction, type TransactionSpec } from "@codemirror/state";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { linkAddresses } from "./addresses.ts";
import { escapesFor, treeUpTo, type Written } from "./escapes.ts";
import { literalText } from "../guard.ts";
import { looseEscapes } from "./loose-escapes.ts";
import { editedSource } from "../../../preview/visible/shown-source.ts";
import { syntaxIn } from "./syntax.ts";
import { type Converted, lastConversion, setConverted, takenKey } from "../conversions/take-back.ts";
import { typedMarkdown } from "../conversions/typed-markdown.ts";

/** In UTF-16 units. */
const MAX_WORD = 40;

/** The transaction filter. Undo and other people's edits have none of these user events. */
export function keepAsTyped(tr: Transaction): Transaction | TransactionSpec | readonly TransactionSpec[] {
  const taken = tr.effects.find((effect) => effect.is(takenKey))?.value;
  if (!(tr.docChanged || taken) || !/^(input|delete|move)/.test(tr.annotation(Transaction.userEvent) ?? "") || editedSource(tr)) return tr;
  const literal = tr.effects.flatMap((effect) => (effect.is(literalText) ? [effect.value] : []));
  const typed = tr.isUserEvent("input.type") && literal.length === 1 ? literal[0]! : null;
  // A table has written the backslash before a typed pipe.
  const text = typed ? tr.newDoc.sliceString(typed.from, typed.to).replace(/^\\\|$/, "|") : "";
  const last = tr.startState.field(lastConversion, false);
  if (last?.refutedBy?.test(text)) return typeAfterSigns(tr.startState, last, text);
  if (typed && isAmongWords(tr, typed)) return tr;

  const edit: Written = { before: tr.startState, after: tr.state, changes: tr.changes, literal, meant: new Set(), loose: looseEscapes(tr) };
  for (const { signs, escapes, refutedBy } of typed ? typedMarkdown(tr, typed) : []) {
    const changes = escapesFor({ ...edit, meant: new Set(signs), loose: [...new Set([...edit.loose, ...escapes])] });
    if (isSyntax(edit.after, changes, signs)) return convert(tr, changes, text, refutedBy);
  }
  const changes = escapesFor(edit);
  if (taken) return convert(tr, changes, taken);
  const links = literal.length > 0 || tr.isUserEvent("input.continue") ? linkAddresses(tr, changes) : null;
  if (links) return [tr, { changes, sequential: true }, links];
  return changes.empty ? tr : [tr, { changes, sequential: true }];
}

/** Most keys add a letter or a space among plain words. That completes nothing, unless a tag or a label is open. */
function isAmongWords({ startState, newDoc }: Transaction, { from, to }: TextRange): boolean {
  if (newDoc.length !== startState.doc.length + to - from || !startState.selection.main.empty) return false;
  const line = newDoc.lineAt(from);
  const [before, after] = [line.text.slice(0, from - line.from), line.text.slice(to - line.from, to - line.from + MAX_WORD)];
  const words = /(?:^| )\p{L}+ ?$/u.test(before.slice(-MAX_WORD)) && /^\p{L}*(?:[ ,.]|$)/u.test(after);
  const isOpen = before.includes("<") || before.lastIndexOf("[") > before.lastIndexOf("]");
  return words && !isOpen && /^[\p{L} ]+$/u.test(newDoc.sliceString(from, to));
}

/** Whether the parser agrees with a rule, which knows neither the definitions nor the kind of block. */
function isSyntax(after: EditorState, changes: ChangeSet, signs: readonly number[]): boolean {
  const state = changes.empty ? after : after.update({ changes, filter: false }).state;
  const meant = signs.map((at) => changes.mapPos(at, 1));
  const range = { from: meant[0]!, to: meant.at(-1)! + 1 };
  const found = syntaxIn(state, treeUpTo(state, range.to), range);
  return found.some(({ signs }) => signs.length > 0 && signs.flat().every((at) => meant.includes(at)));
}

/** Applies a conversion, and remembers what the key would have written without it. */
function convert(tr: Transaction, changes: ChangeSet, key: string, refutedBy?: RegExp): readonly TransactionSpec[] {
  const { startState } = tr;
  if (key.length > 1) return [tr, { changes, sequential: true }];
  const literal = startState.update(startState.replaceSelection(key), { userEvent: "input.paste.text" });
  const back = tr.changes.compose(changes).invert(startState.doc).compose(literal.changes);
  const converted = { back, caret: literal.newSelection.main.head, ...(refutedBy && { refutedBy }) };
  return [tr, { changes, effects: setConverted.of(converted), sequential: true }];
}

/** Takes the last conversion back, and types the text after its signs. */
function typeAfterSigns(state: EditorState, { back, caret }: Converted, text: string): TransactionSpec {
  const literal = state.update({ changes: back, selection: { anchor: caret }, userEvent: "input.literal", filter: false }).state;
  const { changes, newSelection, effects } = literal.update(literal.replaceSelection(text), { userEvent: "input.type" });
  return { changes: back.compose(changes), selection: newSelection, effects, scrollIntoView: true, userEvent: "input.type" };
}
