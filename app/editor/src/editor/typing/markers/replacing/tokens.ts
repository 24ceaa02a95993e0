/** Lines as a list of characters and markers, in which a marker can be moved without touching the words. */
import type { ChangeSpec } from "@codemirror/state";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import type { Kind, Span } from "../../../preview/visible/spans.ts";

/** A character with its escape, a line break with its margin, or a marker. */
export interface Token {
  text: string;
  /** Its offset in the text. New tokens have none. */
  at?: number;
  /** Only markers have a kind. */
  kind?: Kind;
  /** The marker that closes this one, if it opens a span. */
  closer?: string;
  /** A new backslash for the next token. */
  isEscape?: true;
}

/** Splits `text`, which starts at `offset`, at the markers of those spans that are in it. */
export function tokenise(
  text: string,
  offset: number,
  spans: readonly Span[],
  read: (from: number, to: number) => string,
  escapes: readonly TextRange[] = [],
): Token[] {
  const markers = new Map<number, Token>(escapes.map(({ from, to }) => [from, { text: read(from, to + 1), at: from }]));
  for (const { kind, from, start, end, to } of spans) {
    markers.set(from, { text: read(from, start), at: from, kind, closer: read(end, to) });
    markers.set(end, { text: read(end, to), at: end, kind });
  }
  const tokens: Token[] = [];
  const next = /\n[ \t>]*|./suy;
  for (let index = 0; index < text.length; index += tokens.at(-1)!.text.length) {
    next.lastIndex = index;
    tokens.push(markers.get(offset + index) ?? { text: next.exec(text)![0], at: offset + index });
  }
  return tokens;
}

/** Returns the opening markers that are not closed by the end of the tokens, outer ones first. */
export function openIn(tokens: readonly Token[]): Token[] {
  const open: Token[] = [];
  for (const token of tokens) {
    if (token.closer) open.push(token);
    else if (token.kind) open.pop();
  }
  return open;
}

/** Returns each opening marker with its closing one. */
export function pairsIn(tokens: readonly Token[]): [Token, Token][] {
  const open: Token[] = [];
  const pairs: [Token, Token][] = [];
  for (const token of tokens) {
    if (token.closer) open.push(token);
    else if (token.kind && open.length > 0) pairs.push([open.pop()!, token]);
  }
  return pairs;
}

/** Returns new markers that close these opening ones. */
export function closing(open: readonly Token[]): Token[] {
  return open.map(({ kind, closer }) => ({ text: closer!, kind: kind! })).reverse();
}

/** Returns copies that count as new text. */
export function asNew(tokens: readonly Token[]): Token[] {
  return tokens.map(({ at: _, ...token }) => token);
}

export function textOf(tokens: readonly Token[]): string {
  return tokens.map(({ text }) => text).join("");
}

/** Returns the changes that turn a range into the tokens. Characters that stay are not touched, so their authors and comments stay too. */
export function changesTo(tokens: readonly Token[], range: TextRange): ChangeSpec[] {
  const nextCharacter: number[] = [];
  for (let index = tokens.length - 1, next = range.to; index >= 0; index--) {
    const { kind, at } = tokens[index]!;
    if (!kind && at !== undefined) next = at;
    nextCharacter[index] = next;
  }
  const changes: ChangeSpec[] = [];
  let [from, insert] = [range.from, ""];
  for (const [index, { text, at }] of [...tokens, { text: "", at: range.to }].entries()) {
    if (at === undefined || at < from || at > (nextCharacter[index] ?? range.to)) insert += text;
    else {
      if (from < at || insert !== "") changes.push({ from, to: at, insert });
      [from, insert] = [at + text.length, ""];
    }
  }
  return changes;
}
