/** Adds, changes and removes links. The words stay untouched, so their comments and authors stay too. */
import { syntaxTree } from "@codemirror/language";
import type { ChangeSpec, EditorState } from "@codemirror/state";

import { definedAddress, definitionsIn, plainAddress } from "../markdown/definitions.ts";
import { parseUpTo, type TextRange, textRangesIn } from "../markdown/text-ranges.ts";
import { repair } from "./repair.ts";
import { surroundings, tokensIn } from "./replace.ts";
import { markersOf, type Span, skip, spansIn } from "./spans.ts";
import { asNew, changesTo, closing, openIn, type Token } from "./tokens.ts";

const allSpans = (state: EditorState, from: number, to: number): Span[] => spansIn(syntaxTree(state), from, to);

/** Returns the link that holds a range or touches a caret. */
export function linkAround(state: EditorState, range: TextRange): Span | undefined {
  const spans = allSpans(state, range.from, range.to);
  const markers = spans.flatMap(markersOf);
  return spans.find(
    ({ kind, from, to }) => kind === "Link" && skip(markers, from, false) <= range.from && range.to <= skip(markers, to, true),
  );
}

function urlOf(state: EditorState, link: Span): TextRange | undefined {
  return syntaxTree(state)
    .resolveInner(link.from, 1)
    .parent?.getChildren("URL")
    .find(({ from }) => from > link.end);
}

export function addressOf(state: EditorState, link: Span): string {
  const url = urlOf(state, link);
  return plainAddress(
    url
      ? state.sliceDoc(url.from, url.to)
      : (definedAddress(definitionsIn(state.doc.toString()), state.sliceDoc(link.from, link.to)) ?? ""),
  );
}

/** Points a link elsewhere, or removes it if `destination` is empty. A title stays, and so does a definition, which other links may use. */
export function changeLink(state: EditorState, link: Span, destination: string): ChangeSpec {
  const url = urlOf(state, link);
  if (destination !== "")
    return url ? { from: url.from, to: url.to, insert: destination } : { from: link.end + 1, to: link.to, insert: `(${destination})` };
  return rewrite(state, link, (tokens) => tokens.filter(({ at }) => at !== link.from && at !== link.end));
}

/** Links the words of each line or cell in a range. */
export function addLink(state: EditorState, range: TextRange, destination: string): ChangeSpec {
  const link: Token = { text: "[", kind: "Link", closer: `](${destination})` };
  const old = allSpans(state, range.from, range.to).filter(
    ({ kind, start, end }) => kind === "Link" && start < range.to && range.from < end,
  );
  const lines = textRangesIn(state, parseUpTo(state, range.to), range);
  const unlinked = (tokens: Token[]): Token[] => tokens.filter(({ at }) => !old.some(({ from, end }) => at === from || at === end));
  return rewrite(state, range, (tokens) => lines.reduce((all, line) => wrap(all, line, link), unlinked(tokens)));
}

function rewrite(state: EditorState, range: TextRange, change: (tokens: Token[]) => Token[]): ChangeSpec {
  const { from, to } = surroundings(state, range, allSpans);
  const original = (): Token[] =>
    tokensIn(
      state,
      from,
      to,
      allSpans(state, from, to).filter((span) => from <= span.from && span.to <= to),
    );
  const tokens = change(original());
  repair(tokens, original);
  return changesTo(tokens, { from, to });
}

/** A span that crosses an end of the link is split there. So is code, which can hold no link. */
function wrap(tokens: Token[], { from, to }: TextRange, link: Token): Token[] {
  const isInside = ({ at, kind }: Token): boolean => !kind && at !== undefined && from <= at && at < to;
  let [first, last] = [tokens.findIndex(isInside), tokens.findLastIndex(isInside) + 1];
  if (first < 0) return tokens;
  const around = openIn(tokens.slice(0, last));
  const shared = openIn(tokens.slice(0, first)).filter((open) => around.includes(open) && open.kind !== "InlineCode").length;
  while (tokens[first - 1]?.closer && openIn(tokens.slice(0, first)).length > shared) first--;
  while (tokens[last]?.kind && !tokens[last]!.closer && openIn(tokens.slice(0, last)).length > shared) last++;
  const split = (index: number, marker: Token[]): Token[] => {
    const crossing = openIn(tokens.slice(0, index)).slice(shared);
    return [...closing(crossing), ...marker, ...asNew(crossing)];
  };
  return [
    ...tokens.slice(0, first),
    ...split(first, [{ ...link }]),
    ...tokens.slice(first, last),
    ...split(last, closing([link])),
    ...tokens.slice(last),
  ];
}
