/** Matches a query against what is seen. A match stays within one block, so replacing it never joins two. */
import { RegExpCursor, SearchCursor, type SearchQuery } from "@codemirror/search";
import { CharCategory, type EditorState, findClusterBreak, Text } from "@codemirror/state";

import type { TextRange } from "../../markdown/elements/text-ranges.ts";
import { offsetOf, sourceOf, type VisibleText, visibleTexts } from "../preview/visible/visible-text.ts";

/** How far a match may reach beyond the searched range, in UTF-16 units. It spares reading the rest of a huge block. */
const MAX_OVERHANG = 10_000;

export interface Match extends TextRange {
  /** What is seen of it, and then a regular expression's groups. */
  groups: readonly (string | undefined)[];
  /** False if it is part of a character, as `f` is of `ﬁ`. */
  isPrecise: boolean;
  within: VisibleText;
}

/** Yields the matches that start in a range. A backslash is only itself, unless the query is a regular expression. */
export function* matchesIn(state: EditorState, query: SearchQuery, range: TextRange): Generator<Match> {
  const categorise = state.charCategorizer(range.from);
  for (const within of visibleTexts(state, range)) {
    const { text } = within;
    const isInWord = (at: number): boolean =>
      [text.slice(findClusterBreak(text, at, false), at), text.slice(at, findClusterBreak(text, at))].every(
        (character) => categorise(character) === CharCategory.Word,
      );
    const test = (from: number, to: number): boolean => !query.wholeWord || !(isInWord(from) || isInWord(to));
    const doc = Text.of(text.split("\n"));
    const [start, end] = [offsetOf(within, range.from), Math.min(text.length, offsetOf(within, range.to) + MAX_OVERHANG)];
    const cursor = query.regexp
      ? new RegExpCursor(doc, query.search, { ignoreCase: !query.caseSensitive, test }, start, end)
      : new SearchCursor(doc, query.search, start, end, query.caseSensitive ? undefined : (letter) => letter.toLowerCase(), test);
    for (const found of cursor) {
      const source = sourceOf(within, found.from, found.to);
      if (source.from > range.to) return;
      const groups = "match" in found ? (found.match as RegExpExecArray) : [text.slice(found.from, found.to)];
      if (source.from >= range.from) yield { ...source, groups, isPrecise: cursor.value.precise, within };
    }
  }
}

/** Returns the text that replaces a match. With a regular expression, `$1`, `$&`, `$$`, `\n`, `\t` and `\\` mean what they do in Source. */
export function replacementOf({ regexp, replace }: SearchQuery, { groups }: Match): string {
  if (!regexp) return replace;
  return replace.replace(/\\[nt\\]|\$[$&]|\$\d+/g, (code) => {
    const fixed = { "\\n": "\n", "\\t": "\t", "\\\\": "\\", $$: "$", "$&": groups[0] }[code];
    for (let end = code.length; fixed === undefined && end > 1; end--) {
      const number = Number(code.slice(1, end));
      if (number > 0 && number < groups.length) return (groups[number] ?? "") + code.slice(end);
    }
    return fixed ?? code;
  });
}
