/** Fits pasted Markdown to its destination: blocks get their own lines inside the surrounding quote or list item, and items join a list as items. */
import type { EditorState } from "@codemirror/state";

import { inlineMarkers, lineMarks, skip } from "../preview/visible/spans.ts";
import { isBlank, neighbour } from "../typing/paragraphs/lines.ts";
import { flattenBlocks } from "./cells.ts";

const ITEM = /^(?:[-+*]|\d+[.)])\s+/;
const BLOCK = /^(?:`{3,}|\$\$\n|[|>]|---$|#{1,6}\s|[-+*]\s|\d+[.)]\s)/;

/** Matches a line that has only a list marker so far, and captures the marker. */
const EMPTY_ITEM = /^[\s>]*((?:[-+*]|\d+[.)])\s+(?:\[[ x]\]\s+)?)$/i;
/** Matches a paragraph that items follow directly. */
const BEFORE_ITEMS = /\n(?:[-+*]|1[.)]) /;

/** Removes the line ends before a first block, and a nested list's indentation. */
function trimStart(markdown: string): string {
  const [all, indentation] = /^\n*( *)/.exec(markdown)!;
  const rest = markdown.slice(all.length);
  return (indentation ? ITEM : BLOCK).test(rest) ? rest.replaceAll(`\n${indentation}`, "\n") : markdown;
}

/** Returns where the paste starts. A pasted list replaces the marker before the caret. */
export function pasteStart(state: EditorState, markdown: string): number {
  const { from, to } = state.selection.main;
  const isAlone = markdown.includes("\n") || state.sliceDoc(to, state.doc.lineAt(to).to).trim() === "";
  const marker = isAlone && ITEM.test(trimStart(markdown)) ? EMPTY_ITEM.exec(state.sliceDoc(state.doc.lineAt(from).from, from))?.[1] : "";
  return from - (marker?.length ?? 0);
}

/** Returns the place and the text for blocks that are pasted before a heading's first word. Inside the heading, they would leave it empty. */
export function aboveHeading(state: EditorState, pasted: string): { from: number; insert: string } | null {
  const { from, empty } = state.selection.main;
  const [line, markdown] = [state.doc.lineAt(from), trimStart(pasted)];
  const mark = lineMarks(state, from).find(({ kind }) => kind === "Heading");
  const isAtStart = empty && mark?.from === line.from && from < line.to && skip(inlineMarkers(state, from), from, false) === mark.to;
  return isAtStart && markdown.includes("\n") && BLOCK.test(markdown) ? { from: line.from, insert: `${markdown.trimEnd()}\n\n` } : null;
}

/** Returns the text to insert from `pasteStart` to the end of the selection. If it `endsMidLine`, the words after the selection continue its last line. */
export function fitToContext(state: EditorState, pasted: string, endsMidLine = false): string {
  const [from, to] = [pasteStart(state, pasted), state.selection.main.to];
  const [first, last] = [state.doc.lineAt(from), state.doc.lineAt(to)];
  const [before, after] = [first.text.slice(0, from - first.from), last.text.slice(to - last.from)];
  const quote = /^[\s>]*/.exec(before)![0];
  const item = ITEM.exec(before.slice(quote.length))?.[0] ?? "";
  const [isAtBlockStart, isAtEnd] = [before === quote + item, after.trim() === ""];
  let markdown = trimStart(pasted);
  // Browsers copy part of a heading as a heading.
  if (!pasted.includes("\n") && !(isAtBlockStart && isAtEnd)) return flattenBlocks(markdown);
  const joinsList = ITEM.test(first.text.slice(quote.length)) && ITEM.test(markdown);
  const lastBlock = markdown.trimEnd().split("\n\n").at(-1)!.trimStart();
  const endsInFence = /\n(?:`{3,}|\$\$)$/.test(markdown.trimEnd());
  const endsInGap = markdown.endsWith("\n\n") && markdown.trim() !== "";
  const endsInBlock = endsInFence || endsInGap || BLOCK.test(lastBlock) || BEFORE_ITEMS.test(lastBlock);
  const needsGap = endsInGap && !joinsList && isAtEnd && !isBlank(neighbour(state, last, 1)?.text ?? "");
  if (joinsList || (endsInBlock && to < state.doc.length)) markdown = markdown.replace(/\n+$/, needsGap ? "\n" : "");

  const margin = joinsList ? quote : quote + " ".repeat(item.length);
  const separator = `\n${margin.trimEnd()}\n${margin}`;
  const text = markdown.split("\n").map((line, at, { length }) => (at === 0 ? line : line === "" && at < length - 1 ? margin.trimEnd() : margin + line)).join("\n");
  const front = isAtBlockStart || !BLOCK.test(markdown) ? "" : joinsList ? `\n${margin}` : separator;
  // Without a new line, further typing would go on the closing fence's line.
  if (isAtEnd) return front + text + (endsInFence && !markdown.endsWith("\n") ? `\n${margin}` : "");
  if (!endsInBlock || (endsMidLine && !endsInFence)) return front + text;
  // The rest of an item stays an item.
  const marker = to <= last.from + /^[\s>]*/.exec(last.text)![0].length ? "" : /^\S+\s+(\[[ x]\] )?/i.exec(first.text.slice(quote.length))?.[0];
  return front + text + (joinsList ? `\n${margin}${marker}` : separator);
}
