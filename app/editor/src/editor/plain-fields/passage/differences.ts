/** Finds the words that were changed in a field, so that the words between them keep their formats. */
import type { Difference } from "../../../sync/positions/difference.ts";

/** The table below grows with both texts. Beyond this size, everything between the first and the last change is one difference. */
const MAX_CELLS = 4_000_000;

interface Word {
  text: string;
  from: number;
  to: number;
}

/** Returns the differences in the order of the text. Each covers whole words, and stays in its cell if both texts have the same cells. */
export function differences(before: string, after: string): Difference[] {
  const borders = (text: string): string => text.replace(/[^\t\n]/g, "");
  if (!before.includes("\t") || borders(before) !== borders(after)) return differentWords(before, after);
  const typed = after.split(/[\t\n]/);
  let end = -1;
  return before.split(/[\t\n]/).flatMap((cell, index) => {
    const start = end + 1;
    end = start + cell.length;
    return differentWords(cell, typed[index]!).map(({ from, to, insert }) => ({ from: start + from, to: start + to, insert }));
  });
}

function differentWords(before: string, after: string): Difference[] {
  const common = commonWords(wordsOf(before), wordsOf(after));
  const ends = { from: before.length, to: before.length, text: "" };
  let [from, start] = [0, 0];
  return [...common, [ends, { ...ends, from: after.length }] as const].flatMap(([old, now]) => {
    const found = trimmed(before.slice(from, old.from), after.slice(start, now.from), from);
    [from, start] = [old.to, now.to];
    return found.from < found.to || found.insert !== "" ? [found] : [];
  });
}

function wordsOf(text: string): Word[] {
  return Array.from(text.matchAll(/\S+/g), ({ 0: word, index }) => ({ text: word, from: index, to: index + word.length }));
}

/** Returns the longest common subsequence. */
function commonWords(old: readonly Word[], now: readonly Word[]): (readonly [Word, Word])[] {
  if (old.length * now.length > MAX_CELLS) return [];
  const rest = Array.from({ length: old.length + 1 }, () => new Uint16Array(now.length + 1));
  for (let i = old.length - 1; i >= 0; i--) {
    for (let j = now.length - 1; j >= 0; j--)
      rest[i]![j] = old[i]!.text === now[j]!.text ? rest[i + 1]![j + 1]! + 1 : Math.max(rest[i + 1]![j]!, rest[i]![j + 1]!);
  }
  const pairs: [Word, Word][] = [];
  for (let i = 0, j = 0; i < old.length && j < now.length;) {
    if (old[i]!.text === now[j]!.text) pairs.push([old[i++]!, now[j++]!]);
    else if (rest[i + 1]![j]! >= rest[i]![j + 1]!) i++;
    else j++;
  }
  return pairs;
}

/** Leaves out the words, signs and spaces that both texts begin and end with. In a script without spaces, each character is a word. */
function trimmed(before: string, after: string, offset: number): Difference {
  const split = (text: string): string[] =>
    text.match(/(?:(?![\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}])[\p{L}\p{M}\p{N}])+|./gsu) ?? [];
  const [old, now] = [split(before), split(after)];
  const shorter = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === now[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  const [start, end] = [old.slice(0, head).join("").length, old.slice(old.length - tail).join("").length];
  return { from: offset + start, to: offset + before.length - end, insert: after.slice(start, after.length - end) };
}
