/**
 * Fuzzy matching. Every query word must match, with each letter adjacent to the previous one, later in the same word, or at the start of a later word.
 * So `sfr` finds “Send for review” and `ldgr` finds “Ledger”, but `set` does not find “Ask them to”.
 */

import { fold } from "./fold.ts";

export type Span = readonly [from: number, to: number];

export interface Match {
  /** Higher is better. Scores are comparable only for the same query. */
  score: number;
  /** Ranges to highlight, sorted and non-overlapping. */
  marks: Span[];
}

/** Only this much of a text is searched. */
const MAX_TEXT_LENGTH = 300;

/** The score of one letter, by its position. */
const SCORES = { textStart: 10, wordStart: 8, adjacent: 6, within: -2, skipped: -1 } as const;
/** For a match in the middle of a word. */
const MID_WORD_PENALTY = -5;
/** Tie-breakers for matching the whole text or its start. */
const EXACT_BONUS = 12;
const PREFIX_BONUS = 4;

/** Returns null if any query word is missing. An empty query matches everything. `within` allows matches in the middle of words. */
export function match(query: string, text: string, within = true): Match | null {
  const wanted = fold(query).text.split(/\s+/).filter(Boolean);
  const { text: folded, sources } = fold(text.slice(0, MAX_TEXT_LENGTH));
  const starts = wordStarts(folded);
  let score = -folded.length / MAX_TEXT_LENGTH;
  const letters = new Set<number>();
  for (const word of wanted) {
    const found = findWord(word, folded, starts, within);
    if (!found) return null;
    score += found.score;
    for (const [from, to] of found.letters.map((at) => sources[at]!)) for (let at = from; at < to; at++) letters.add(at);
  }
  const whole = wanted.join(" ");
  if (whole !== "" && folded.startsWith(whole)) score += folded.length === whole.length ? EXACT_BONUS : PREFIX_BONUS;
  return { score, marks: spans(letters) };
}

interface WordMatch {
  score: number;
  letters: number[];
}

function findWord(word: string, text: string, starts: readonly number[], within: boolean): WordMatch | null {
  const fuzzy = findFuzzy(word, text, starts);
  const inner = within ? text.indexOf(word) : -1;
  if (inner < 0) return fuzzy;
  const substring = { score: MID_WORD_PENALTY + word.length * SCORES.adjacent, letters: Array.from({ length: word.length }, (_, index) => inner + index) };
  return fuzzy && fuzzy.score >= substring.score ? fuzzy : substring;
}

/** Finds the best-scoring letter-by-letter match that begins at a word start. */
function findFuzzy(word: string, text: string, starts: readonly number[]): WordMatch | null {
  // For the letters so far: the best score at each possible position of the last one, and its predecessor.
  let scores: (number | undefined)[] = [];
  const steps: number[][] = [];
  for (let index = 0; index < word.length; index++) {
    const next: (number | undefined)[] = [];
    const previous: number[] = [];
    for (let at = text.indexOf(word[index]!); at >= 0; at = text.indexOf(word[index]!, at + 1)) {
      if (index === 0) {
        if (isStart(starts, at)) next[at] = at === 0 ? SCORES.textStart : SCORES.wordStart;
        continue;
      }
      for (let before = index - 1; before < at; before++) {
        const worth = scores[before] === undefined ? null : stepScore(starts, before, at);
        if (worth === null) continue;
        const score = scores[before]! + worth;
        if (next[at] !== undefined && next[at]! >= score) continue;
        next[at] = score;
        previous[at] = before;
      }
    }
    scores = next;
    steps.push(previous);
  }
  return backtrack(scores, steps);
}

function stepScore(starts: readonly number[], before: number, at: number): number | null {
  if (at === before + 1) return SCORES.adjacent;
  const text = starts[at]! - starts[before]!;
  if (isStart(starts, at)) return SCORES.wordStart + SCORES.skipped * Math.min(3, text - 1);
  return text === 0 ? SCORES.within : null;
}

function backtrack(scores: (number | undefined)[], steps: number[][]): WordMatch | null {
  let end = -1;
  scores.forEach((score, at) => {
    if (score !== undefined && (end < 0 || score > scores[end]!)) end = at;
  });
  if (end < 0) return null;
  const letters = [end];
  for (let index = steps.length - 1; index > 0; index--) letters.unshift(steps[index]![letters[0]!]!);
  return { score: scores[end]!, letters };
}

const LETTER = /[\p{L}\p{N}]/u;

/** Returns, for each position, the number of words that start at or before it. */
function wordStarts(text: string): number[] {
  let count = 0;
  return Array.from({ length: text.length }, (_, at) => (LETTER.test(text[at]!) && (at === 0 || !LETTER.test(text[at - 1]!)) ? ++count : count));
}

function isStart(starts: readonly number[], at: number): boolean {
  return starts[at]! > (starts[at - 1] ?? 0);
}

function spans(letters: ReadonlySet<number>): Span[] {
  const marks: [number, number][] = [];
  for (const at of [...letters].sort((a, b) => a - b)) {
    const last = marks.at(-1);
    if (last && last[1] === at) last[1]++;
    else marks.push([at, at + 1]);
  }
  return marks;
}
