/** Moves, joins and removes markers after an edit, until Markdown reads each one as a marker again. */
import { markdown } from "../../../../markdown/syntax/language.ts";
import { inlineCode } from "../../../../markdown/formatting/fence.ts";
import { markersOf, spansIn } from "../../../preview/visible/spans.ts";
import { openIn, pairsIn, type Token, textOf } from "./tokens.ts";

/** Each round fixes one pair, and an edit breaks only the few next to it. */
const MAX_ROUNDS = 40;

const isEmphasis = (token?: Token): boolean => token?.kind !== undefined && token.kind !== "Link" && token.kind !== "InlineCode";
const isSpace = (token?: Token): boolean => token !== undefined && !token.kind && /^\s/.test(token.text);
const isSign = (token?: Token): boolean => token !== undefined && !token.kind && /^[\p{P}\p{S}]/u.test(token.text);
const isLetter = (token?: Token): boolean => token !== undefined && !token.kind && !isSpace(token) && !isSign(token);

/** Takes spaces out of the edges of emphasis, removes empty pairs, and joins equal spans that meet. */
export function tidy(tokens: Token[]): void {
  do {
    for (let index = tokens.length - 1; index >= 0; index--) if (tokens[index]!.closer) passSpaces(tokens, index, 1);
    for (let index = 0; index < tokens.length; index++) if (!tokens[index]!.closer) passSpaces(tokens, index, -1);
  } while (removeEmpty(tokens) || join(tokens));
}

function passSpaces(tokens: Token[], index: number, step: 1 | -1): void {
  if (!isEmphasis(tokens[index])) return;
  for (let at = index; isSpace(tokens[at + step]); at += step) move(tokens, at, at + step);
}

function move(tokens: Token[], from: number, to: number): void {
  tokens.splice(to, 0, ...tokens.splice(from, 1));
}

function removeEmpty(tokens: Token[]): boolean {
  const index = tokens.findIndex(({ closer }, at) => closer && tokens[at + 1]?.kind && !tokens[at + 1]!.closer);
  return index >= 0 && tokens.splice(index, 2).length > 0;
}

/** New emphasis also joins across spaces, so that bold words typed one after another are one span. */
function join(tokens: Token[]): boolean {
  for (const [index, second] of tokens.entries()) {
    if (!second.closer) continue;
    let before = index - 1;
    while (isEmphasis(second) && second.at === undefined && tokens[before]?.text === " ") before--;
    const first = tokens[before];
    if (
      !first ||
      first.closer ||
      first.kind !== second.kind ||
      (!isEmphasis(second) && first.text !== second.closer && second.kind === "Link")
    )
      continue;
    const last = pairsIn(tokens).find(([open]) => open === second)?.[1];
    if (last) respell(last, first.text);
    tokens.splice(index, 1);
    tokens.splice(before, 1);
    return true;
  }
  return false;
}

function respell(token: Token, text: string): void {
  if (token.text !== text) delete token.at;
  token.text = text;
}

/** Returns the pairs that Markdown would read in another way. */
function brokenPairs(tokens: readonly Token[]): [Token, Token][] {
  // Read as one paragraph, whatever its lines begin with.
  let [text, isCode, isLink] = ["a ", false, false];
  const offsets = new Map<Token, number>();
  for (const [index, token] of tokens.entries()) {
    if (token.kind) offsets.set(token, text.length);
    if (token.kind === "InlineCode") isCode = token.closer !== undefined;
    if (token.kind === "Link") isLink = token.closer !== undefined;
    // The signs that get in the way are escaped afterwards (`escapes.ts`), so they count as plain punctuation.
    const isInTheWay =
      (isLink ? /^[\\*_~`$<]$/ : /^[\\*_~`$<[\]]$/).test(token.text) || (token.text === "!" && tokens[index + 1]?.kind === "Link");
    text += token.text.startsWith("\n") ? " " : isInTheWay && !token.kind && !token.isEscape && !isCode ? "%" : token.text;
  }
  const hidden = new Uint8Array(text.length);
  const spans = spansIn(markdown.parse(text), 0, text.length);
  for (const { from, to } of spans.flatMap(markersOf)) hidden.fill(1, from, to);
  const shows = (token: Token): boolean => hidden.subarray(offsets.get(token), offsets.get(token)! + token.text.length).includes(0);
  // Code has no escapes, so a backtick or a space in the code must not become part of a marker.
  const holdsCode = ([open, close]: [Token, Token]): boolean =>
    spans.some(({ start, end }) => start === offsets.get(open)! + open.text.length && end === offsets.get(close));
  return pairsIn(tokens).filter((pair) => pair.some(shows) || (pair[0].kind === "InlineCode" && !holdsCode(pair)));
}

