/** What a letter's script means for the edges of a word and for the direction of a text, as in `crates/model/src/writing/script.rs`. */

/** Matches a Latin letter or a digit. Only these make `D-12` or `@` part of a longer word. */
export const LATIN: string = String.raw`[0-9A-Za-zÀ-ÖØ-öø-\u02af\u1e00-\u1eff]`;
/** Matches a letter of any other script. */
export const OTHER_LETTER: string = String.raw`(?!${LATIN})\p{L}`;

const RIGHT_TO_LEFT = String.raw`[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]`;
const HAS_RTL = new RegExp(RIGHT_TO_LEFT, "u");
/** Matches a run of letters with one direction, and captures it if that is right to left. */
const LETTERS = new RegExp(String.raw`([\p{Alpha}&&${RIGHT_TO_LEFT}]+)|[\p{Alpha}--${RIGHT_TO_LEFT}]+`, "gv");

export type Direction = "ltr" | "rtl";

/** Whether a text has any character of a right-to-left script. */
export function hasRtl(text: string): boolean {
  return HAS_RTL.test(text);
}

/** Returns the direction of most of a text's letters, or null without letters. The first letter decides a tie. */
export function directionOf(text: string): Direction | null {
  if (!hasRtl(text)) return /\p{Alpha}/u.test(text) ? "ltr" : null;
  let first = 0;
  let lead = 0;
  for (const [letters, rtl] of text.matchAll(LETTERS)) {
    const sign = rtl ? 1 : -1;
    first ||= sign;
    lead += sign * letters.length;
  }
  if (first === 0) return null;
  return (lead || first) > 0 ? "rtl" : "ltr";
}
