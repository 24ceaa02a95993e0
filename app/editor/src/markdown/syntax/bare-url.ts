/** Where a bare URL ends. `crates/render/src/links/autolink.rs` has the same rules and explains them. */

const INSIDE_NAMES = "\u2010\u2011\u2013\u00b7\u30fb\u2019\u05be\u05f3\u05f4\u0f0b\u200c\u200d";
const TRAILING = `?!.,:;*_~']|${INSIDE_NAMES}`;

/** Matches, without taking it, at the first character beyond ASCII that is no part of a URL. For a pattern with the flag `u`. */
export const URL_END: string = [
  String.raw`(?![\0-\x7f${INSIDE_NAMES}])(?=[\p{P}\p{Cf}]|(?=\p{S})[\uff00-\uffef])`,
  String.raw`(?=\p{L})(?!\p{sc=Latin})(?<=:\/\/[0-9A-Za-z.\-]+[.:][0-9A-Za-z]+|[!-~][,;!)\]'’])`,
].join("|");

const END = new RegExp(String.raw`[\s<>"\x60]|${URL_END}|$`, "u");

/** Returns the length of the URL with which a text begins. */
export function urlLength(text: string): number {
  let end = text.search(END);
  const count = (bracket: string): number => text.slice(0, end).split(bracket).length;
  let surplus = count(")") - count("(");
  while (end > 0 && (TRAILING.includes(text[end - 1]!) || (text[end - 1] === ")" && surplus-- > 0))) end--;
  return end;
}
