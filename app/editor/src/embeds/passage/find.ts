/** Finds a linked passage in a text that may have changed. Only letters and digits are compared, so markup, line breaks and punctuation do not matter. */
import type { Passage } from "./link.ts";

/** A range in UTF-16 units. */
export interface PassageMatch {
  from: number;
  to: number;
  /** Whether its text differs from the link's. */
  changed: boolean;
}

/** The number of context letters that must match to confirm a passage. */
const MIN_CONTEXT = 10;
/** A unique match of this many letters needs no context. */
const MIN_UNIQUE_LENGTH = 24;
/** A changed passage may have grown by this factor plus this many letters. */
const GROWTH_FACTOR = 3;
const GROWTH_ALLOWANCE = 200;

/** The letters of a text and their offsets in it. */
interface Letters {
  text: string;
  at: number[];
}

interface LetterRange {
  from: number;
  to: number;
}

/** Returns null if the passage is gone. */
export function findPassage(text: string, passage: Passage): PassageMatch | null {
  const pattern = /[\p{L}\p{N}]/u.test(passage.quote) ? /[\p{L}\p{N}]/gu : /\S/gu;
  const all = lettersOf(text, pattern);
  const [quote, until, before, after] = [passage.quote, passage.until, passage.before, passage.after].map((part) => lettersOf(part, pattern).text) as [string, string, string, string];
  const same = bestByContext(all.text, until === "" ? matches(all.text, quote) : spans(all.text, quote, until), before, after);
  if (same) return toMatch(all, same, false);
  const edged = findByEdges(all.text, quote, until === "" ? quote : until) ?? findByContext(all.text, before, after, quote.length + until.length);
  return edged && toMatch(all, edged, true);
}

function lettersOf(text: string, pattern: RegExp): Letters {
  const at: number[] = [];
  let letters = "";
  for (const { 0: letter, index } of text.matchAll(pattern)) {
    letters += letter;
    for (let unit = 0; unit < letter.length; unit++) at.push(index + unit);
  }
  return { text: letters, at };
}

function toMatch({ at }: Letters, { from, to }: LetterRange, changed: boolean): PassageMatch {
  return { from: at[from]!, to: at[to - 1]! + 1, changed };
}

function matches(all: string, wanted: string): LetterRange[] {
  const found: LetterRange[] = [];
  if (wanted === "") return found;
  for (let at = all.indexOf(wanted); at >= 0; at = all.indexOf(wanted, at + 1)) found.push({ from: at, to: at + wanted.length });
  return found;
}

/** Returns the range from each occurrence of `first` to the next `last`. */
function spans(all: string, first: string, last: string): LetterRange[] {
  return matches(all, first).flatMap(({ from, to }) => {
    const end = all.indexOf(last, to);
    return end < 0 ? [] : [{ from, to: end + last.length }];
  });
}

/** Returns the range whose context matches best, or null if none is convincing. */
function bestByContext(all: string, found: LetterRange[], before: string, after: string): LetterRange | null {
  const scored = found.map((range) => ({ range, left: matchingBefore(all, range.from, before), right: matchingAfter(all, range.to, after) }));
  scored.sort((a, b) => b.left + b.right - a.left - a.right);
  const [first] = scored;
  if (!first) return null;
  const isAlone = found.length === 1 && first.range.to - first.range.from >= MIN_UNIQUE_LENGTH;
  const isSure = contextMatches(first.left, before, first.range.from === 0) || contextMatches(first.right, after, first.range.to === all.length);
  return isAlone || isSure ? first.range : null;
}

/** Empty context means the edge of the text, and matches only there. */
function contextMatches(letters: number, side: string, isEdge: boolean): boolean {
  return side === "" ? isEdge : letters >= Math.min(MIN_CONTEXT, side.length);
}

function matchingBefore(all: string, at: number, before: string): number {
  let letters = 0;
  while (letters < before.length && letters < at && all[at - 1 - letters] === before[before.length - 1 - letters]) letters++;
  return letters;
}

function matchingAfter(all: string, at: number, after: string): number {
  let letters = 0;
  while (letters < after.length && all[at + letters] === after[letters]) letters++;
  return letters;
}

/** Finds a rewritten passage whose start and end are unchanged and unique. */
function findByEdges(all: string, quote: string, until: string): LetterRange | null {
  if (quote.length < 2 * MIN_CONTEXT) return null;
  const [first, ...otherFirsts] = matches(all, quote.slice(0, MIN_CONTEXT));
  const [last, ...otherLasts] = matches(all, until.slice(-MIN_CONTEXT));
  if (!first || !last || otherFirsts.length > 0 || otherLasts.length > 0 || last.from < first.to) return null;
  return last.to - first.from <= maxLength(quote.length + until.length) ? { from: first.from, to: last.to } : null;
}

/** Finds the text between the original context, if it is non-empty and unique. */
function findByContext(all: string, before: string, after: string, length: number): LetterRange | null {
  if (before.length < MIN_CONTEXT || after.length < MIN_CONTEXT) return null;
  const found = matches(all, before).flatMap(({ to }) => {
    const end = all.indexOf(after, to);
    return end < 0 || end - to > maxLength(length) ? [] : [{ from: to, to: end }];
  });
  const [only, ...others] = found;
  return only && others.length === 0 && only.from < only.to ? only : null;
}

function maxLength(length: number): number {
  return length * GROWTH_FACTOR + GROWTH_ALLOWANCE;
}
