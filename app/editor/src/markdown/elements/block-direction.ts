/** Decides whether a block runs from the left or from the right. `crates/render/src/html/write/direction.rs` has the same rules and explains them. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";

import { type Direction, directionOf, hasRtl } from "../../base/text/script.ts";
import { declaredDirection, mayRunRtl } from "./declared-direction.ts";

/** Only so many UTF-16 units of a block are read, because each key reads them again. */
const MAX_LENGTH = 10_000;
/** What is no prose, or shows no letters. */
const SKIPPED =
  /^(InlineCode|FencedCode|CodeBlock|InlineMaths|DisplayMaths|URL|LinkTitle|LinkLabel|Image|HTMLTag|Comment(Block)?|Entity|TaskMarker|Footnote(Reference|Label))$/;
/** Captures a direction mark before the first word, and after the markers of lists, quotes, headings, rows and emphasis. */
const LEADING_MARK = /^(?:[\s>#|*_~+-]|\d+[.)]|\[[ x]\])*([\u200e\u200f\u061c]|&(?:rlm|lrm|#820[67]|#x200[ef]);)/i;
const LEFT_MARK = /\u200e|lrm|8206|200e/i;

/** By a block's source, because a key changes only one of the blocks on the screen. */
const counted = new Map<string, Direction | null>();
/** More blocks and cells than a screen shows. */
const MAX_COUNTED = 1_000;

/** The direction of a block, as the blocks inside it see it. */
export interface BlockDirection {
  direction: Direction;
  /** Whether they take it, whatever their letters are. */
  isInherited: boolean;
}

interface Span {
  from: number;
  to: number;
}

/** Returns what surrounds a block that is in no other Markdown block. */
export function outermost(state: EditorState, offset: number): BlockDirection {
  const declared = declaredDirection(state, offset);
  return { direction: declared ?? "ltr", isInherited: declared !== null };
}

/** Returns the direction of the text in a range that stands directly in `around`. */
export function blockDirection(state: EditorState, block: Span, around: BlockDirection): Direction {
  if (!mayRunRtl(state.doc)) return "ltr";
  const marked = leadingMark(state, block);
  if (marked) return marked.direction;
  if (around.isInherited) return around.direction;
  const source = sourceOf(state, block);
  if (around.direction === "ltr" && !hasRtl(source)) return "ltr";
  if (counted.size > MAX_COUNTED) counted.clear();
  if (!counted.has(source)) counted.set(source, directionOf(proseOf(state, block.from, source)));
  return counted.get(source) ?? around.direction;
}

/** Returns the direction mark that begins a block, unless it is a hidden character because no right-to-left letter follows. */
export function leadingMark(state: EditorState, block: Span): (Span & { direction: Direction }) | null {
  const [start, mark] = LEADING_MARK.exec(state.sliceDoc(block.from, Math.min(block.to, block.from + 40))) ?? [];
  if (!start || !mark || !hasRtl(proseOf(state, block.from, sourceOf(state, block)).slice(start.length))) return null;
  const to = block.from + start.length;
  return { from: to - mark.length, to, direction: LEFT_MARK.test(mark) ? "ltr" : "rtl" };
}

function sourceOf(state: EditorState, { from, to }: Span): string {
  return state.sliceDoc(from, Math.min(to, from + MAX_LENGTH));
}

/** Replaces what is no prose by spaces. */
function proseOf(state: EditorState, start: number, source: string): string {
  let prose = "";
  syntaxTree(state).iterate({
    from: start,
    to: start + source.length,
    enter: ({ name, from, to }): boolean => {
      if (!SKIPPED.test(name)) return true;
      prose += source.slice(prose.length, Math.max(0, from - start));
      prose = prose.padEnd(Math.min(to - start, source.length));
      return false;
    },
  });
  return (prose + source.slice(prose.length)).replace(/\[![a-z]+\]/i, (alert) => " ".repeat(alert.length));
}
