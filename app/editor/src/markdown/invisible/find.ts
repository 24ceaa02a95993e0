/** Finds the invisible characters that no script or emoji needs, by the rules of `crates/model/src/writing/invisible.rs`. */
import { allowsDirection, checkPairs, RTL } from "./direction.ts";

const INVISIBLE = /(?![\t\n\f\r])[\p{Default_Ignorable_Code_Point}\p{Cc}\u2028\u2029\u2800\ufff9-\ufffc\u{1d159}]/u;
/** The flags of England, Scotland and Wales, or else a run of invisible characters. */
const RUN = new RegExp(
  `\u{1f3f4}\u{e0067}\u{e0062}(?:\u{e0065}\u{e006e}\u{e0067}|\u{e0073}\u{e0063}\u{e0074}|\u{e0077}\u{e006c}\u{e0073})\u{e007f}|((?:${INVISIBLE.source})+)`,
  "gu",
);
/** No script needs more in a row, and a longer run can carry data. */
const MAX_ORDINARY_RUN = 3;

const SYMBOL = String.raw`[\xa9\xae\u203c\u2049\u2100-\u27ff\u2900-\u2bff\u3030\u303d\u3297\u3299\u{1f000}-\u{1faff}]`;
const SHAPED = String.raw`[\u0590-\u061b\u061d-\u0dff\u0f00-\u109f\u1780-\u17b3\u17b6-\u17ff\u1820-\u18aa\ufb1d-\ufdff\ufe70-\ufefc]`;
const UNSPACED = String.raw`[\u0e00-\u109f\u1780-\u17b3\u17b6-\u17ff]`;
const HAN = String.raw`[\u3400-\u9fff\uf900-\ufaff\u{20000}-\u{3ffff}]`;

const beside = (neighbour: string, character: string): string => `(?<=${neighbour})${character}|${character}(?=${neighbour})`;

/** Matches a joiner, selector or filler where its neighbours need it. */
const SPELLING = new RegExp(
  [
    String.raw`(?<=${SYMBOL}\ufe0f?)\u200d(?=${SYMBOL})`,
    beside(SHAPED, String.raw`[\u200c\u200d\u034f]`),
    beside(UNSPACED, String.raw`[\u200b\u2060]`),
    String.raw`(?<=${SYMBOL})[\ufe0e\ufe0f]|(?<=[#*\d])[\ufe0e\ufe0f](?=\u20e3)`,
    String.raw`(?<=${HAN}|[\u1000-\u109f\u2200-\u22ff\u2a00-\u2aff\u3001\u3002])[\ufe00-\ufe02]|(?<=${HAN})[\u{e0100}-\u{e011f}]`,
    beside(String.raw`[\u1820-\u18aa]`, String.raw`[\u180b-\u180f]`),
    String.raw`\u115f(?=[\u1161-\u11a7])|(?<=[\u1100-\u115e])\u1160`,
    beside(String.raw`[\u2801-\u28ff]`, String.raw`\u2800`),
  ].join("|"),
  "uy",
);

/** Returns the range of each run of hidden characters. */
export function findHidden(text: string): { from: number; to: number }[] {
  const runs: { from: number; to: number }[] = [];
  let start = 0;
  for (const line of INVISIBLE.test(text) ? text.split("\n") : []) {
    for (const at of hiddenIn(line)) {
      const [from, last] = [start + at, runs.at(-1)];
      const to = from + (line.codePointAt(at)! > 0xffff ? 2 : 1);
      if (last?.to === from) last.to = to;
      else runs.push({ from, to });
    }
    start += line.length + 1;
  }
  return runs;
}

/** Returns such as `U+202E` or `U+E0041 and 9 more`. */
export function codePoints(run: string): string {
  const names = [...run].map((character) => `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}`);
  return names.length > MAX_ORDINARY_RUN ? `${names[0]} and ${names.length - 1} more` : names.join(" ");
}

/** Replaces each run of hidden characters by its code points, as in `[U+202E]`. */
export function spellOut(text: string): string {
  let [spelled, at] = ["", 0];
  for (const { from, to } of findHidden(text)) {
    spelled += `${text.slice(at, from)}[${codePoints(text.slice(from, to))}]`;
    at = to;
  }
  return spelled + text.slice(at);
}

function hiddenIn(line: string): number[] {
  const hidden = new Set<number>();
  const hasRtl = RTL.test(line);
  for (const { 1: run = "", index: from } of line.matchAll(RUN)) {
    const characters = [...run];
    let at = from;
    for (const character of characters) {
      SPELLING.lastIndex = at;
      const isNeeded = (): boolean => SPELLING.test(line) || (hasRtl && allowsDirection(line, character, from, from + run.length));
      if (characters.length > MAX_ORDINARY_RUN || !isNeeded()) hidden.add(at);
      at += character.length;
    }
  }
  if (hasRtl) checkPairs(line, hidden);
  return [...hidden].sort((a, b) => a - b);
}
