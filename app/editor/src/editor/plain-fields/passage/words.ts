/** What a reader sees of a passage, character by character. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";

import { type TextRange, textBlockAt } from "../../../markdown/elements/text-ranges.ts";
import { offsetOf, sourceOf, visibleTexts } from "../../preview/visible/visible-text.ts";

/** One UTF-16 unit on the screen, with its source. */
export interface Shown extends TextRange {
  text: string;
}

/** A plain field cannot draw these, so it shows their source. */
const DRAWN = /^(Image|FootnoteReference|MathsMark)$/;

/** A line break stands between two blocks, and a tab between two cells. */
export function shownIn(state: EditorState, range: TextRange): Shown[] {
  const words = [...wordsIn(state, range)];
  // A footnote without a definition is among the words already.
  const taken = new Set(words.map(({ from }) => from));
  const shown = [...words, ...drawnIn(state, range).filter(({ from }) => !taken.has(from))].sort((a, b) => a.from - b.from);
  return shown.flatMap((next, index) => {
    const gap = { from: shown[index - 1]?.to ?? next.from, to: next.from };
    const text = gap.from < gap.to ? separator(state, gap) : "";
    return text === "" ? [next] : [{ ...gap, text }, next];
  });
}

function* wordsIn(state: EditorState, range: TextRange): Generator<Shown> {
  for (const visible of visibleTexts(state, range)) {
    for (let at = offsetOf(visible, range.from), end = offsetOf(visible, range.to); at < end; at++)
      yield { ...sourceOf(visible, at, at + 1), text: visible.text[at]! };
  }
}

function drawnIn(state: EditorState, range: TextRange): Shown[] {
  const shown: Shown[] = [];
  syntaxTree(state).iterate({
    ...range,
    enter: ({ name, from, to }) => {
      if (!DRAWN.test(name)) return true;
      for (let at = Math.max(from, range.from); at < Math.min(to, range.to); at++)
        shown.push({ from: at, to: at + 1, text: state.sliceDoc(at, at + 1) });
      return false;
    },
  });
  return shown;
}

function separator(state: EditorState, { from, to }: TextRange): string {
  if (state.doc.lineAt(from).to < to) return "\n";
  const block = textBlockAt(syntaxTree(state), to);
  return block?.name === "TableCell" && block.from > from ? "\t" : "";
}
