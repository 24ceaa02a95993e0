/** Escapes Markdown that a program writes by the same function as typed text. The program only marks which signs are literal. */
import { EditorState } from "@codemirror/state";

import { markdownLanguage } from "../../../../markdown/syntax/language.ts";
import { linkAddresses } from "./addresses.ts";
import { escapesFor } from "./escapes.ts";

/** Follows a sign that must be read as it stands. It is a Unicode noncharacter, which no text has. */
export const LITERAL = "\ufdef";

/** A paragraph of another noncharacter, which ends any list or table. */
const SEPARATOR = "\n\n\ufdee\n\n";
/** Blocks are escaped in batches of this many UTF-16 units, because each round of escaping reads a whole batch. */
const BATCH_LENGTH = 4_000;
/** The signs that can be syntax. A full stop or a bracket can only end an item's number. */
const SIGN = /[\\*_~`$<>&[\]!#+=:{^|-]|(?<=^|\d)[.)]/g;

/** A line of literal dashes and pipes up to its first dash. Typing makes a table of it, so `escapesFor` leaves it. */
const DELIMITER_ROW = /^(?=.*\|)[ >]*(?:[|:]\ufdef *)*-\ufdef(?=(?:[-|:]\ufdef| )*$)/gm;

const language = markdownLanguage();

/** Marks all signs of a text as literal. */
export function markLiteral(text: string): string {
  return text.replace(SIGN, `$&${LITERAL}`);
}

/** Takes whole top-level blocks. Removes their marks, and escapes the marked signs that would be read as syntax. */
export function escapeLiteral(blocks: readonly string[]): string[] {
  const batches: string[][] = [];
  let length = BATCH_LENGTH;
  for (const block of blocks.filter((block) => block.includes(LITERAL))) {
    if (length >= BATCH_LENGTH) batches.push([]);
    length = (length >= BATCH_LENGTH ? 0 : length) + block.length;
    batches.at(-1)!.push(block);
  }
  // The first separator keeps a divider from opening front matter.
  const escaped = batches
    .flatMap((batch) =>
      escapeMarked(SEPARATOR + batch.join(SEPARATOR))
        .split(SEPARATOR)
        .slice(1),
    )
    .values();
  return blocks.map((block) => (block.includes(LITERAL) ? escaped.next().value! : block));
}

function escapeMarked(blocks: string): string {
  const marked = blocks.replace(DELIMITER_ROW, (start) => `${start.slice(0, -2)}\\-`);
  const source = marked.replaceAll(LITERAL, "");
  const meant = new Set<number>();
  let marks = 0;
  for (const { 0: sign, index } of marked.matchAll(/[!-/:-@[-`{-~]\ufdef?|\ufdef/g)) {
    if (sign.endsWith(LITERAL)) marks += 1;
    else meant.add(index - marks);
  }
  const before = EditorState.create({ extensions: [language, EditorState.lineSeparator.of("\n")] });
  const tr = before.update({ changes: { from: 0, insert: source } });
  const literal = [{ from: 0, to: source.length }];
  const escapes = escapesFor({ before, after: tr.state, changes: tr.changes, literal, meant, loose: [] });
  const escaped = escapes.apply(tr.newDoc);
  const links = escapes.empty ? null : linkAddresses(tr, escapes);
  return (links?.changes.apply(escaped) ?? escaped).toString();
}
