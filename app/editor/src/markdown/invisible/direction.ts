/** The direction controls that a line with right-to-left letters needs, as in `crates/model/src/writing/invisible/direction.rs`. */

/** A right-to-left letter. */
export const RTL =
  /[\u05d0-\u05f2\u0620-\u064a\u066e-\u06d3\u0710-\u08c9\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
const LETTERS = new RegExp(`[a-zA-Z]|${RTL.source}`, "gu");
const WORD_END = /[a-zA-Z\d\u0660-\u0669\u06f0-\u06f9][.,\p{Default_Ignorable_Code_Point}]{0,3}$/u;
const WORD_START = /^[.,\p{Default_Ignorable_Code_Point}]{0,3}[a-zA-Z\d\u0660-\u0669\u06f0-\u06f9]/u;
/** A mark looks this far for a letter, which keeps a line of marks linear. */
const MAX_DISTANCE = 200;

/** Whether a control may stand in the run of invisible characters between `from` and `to`. */
export function allowsDirection(line: string, control: string, from: number, to: number): boolean {
  const [before, after] = [line.slice(Math.max(0, from - MAX_DISTANCE), from), line.slice(to, to + MAX_DISTANCE)];
  if (WORD_END.test(before) && WORD_START.test(after)) return false;
  if (!/[\u200f\u061c]/.test(control)) return /[\u200e\u202a-\u202c\u2066-\u2069]/.test(control);
  const letters = before.match(LETTERS);
  return letters === null || [letters[0], letters.at(-1), after.match(LETTERS)?.[0]].some((letter) => RTL.test(letter ?? ""));
}

/** Hides each control that has no partner or a hidden one, each empty pair, and each right-to-left pair without such a letter. */
export function checkPairs(line: string, hidden: Set<number>): void {
  const open: number[] = [];
  for (const { 0: control, index: at } of line.matchAll(/[\u202a-\u202e\u2066-\u2069]/g)) {
    const start = open.at(-1);
    if (control !== "\u202c" && control !== "\u2069") {
      open.push(at);
    } else if (start === undefined || line[start]! >= "\u2066" !== (control === "\u2069")) {
      hidden.add(at);
    } else {
      open.pop();
      const isNeeded = /[\u202b\u2067]/.test(line[start]!) ? RTL.test(line.slice(start, at)) : start + 1 < at;
      if (!isNeeded || hidden.has(start) || hidden.has(at)) hidden.add(start).add(at);
    }
  }
  for (const start of open) hidden.add(start);
}
