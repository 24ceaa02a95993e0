/**
 * Maths syntax for the Markdown parser: `$…$` inline and `$$…$$` displayed. It follows the server's rules (`crates/render`), so "$5 and $10",
 * "$5/$10" and "$HOME/$USER" stay plain text.
 */
import { tags } from "@lezer/highlight";
import type { InlineContext, MarkdownConfig } from "@lezer/markdown";

const [DOLLAR, BACKSLASH, OPEN, CLOSE] = [36, 92, 123, 125];
/** Lezer's value for no character or no match. */
const NONE = -1;

/** Reads maths as `InlineMaths` and `DisplayMaths`, each between two `MathsMark`s. */
export const maths: MarkdownConfig = {
  defineNodes: [{ name: "InlineMaths" }, { name: "DisplayMaths" }, { name: "MathsMark", style: tags.processingInstruction }],
  parseInline: [
    {
      name: "Maths",
      parse(cx, next, pos) {
        if (next !== DOLLAR || isSpace(cx.char(pos + 1))) return NONE;
        const width = cx.char(pos + 1) === DOLLAR ? 2 : 1;
        const end = findClosing(cx, pos + width - 1, width);
        // The second dollar of two amounts opens nothing either.
        if (end === NONE) return endOfAmounts(cx, pos);
        const marks = [cx.elt("MathsMark", pos, pos + width), cx.elt("MathsMark", end, end + width)];
        return cx.addElement(cx.elt(width === 2 ? "DisplayMaths" : "InlineMaths", pos, end + width, marks));
      },
    },
  ],
};

/** Returns the TeX in the source of maths. GitHub also allows it to be written as code between single dollars. */
export function texIn(source: string): string {
  return source.startsWith("$$") ? source.slice(2, -2) : source.slice(1, -1).replace(/^`(.+)`$/s, "$1");
}

/** Returns where maths opened at `open` ends. Only the next dollar at the same brace level can close it. */
function findClosing(cx: InlineContext, open: number, width: number): number {
  const at = nextDollars(cx).get(open) ?? NONE;
  const ends = width === 2 ? cx.char(at + 1) === DOLLAR : !isSpace(cx.char(at - 1)) && !startsAmountOrVariable(cx, open, at);
  return ends && at > open + 1 ? at : NONE;
}

/** Returns the end of the second dollar if two would enclose maths but begin amounts or variables, or else -1. */
export function endOfAmounts(cx: InlineContext, open: number): number {
  const at = nextDollars(cx).get(open) ?? NONE;
  const encloses = at > open + 1 && !isSpace(cx.char(open + 1)) && !isSpace(cx.char(at - 1));
  return encloses && startsAmountOrVariable(cx, open, at) ? at + 1 : NONE;
}

/** Whether the dollar at `at` starts an amount or a variable instead of closing the maths. */
function startsAmountOrVariable(cx: InlineContext, open: number, at: number): boolean {
  const [first, last, next] = [open + 1, at - 1, at + 1].map((place) => String.fromCharCode(cx.char(place))) as [string, string, string];
  return /\d/.test(next) || (/[/:._,=@;-]/.test(last) && /[a-z]/i.test(next)) || /^[A-Z{]{2}$/.test(first + next);
}

const cache = new WeakMap<InlineContext, Map<number, number>>();

/** Maps each dollar of a block to the next one in the same braces. One pass avoids quadratic time when many are unmatched. */
function nextDollars(cx: InlineContext): Map<number, number> {
  const next = cache.get(cx) ?? new Map<number, number>();
  if (cache.has(cx)) return next;
  cache.set(cx, next);
  const last = new Map<number, number>();
  const braces = [0];
  let opened = 0;
  for (let at = cx.offset; at < cx.end; at++) {
    const letter = cx.char(at);
    if (letter === BACKSLASH) at += 1;
    else if (letter === OPEN) braces.push(++opened);
    // An unmatched closing brace separates what precedes it from what follows.
    else if (letter === CLOSE && braces.pop() !== undefined && braces.length === 0) braces.push(++opened);
    else if (letter === DOLLAR) {
      const inside = braces.at(-1)!;
      const before = last.get(inside);
      if (before !== undefined) next.set(before, at);
      last.set(inside, at);
    }
  }
  return next;
}

function isSpace(letter: number): boolean {
  return letter === NONE || letter === 32 || (letter >= 9 && letter <= 13);
}
