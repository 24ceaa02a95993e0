/** The single differing range between two texts. */

export interface Difference {
  /** Start in the first text. */
  from: number;
  /** End in the first text, exclusive. */
  to: number;
  /** The second text's replacement. */
  insert: string;
}

/** Trims the common suffix, then the common prefix. Never splits a surrogate pair. */
export function difference(before: string, after: string): Difference {
  const shorter = Math.min(before.length, after.length);
  let end = 0;
  while (end < shorter && before.charCodeAt(before.length - 1 - end) === after.charCodeAt(after.length - 1 - end)) end += 1;
  if (isLowSurrogate(before, before.length - end)) end -= 1;
  let from = 0;
  while (from < shorter - end && before.charCodeAt(from) === after.charCodeAt(from)) from += 1;
  if (from > 0 && isHighSurrogate(before, from - 1)) from -= 1;
  return { from, to: before.length - end, insert: after.slice(from, after.length - end) };
}

/** Like `difference`, but widened to whole words for display, as on the server's suggestion cards. */
export function wordDifference(before: string, after: string): Difference {
  const [old, now] = [[...before], [...after]];
  const shorter = Math.min(old.length, now.length);
  let head = 0;
  while (head < shorter && old[head] === now[head]) head += 1;
  while (head > 0 && isWordCharacter(old[head - 1]) && (isWordCharacter(old[head]) || isWordCharacter(now[head]))) head -= 1;
  const left = shorter - head;
  let tail = 0;
  while (tail < left && old.at(-1 - tail) === now.at(-1 - tail)) tail += 1;
  const lastOf = (some: string[]) => (some.length - tail > head ? some.at(-1 - tail) : undefined);
  while (tail > 0 && isWordCharacter(old.at(-tail)) && (isWordCharacter(lastOf(old)) || isWordCharacter(lastOf(now)))) tail -= 1;
  const from = old.slice(0, head).join("").length;
  return { from, to: before.length - old.slice(old.length - tail).join("").length, insert: now.slice(head, now.length - tail).join("") };
}

function isWordCharacter(character: string | undefined): boolean {
  return character !== undefined && /[\p{L}\p{N}]/u.test(character);
}

function isLowSurrogate(text: string, at: number): boolean {
  const unit = text.charCodeAt(at);
  return unit >= 0xdc00 && unit <= 0xdfff;
}

function isHighSurrogate(text: string, at: number): boolean {
  const unit = text.charCodeAt(at);
  return unit >= 0xd800 && unit <= 0xdbff;
}
