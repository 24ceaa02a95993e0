/** Writes text into a fenced block, or beside it, so that the block stays one block. */
import type { EditorState } from "@codemirror/state";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { isBlank, neighbour } from "../../paragraphs/lines.ts";
import type { Edit } from "../replacing/replace.ts";
import { contentStart, type Fence, FILLER, inContent, marginEnd, needsFiller } from "./fence.ts";

export interface Written {
  /** The change that holds the text. */
  main: Edit;
  /** The end of the text in what `main` inserts. */
  caret: number;
  /** What the block needs in addition. */
  others: Edit[];
}

const insertion = (at: number, insert: string): Edit => ({ from: at, to: at, insert });

/** Writes an edit that needs nothing more. */
export function asItIs(main: Edit): Written {
  return { main, caret: main.insert.length, others: [] };
}

/** Replaces content. Each line gets the margin, and a line that would end the block gets a filler or a longer fence. */
export function writeContent(state: EditorState, fence: Fence, edit: Edit): Written {
  const { body, margin } = fence;
  if (!body) return firstContent(state, fence, edit.insert);
  const [from, to] = [inContent(state, fence, body, edit.from), inContent(state, fence, body, edit.to)];
  const [first, last] = [state.doc.lineAt(from), state.doc.lineAt(to)];
  const parts = (fence.isFormula ? escapeDollars(state.sliceDoc(body.from, from), edit.insert) : edit.insert).split("\n");
  const start = contentStart(fence, first);
  const [before, after] = [state.sliceDoc(start, from), state.sliceDoc(to, Math.min(last.to, body.to))];
  const lines = parts.map((part, index) => (index === 0 ? before : "") + part + (index === parts.length - 1 ? after : ""));
  const isInHead = first.from === fence.from;
  const filler = (index: number): string =>
    fence.isFormula && (index === 0 && isInHead ? isEmptied(lines, last.to >= body.to) : needsFiller(lines[index]!)) ? FILLER : "";
  const marginAt = (index: number): string =>
    lines[index] === "" && !fence.isFormula && index < lines.length - 1 ? margin.trimEnd() : margin;
  const insert = parts.map((part, index) => (index === 0 ? part : `\n${marginAt(index)}${filler(index)}${part}`)).join("");

  const lead = isInHead ? fence.open.to : marginEnd(fence, first);
  const isShort = !isInHead && lead === first.to && first.length < margin.length && lines[0] !== "";
  const prefix = isShort ? { from: first.from, to: start, insert: margin + filler(0) } : { from: lead, to: start, insert: filler(0) };
  const others = lengthen(state, fence, lines);
  if (prefix.insert === state.sliceDoc(prefix.from, prefix.to)) return { ...asItIs({ from, to, insert }), others };
  if (from > start) return { ...asItIs({ from, to, insert }), others: [prefix, ...others] };
  return { ...asItIs({ from: prefix.from, to, insert: prefix.insert + insert }), others };
}

/** Whether a formula that begins on its mark's line has nothing left. */
function isEmptied(lines: readonly string[], reachesEnd: boolean): boolean {
  return reachesEnd && lines.length === 1 && lines[0] === "";
}

function firstContent(state: EditorState, fence: Fence, text: string): Written {
  const lines = (fence.isFormula ? escapeDollars("", text) : text).split("\n");
  const insert = lines.map((line) => `\n${fence.margin}${fence.isFormula && needsFiller(line) ? FILLER : ""}${line}`).join("");
  return { ...asItIs(insertion(state.doc.lineAt(fence.from).to, insert)), others: lengthen(state, fence, lines) };
}

/** Makes both marks longer than any of these lines that would close the block. */
function lengthen(state: EditorState, { open, close, isFormula }: Fence, lines: readonly string[]): Edit[] {
  if (isFormula) return [];
  const sign = state.sliceDoc(open.from, open.from + 1);
  const runs = lines.map((line) => /^[ \t]{0,3}(`+|~+)\s*$/.exec(line)?.[1] ?? "");
  const longest = runs.reduce((most, run) => (run[0] === sign ? Math.max(most, run.length) : most), 0);
  if (longest < open.to - open.from) return [];
  // Inside the mark, so that it meets no other change.
  return [open, close].map(({ from, to }) => insertion(from + 1, sign.repeat(Math.max(0, longest + 1 - (to - from)))));
}

/** A dollar outside braces would end the formula. */
function escapeDollars(before: string, text: string): string {
  if (!text.includes("$")) return text;
  let depth = 0;
  const escaped = (before + text).replace(/\\.|[{}$]/gs, (sign, index: number) => {
    depth += Number(sign === "{") - Number(sign === "}");
    return sign === "$" && depth <= 0 && index >= before.length ? "\\$" : sign;
  });
  return escaped.slice(before.length);
}

/** Returns the part of the opening line that names the language. */
export function languageOf(state: EditorState, fence: Fence): TextRange {
  return { from: fence.open.to, to: state.doc.lineAt(fence.from).to };
}

/** Replaces a part of the language. Later lines of the text are content. */
export function writeLanguage(state: EditorState, fence: Fence, { from, to, insert }: Edit): Written {
  const language = languageOf(state, fence);
  const [name = "", ...content] = insert.split("\n");
  const sign = state.sliceDoc(fence.open.from, fence.open.from + 1);
  const main = { from: Math.max(from, language.from), to: Math.max(to, language.from), insert: name.replaceAll(sign, "") };
  if (content.length === 0) return asItIs(main);
  const written = firstContent(state, fence, content.join("\n"));
  return { ...written, others: [{ ...main, to: Math.min(main.to, language.to) }, ...written.others] };
}

/** Text that is written before the opening mark becomes a paragraph above the block. */
export function writeAbove(state: EditorState, fence: Fence, text: string): Written {
  const blank = fence.margin.trimEnd();
  if (text.trim() === "") {
    const isBreak = text.includes("\n");
    return {
      main: insertion(fence.from, isBreak ? `${blank}\n` : ""),
      caret: (isBreak ? blank.length + 1 : 0) + fence.open.from - fence.from,
      others: [],
    };
  }
  const line = state.doc.lineAt(fence.from);
  const isAttached = isBlank(state.sliceDoc(line.from, fence.open.from)) && !isBlank(neighbour(state, line, -1)?.text ?? "");
  const words = (isAttached ? `\n${fence.margin}` : "") + inMargin(fence, text.replace(/\n+$/, ""));
  return { main: insertion(fence.open.from, `${words}\n${blank}\n${fence.margin}`), caret: words.length, others: [] };
}

/** Text that is written on the closing mark's line becomes a paragraph below the block. */
export function writeBelow(state: EditorState, fence: Fence, text: string): Written {
  const blank = fence.margin.trimEnd();
  const next = neighbour(state, state.doc.lineAt(fence.to), 1)?.text ?? "";
  if (text.trim() === "") {
    // A line without the quotation's mark would cut the quotation in two.
    const isQuoted = blank !== "" && next.startsWith(blank);
    return asItIs(insertion(fence.to, isQuoted && text.includes("\n") ? `\n${fence.margin}` : text));
  }
  const words = `\n${blank}\n${fence.margin}${inMargin(fence, text.replace(/^\n+/, ""))}`;
  return { main: insertion(fence.to, isBlank(next) ? words : `${words}\n${blank}`), caret: words.length, others: [] };
}

function inMargin({ margin }: Fence, text: string): string {
  return text.replace(/\n(?=(\n)?)/g, (_, isBlankLine: string | undefined) => `\n${isBlankLine ? margin.trimEnd() : margin}`);
}
