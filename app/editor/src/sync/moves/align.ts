/** Matches the characters that were cut with those that were pasted. The editor may have fitted margins, numbers and markers to the new place. */
import { diff } from "lib0/diff/patience";

/** The library takes quadratic time, so a longer text is compared line by line. In UTF-16 units. */
const MAX_BY_WORDS = 20_000;

/** Equal text at an offset of each side. */
export interface Match {
  from: number;
  to: number;
  length: number;
}

export function align(cut: string, pasted: string): Match[] {
  const core = cut.trim();
  const at = pasted.indexOf(core);
  const isIntact = core !== "" && at >= 0 && pasted.trim() === core;
  const token = isIntact ? /\s|\S(?:.*\S)?/gs : cut.length > MAX_BY_WORDS ? /\n|.+/g : /[\p{L}\p{N}]+|./gsu;
  const [old, now] = [cut.match(token) ?? [], pasted.match(token) ?? []];
  const matches: Match[] = [];
  const rests: { from: number; to: number; removed: string; inserted: string }[] = [];
  let [from, to, next] = [0, 0, 0];
  for (const { index, remove, insert } of [...diff(old, now), { index: old.length, remove: [], insert: [] }]) {
    const { length } = old.slice(next, index).join("");
    if (length > 0) matches.push({ from, to, length });
    const rest = { from: from + length, to: to + length, removed: remove.join(""), inserted: insert.join("") };
    rests.push(rest);
    [from, to, next] = [rest.from + rest.removed.length, rest.to + rest.inserted.length, index + remove.length];
  }
  // A line break or a pipe changes sides when the last line or cell moves.
  const [first, last] = [rests[0]!, rests.findLast(({ removed, inserted }) => removed + inserted !== "")];
  for (const [one, other] of last && last !== first
    ? ([
        [first, last],
        [last, first],
      ] as const)
    : []) {
    if (one.removed !== "" && one.removed === other.inserted) matches.push({ from: one.from, to: other.to, length: one.removed.length });
  }
  return matches;
}

/** Whether a paste is the text that was cut, rather than something else from the clipboard. */
export function isSameText(cut: string, pasted: string, matches: readonly Match[]): boolean {
  const letters = (text: string): number => text.replace(/[^\p{L}\p{N}]/gu, "").length;
  const shared = letters(matches.map(({ from, length }) => cut.slice(from, from + length)).join(""));
  return shared === 0 ? cut === pasted : shared >= 0.75 * letters(cut) && shared >= 0.5 * letters(pasted);
}
