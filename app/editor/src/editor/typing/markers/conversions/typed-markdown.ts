/** Finds the Markdown that a key has completed, as positions in the source. */
import type { EditorState, Transaction } from "@codemirror/state";

import { type TextRange, textBlockAt } from "../../../../markdown/elements/text-ranges.ts";
import { type Conversion, conversionsAt } from "./conversions.ts";
import { treeUpTo } from "../escapes/escapes.ts";
import { survivingEscapes } from "../escapes/loose-escapes.ts";
import { escapesIn, hiddenSpans, lineMarks, markersOf, type Span, skip } from "../../../preview/visible/spans.ts";
import { near } from "../escapes/syntax.ts";

/** Positions are in the text after the key. */
export interface TypedMarkdown extends Pick<Conversion, "refutedBy"> {
  /** The opening and closing signs. */
  signs: number[];
  /** The backslashes that go. */
  escapes: number[];
}

/** A character on the screen, and where it is after the key. */
interface Shown {
  text: string;
  at: number;
  /** The innermost span that the character is in. */
  span: Span | undefined;
}

/** Returns the candidates, the innermost first. `typed` is in the new text. */
export function typedMarkdown(tr: Transaction, typed: TextRange): TypedMarkdown[] {
  const { startState, newDoc } = tr;
  const text = newDoc.sliceString(typed.from, typed.to);
  // A letter completes only a pair of markers that were typed first.
  if (/^\p{L}+$/u.test(text) && !/[*_~`$]/.test(newDoc.sliceString(typed.to, typed.to + 2))) return [];
  const selected = startState.selection.main;
  const { words, spans } = blockAround(startState, selected.from);
  const escapes = escapesIn(startState, words.from, words.to);
  const markers = [...spans.flatMap(markersOf), ...escapes];
  const spanAt = (at: number): Span | undefined => spans.findLast(({ start, end }) => start <= at && at < end);
  const shown: Shown[] = [];
  const source = startState.sliceDoc(words.from, words.to);
  for (let at = skip(markers, words.from, true); at < words.to; at = skip(markers, at + 1, true)) {
    const [span, now] = [spanAt(at), tr.changes.mapPos(at, 1)];
    // The signs in code are no markers.
    if (tr.changes.mapPos(at + 1, -1) > now)
      shown.push({ text: span?.kind === "InlineCode" ? "x" : source[at - words.from]!, at: now, span });
  }
  const index = shown.filter(({ at }) => at < typed.from).length;
  const span = spans.findLast(({ start, end }) => tr.changes.mapPos(start, -1) <= typed.from && typed.to <= tr.changes.mapPos(end, 1));
  if (span?.kind === "InlineCode") return [];
  shown.splice(index, 0, ...text.split("").map((text, offset) => ({ text, at: typed.from + offset, span })));

  const all = shown.map(({ text }) => text).join("");
  const lineStart = all.lastIndexOf("\n", index - 1) + 1;
  const margin = lineStart === 0 ? 0 : /^[ >]*/.exec(all.slice(lineStart, index))![0].length;
  const line = { from: lineStart + margin, to: `${all}\n`.indexOf("\n", index) };
  const positions = (from: number, to: number): number[] => shown.slice(from, to).map(({ at }) => at);
  return conversionsAt(all, line, { from: index, to: index + text.length })
    .filter(({ from, to }) => shown[from]!.span === shown[to - 1]!.span)
    .filter(({ from, start, isRepeated }) => !isRepeated || newDoc.toString().split(all.slice(from, start)).length > 2)
    .map(({ from, start, end, to, isVerbatim, refutedBy }) => {
      const signs = [...positions(from, start), ...positions(end, to)];
      const bare = isVerbatim ? positions(from, to) : signs;
      return { signs, escapes: survivingEscapes(tr, escapes).filter((at) => bare.includes(at + 1)), ...(refutedBy && { refutedBy }) };
    });
}

/** Returns the words of the paragraph, heading or cell at a position, and their spans. An empty line has no words. */
function blockAround(state: EditorState, at: number): { words: TextRange; spans: Span[] } {
  const line = state.doc.lineAt(at);
  const tree = treeUpTo(state, line.to);
  // A block leaves out the spaces at its edges.
  const lastSign = line.from + line.text.slice(0, at - line.from).trimEnd().length - 1;
  const block = textBlockAt(tree, at) ?? (lastSign >= line.from ? textBlockAt(tree, lastSign) : null);
  if (!block) return { words: { from: at, to: at }, spans: [] };
  const box = block.getChild("TaskMarker");
  const from = box ? box.to + 1 : skip(lineMarks(state, block.from), block.from, true);
  const words = near({ from, to: Math.max(block.to, at) }, { from: at, to: at });
  return { words, spans: hiddenSpans(state, words.from, words.to) };
}
