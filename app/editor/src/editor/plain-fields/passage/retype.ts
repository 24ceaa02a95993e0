/** Makes the changes to a passage's visible words in an editor without a view, by selecting and typing as in Suggest mode. */
import { syntaxTree } from "@codemirror/language";
import { Text } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { renumberLists } from "../../typing/lists/numbers.ts";
import { markerOvertype } from "../../typing/lists/overtype.ts";
import { breakLine, continueMarkup } from "../../../markdown/formatting/commands.ts";
import { type TextRange, textBlockAt } from "../../../markdown/elements/text-ranges.ts";
import { blockEdges } from "../../typing/markers/edges/block-edges.ts";
import { hiddenMarkers } from "../../typing/markers/hidden-markers.ts";
import { Keyboard } from "../../typing/markers/keyboard.ts";
import { paragraphEditing } from "../../typing/paragraphs/editing.ts";
import { startParagraph } from "../../typing/paragraphs/enter.ts";
import { marginOf } from "../../typing/paragraphs/lines.ts";
import { gridPreview } from "../../table/preview.ts";
import { differences } from "./differences.ts";
import { type Shown, shownIn } from "./words.ts";

/** A passage's source, with the rest of its blocks. */
export interface Excerpt {
  before: string;
  source: string;
  after: string;
}

export interface Retyped {
  /** How far the edit reaches beyond the passage's start, in UTF-16 units. */
  before: number;
  /** The same for its end. */
  after: number;
  original: string;
  replacement: string;
  /** The part of the replacement that stands for the passage itself. */
  within: string;
}

/** The filters that an edit passes in the editor, in the same order. */
const FILTERS = [blockEdges, paragraphEditing, hiddenMarkers, markerOvertype, renumberLists, gridPreview];
/** The form has no Undo for a conversion, so the starts of `# of users` and `1986. A year` are not among these. */
const BLOCK_MARK = /^([-*>]|\d{1,2}[.)]|#{2,6}) (\[[ x]\] )?/;

export function shownWords(excerpt: Excerpt): string {
  return textOf(shownIn(open(excerpt).state, rangeOf(excerpt)));
}

export function retype(excerpt: Excerpt, typed: string): Retyped {
  const keyboard = open(excerpt);
  const [start, range] = [keyboard.state, rangeOf(excerpt)];
  const shown = shownIn(start, range);
  const lines = Text.of(typed.split("\n"));
  let shift = 0;
  for (const { from, to, insert } of differences(textOf(shown), typed)) {
    keyboard.select(from < to ? { from: shown[from]!.from, to: shown[to - 1]!.to } : caretAt(shown, from, range));
    if (insert === "") keyboard.replace("", "delete.selection");
    else typeLines(keyboard, lines, { from: from + shift, to: from + shift + insert.length });
    shift += insert.length - (to - from);
  }
  let { from, to } = range;
  const { changes, state } = keyboard;
  changes.iterChangedRanges((first, last) => {
    [from, to] = [Math.min(from, first), Math.max(to, last)];
  });
  const replacement = state.sliceDoc(changes.mapPos(from, -1), changes.mapPos(to, 1));
  const within = state.sliceDoc(changes.mapPos(range.from, -1), changes.mapPos(range.to, 1));
  return { before: range.from - from, after: to - range.to, original: start.sliceDoc(from, to), replacement, within };
}

function textOf(shown: readonly Shown[]): string {
  return shown.map(({ text }) => text).join("");
}

function rangeOf({ before, source }: Excerpt): TextRange {
  return { from: before.length, to: before.length + source.length };
}

/** New words go on in the format of the character before them. */
function caretAt(shown: readonly Shown[], offset: number, passage: TextRange): TextRange {
  const at = shown[offset - 1]?.to ?? shown[0]?.from ?? passage.from;
  return { from: at, to: at };
}

function open({ before, source, after }: Excerpt): Keyboard {
  return new Keyboard(before + source + after, FILTERS);
}

/** Types a part of the field's text. Its markers may close those that an earlier part has opened. */
function typeLines(keyboard: Keyboard, text: Text, part: TextRange): void {
  for (let number = text.lineAt(part.from).number; number <= text.lineAt(part.to).number; number++) {
    const line = text.line(number);
    const [from, to] = [Math.max(part.from, line.from) - line.from, Math.min(part.to, line.to) - line.from];
    if (line.from > part.from) pressEnter(keyboard);
    const mark = from === 0 ? (BLOCK_MARK.exec(line.text.slice(0, to))?.[0] ?? "") : "";
    for (const key of mark) keyboard.replace(key, "input.type");
    keyboard.type(line.text, { from: from + mark.length, to });
  }
}

function pressEnter(keyboard: Keyboard): void {
  const { state } = keyboard;
  const [tree, { from }] = [syntaxTree(state), state.selection.main];
  let code: SyntaxNode | null = tree.resolveInner(from, -1);
  while (code && !/^(FencedCode|CodeBlock)$/.test(code.name)) code = code.parent;
  // The lines of code bring their own indent, and Enter would leave a cell.
  const isPlain = code !== null || [from, from - 1].some((at) => textBlockAt(tree, at)?.name === "TableCell");
  // A fence's guard adds its margin by itself.
  const margin = code?.name === "CodeBlock" ? marginOf(state.doc.lineAt(code.from)) : "";
  if (isPlain || ![startParagraph, continueMarkup, breakLine].some((command) => keyboard.run(command)))
    keyboard.replace(`\n${margin}`, "input");
}
