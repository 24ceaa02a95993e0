/** Adds, changes and removes links. The words stay untouched, so their comments and authors stay too. */
import { syntaxTree } from "@codemirror/language";
import type { ChangeSpec, EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { definedAddress, definitionsOf, plainAddress } from "../../../markdown/elements/definitions.ts";
import { parseUpTo, type TextRange, textBlockAt, textRangesIn } from "../../../markdown/elements/text-ranges.ts";
import { repair } from "./replacing/repair.ts";
import { surroundings, tokensIn } from "./replacing/replace.ts";
import { markersOf, type Span, skip, spanOf, spansIn } from "../../preview/visible/spans.ts";
import { asNew, changesTo, closing, openIn, type Token } from "./replacing/tokens.ts";

/** Unlike `spanOf`, this knows the definitions: `[label]` may be a link, and `grid[0][1]` may be none. */
function linkOf(state: EditorState, node: SyntaxNode): Span | null {
  const { from, to } = node;
  const [open, close, parenthesis] = node.getChildren("LinkMark");
  const isLink = open && close && (parenthesis || definedAddress(definitionsOf(state.doc), state.sliceDoc(from, to)) !== undefined);
  return isLink ? { kind: "Link", from, to, start: open.to, end: close.from } : null;
}

function allSpans(state: EditorState, from: number, to: number): Span[] {
  return spansIn(syntaxTree(state), from, to, (node) => (node.name === "Link" ? linkOf(state, node) : spanOf(node)));
}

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
    url ? state.sliceDoc(url.from, url.to) : (definedAddress(definitionsOf(state.doc), state.sliceDoc(link.from, link.to)) ?? ""),
  );
}

/** Points a link elsewhere, or removes it if `destination` is empty. A title stays, and so does a definition, which other links may use. */
export function changeLink(state: EditorState, link: Span, destination: string): ChangeSpec {
  const url = urlOf(state, link);
  if (destination !== "")
    return url ? { from: url.from, to: url.to, insert: destination } : { from: link.end + 1, to: link.to, insert: `(${destination})` };
  return rewrite(state, link, (tokens) => tokens.filter(({ at }) => at !== link.from && at !== link.end));
}

/** Links the words of each paragraph, heading or cell in a range. */
export function addLink(state: EditorState, range: TextRange, destination: string): ChangeSpec {
  const link: Token = { text: "[", kind: "Link", closer: `](${destination})` };
  const old = allSpans(state, range.from, range.to).filter(
    ({ kind, start, end }) => kind === "Link" && start < range.to && range.from < end,
  );
  const unlinked = (tokens: Token[]): Token[] => tokens.filter(({ at }) => !old.some(({ from, end }) => at === from || at === end));
  return rewrite(state, range, (tokens) => wordsByBlock(state, range).reduce((all, words) => wrap(all, words, link), unlinked(tokens)));
}

function wordsByBlock(state: EditorState, range: TextRange): TextRange[] {
  const tree = parseUpTo(state, range.to);
  const blocks = new Map<number | undefined, TextRange>();
  for (const { from, to } of textRangesIn(state, tree, range)) {
    const block = textBlockAt(tree, from)?.from;
    blocks.set(block, { from: blocks.get(block)?.from ?? from, to });
  }
  return [...blocks.values()];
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
