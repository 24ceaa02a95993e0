/** Chooses the passage that a search result means. Its link names the words as `#found=one+two`, and those around them as `&near=…`. */

/** Scripts in which a word can begin anywhere. */
const UNSPACED = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}ー]`;
const SPACED_LETTER = String.raw`(?!${UNSPACED})[\p{L}\p{N}\p{M}]`;
/** Anywhere but between two letters of a script that has spaces. */
const WORD_EDGE = `(?:(?<!${SPACED_LETTER})|(?!${SPACED_LETTER}))`;

export interface FoundLink {
  /** Matches each found word. */
  words: RegExp;
  /** The words around the first match, in lower case. */
  near: string[];
}

/** A paragraph, list item, row, heading or code block. */
export interface Passage {
  text: string;
  /** Whether it only links to a heading, as in a table of contents. */
  isContents: boolean;
}

/** Returns null if the fragment is not that of a search result. */
export function parseFoundLink(hash: string): FoundLink | null {
  const parts = new URLSearchParams(hash.slice(1));
  const found = parts.get("found")?.match(/\S+/g);
  if (!found) return null;
  const choices = found.sort((a, b) => b.length - a.length).map((word) => word.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&"));
  return { words: new RegExp(`${WORD_EDGE}(?:${choices.join("|")})${WORD_EDGE}`, "giu"), near: wordsOf(parts.get("near") ?? "") };
}

/** Returns the first of the best passages, or null if the text no longer has the words. */
export function bestPassage<T extends Passage>(passages: Iterable<T>, link: FoundLink): T | null {
  let best: { passage: T; score: number } | null = null;
  for (const passage of passages) {
    const score = scorePassage(passage, link);
    if (score > (best?.score ?? 0)) best = { passage, score };
  }
  return best?.passage ?? null;
}

/** Returns which of a passage's matches the result quoted. `pieces` is the passage's text, cut before each match. */
export function quotedMatch(pieces: string[], { near }: FoundLink): number {
  const [parts, wanted] = [pieces.map((piece) => wordsOf(piece).join("")), near.join("")];
  const letters = parts.join("");
  const run = letters.indexOf(wanted);
  let at = 0;
  const scores = parts.slice(0, -1).map(({ length }) => {
    at += length;
    const around = letters.slice(Math.max(0, at - wanted.length), at + wanted.length);
    // Without the whole run, the passage was edited after the search.
    return run >= 0 ? Number(at >= run) : near.filter((word) => around.includes(word)).length;
  });
  return scores.indexOf(Math.max(...scores));
}

/** Compares letters only, because the server reads Markdown and the page shows it rendered. */
function scorePassage({ text, isContents }: Passage, { words, near }: FoundLink): number {
  const [letters, wanted] = [wordsOf(text).join(""), near.join("")];
  const [hasWord, hasRun] = [text.search(words) >= 0, wanted !== "" && letters.includes(wanted)];
  if (!hasWord && !hasRun) return 0;
  const shared = near.filter((word) => letters.includes(word)).length + Number(hasRun) + Number(hasWord);
  // Among equals, a heading wins over its entry in the contents, and over a sentence that has the same words.
  return shared * 4 + Number(!isContents) * 2 + Number(letters === wanted);
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];
}