/** Tidies, then fixes each broken pair. `original` is asked only if one is broken, because a pair that was misread before is left alone. */
export function repair(tokens: Token[], original: () => readonly Token[]): void {
  let ignored: Set<number | undefined> | undefined;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    tidy(tokens);
    const found = brokenPairs(tokens);
    if (found.length === 0) return;
    ignored ??= new Set(brokenPairs(original()).map(([{ at }]) => at));
    const broken = found.filter(([{ at }]) => !ignored?.has(at));
    if (broken.some((pair) => fix(tokens, ...pair))) continue;
    // Plain words are better than stray asterisks. A link stays, because its address would be lost.
    const lost = broken.find(([{ kind }]) => kind !== "Link");
    if (!lost) return;
    for (const marker of lost) tokens.splice(tokens.indexOf(marker), 1);
  }
}

function fix(tokens: Token[], open: Token, close: Token): boolean {
  const [first, last] = [tokens.indexOf(open), tokens.indexOf(close)];
  if (open.kind === "Link") return escapeBrackets(tokens, open, close);
  if (open.kind === "InlineCode") return lengthen(tokens, open, close);
  if (open.text.startsWith("_")) {
    // Underscores do not work inside a word.
    open.closer = "*".repeat(open.text.length);
    for (const marker of [open, close]) respell(marker, open.closer);
    return true;
  }
  return flank(tokens, last, 1) || flank(tokens, first, -1);
}

/** A marker between punctuation inside and a letter outside is not read (`formatting/flanking.ts`), so one of the two changes sides. */
function flank(tokens: Token[], index: number, outwards: 1 | -1): boolean {
  const isAlike = (token?: Token): boolean => isEmphasis(token) && !token!.closer === !tokens[index]!.closer;
  let [inner, outer] = [index, index];
  while (isAlike(tokens[inner - outwards])) inner -= outwards;
  while (isAlike(tokens[outer + outwards])) outer += outwards;
  const [inside, outside] = [tokens[inner - outwards], tokens[outer + outwards]];
  if (isLetter(inside)) return false;
  if (isSign(inside) && !isSpace(outside) && outside) move(tokens, inner - outwards, outer);
  else if (inside?.kind && isLetter(outside)) move(tokens, outer + outwards, inner);
  else return false;
  return true;
}

/** Escapes the brackets in a link's words, which would end the link. */
function escapeBrackets(tokens: Token[], open: Token, close: Token): boolean {
  const isInCode = (index: number): boolean => openIn(tokens.slice(0, index)).at(-1)?.kind === "InlineCode";
  const { length } = tokens;
  for (let index = tokens.indexOf(close) - 1; tokens[index] !== open; index--) {
    const { text, kind, isEscape } = tokens[index]!;
    // A plain backslash would escape the new one.
    const isInTheWay = /^[[\]]$/.test(text) || (text === "\\" && !isEscape && tokens[index + 1]!.isEscape);
    if (!kind && isInTheWay && !tokens[index - 1]!.isEscape && !isInCode(index)) tokens.splice(index, 0, { text: "\\", isEscape: true });
  }
  return tokens.length > length;
}

/** Code can hold backticks if its markers are longer than any run of them, and a space keeps them apart. */
function lengthen(tokens: Token[], open: Token, close: Token): boolean {
  const code = textOf(tokens.slice(tokens.indexOf(open) + 1, tokens.indexOf(close)));
  const written = inlineCode(code);
  const width = (written.length - code.length) / 2;
  if (written.slice(0, width) === open.text) return false;
  respell(open, written.slice(0, width));
  open.closer = written.slice(-width);
  respell(close, open.closer);
  return true;
}
