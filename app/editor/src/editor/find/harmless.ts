/** Tells the replacements that cannot change any Markdown. They skip the filters, which would take a minute for the matches of a very long text. */
import type { EditorState } from "@codemirror/state";

import type { VisibleText } from "../preview/visible/visible-text.ts";
import type { Match } from "./matches.ts";

/** Signs of inline syntax. An underscore within a word is none. */
const SIGN = /[\\*~`$<>&[\]|:{}#!\n]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/u;
/** With these in a block, words decide whether it has a tag, an entity, a link, a formula, a mention or an emoji. */
const DEPENDS_ON_WORDS = /[<&[${@]|:\S*:/;
const [STARTS_WORD, ENDS_WORD] = [/^[\p{L}\p{N}]/u, /[\p{L}\p{N}]$/u];
/** Enough to hold a line's marks and a number. In UTF-16 units. */
const MAX_MARGIN = 80;

const checked = new WeakMap<VisibleText, boolean>();

/** A huge block with many matches is read once. */
function dependsOnWords(block: VisibleText): boolean {
  if (!checked.has(block)) checked.set(block, !block.isCode && DEPENDS_ON_WORDS.test(block.text));
  return checked.get(block)!;
}

/** Whether the signs beside a match, which may be markers, stay beside words. */
export function isHarmless(state: EditorState, { from, to, groups, within }: Match, insert: string): boolean {
  const old = state.sliceDoc(from, to);
  if (old !== groups[0] || SIGN.test(old) || SIGN.test(insert) || dependsOnWords(within)) return false;
  const line = state.doc.lineAt(from);
  const [before, after] = [state.sliceDoc(Math.max(line.from, from - MAX_MARGIN), from), state.sliceDoc(to, to + 2)];
  const keepsStart = (STARTS_WORD.test(old) && STARTS_WORD.test(insert)) || ENDS_WORD.test(before.replace(/ $/, ""));
  const keepsEnd = (ENDS_WORD.test(old) && ENDS_WORD.test(insert)) || STARTS_WORD.test(after.replace(/^ /, ""));
  const mayBeNumber = !/\p{L}/u.test(before) && /\d/.test(before.slice(-2) + insert.charAt(0));
  // The character after a dollar decides whether it is a formula's.
  return keepsStart && keepsEnd && !mayBeNumber && !before.endsWith("$");
}
