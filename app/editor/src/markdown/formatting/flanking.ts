/**
 * Where emphasis delimiters are valid. One with punctuation inside and a letter outside is not, so `**Note:**this` shows its asterisks (CommonMark,
 * "left-flanking and right-flanking delimiter runs").
 */
const PUNCTUATION = /[\p{P}\p{S}]$/u;
const LETTER = /^[^\s\p{P}\p{S}]/u;
/** Punctuation that may belong to other markup, which must not be split. */
const MARKUP = /^[*_~`$<>[\]()\\!&;]/;

/** Returns how many UTF-16 units a closing delimiter must move to be valid: back over the punctuation, or else forward over a letter. */
export function closingShift(inside: string, outside: string): number {
  const [sign, letter] = [PUNCTUATION.exec(inside.slice(-2))?.[0], LETTER.exec(outside)?.[0]];
  if (!sign || !letter) return 0;
  const rest = inside.slice(0, -sign.length);
  const mayGo = (!MARKUP.test(sign) || /^[!;]/.test(sign)) && /[^\s\\]$/.test(rest.slice(-1)) && !/&#?\w+;$/.test(inside.slice(-40));
  return mayGo ? -sign.length : letter.length;
}

/** Like `closingShift`, for an opening delimiter. */
export function openingShift(outside: string, inside: string): number {
  const [letter, sign] = [/[^\s\p{P}\p{S}]$/u.exec(outside.slice(-2))?.[0], /^[\p{P}\p{S}]/u.exec(inside)?.[0]];
  if (!sign || !letter) return 0;
  return !MARKUP.test(sign) && /^\S/.test(inside.slice(sign.length)) ? sign.length : -letter.length;
}
