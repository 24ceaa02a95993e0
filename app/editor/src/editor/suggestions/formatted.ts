/** Draws suggestions without their Markdown: a change to a marker is shown as a change to the words between that pair of markers. */
import { ChangeSet, type Extension, type Text } from "@codemirror/state";

import type { Difference } from "../../sync/positions/difference.ts";
import { spellOut } from "../../markdown/invisible/find.ts";
import { promptText } from "../../markdown/elements/comments.ts";
import { markdown } from "../../markdown/syntax/language.ts";
import { isStyled } from "../../markdown/highlight/long-lines.ts";
import type { TextRange } from "../../markdown/elements/text-ranges.ts";
import { type Kind, markersOf, type Span, spansIn, unescaped } from "../preview/visible/spans.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";
import { isLive } from "../basics/is-live.ts";
import { firstTableIn } from "../../markdown/table/whole-table.ts";
import { createEl } from "../../base/dom/dom.ts";
import { drawPicture, picturesInText } from "./pictures.ts";
import { clipToLine, type SuggestionFormat, suggestionFormat } from "./widget.ts";

const CLASSES: Readonly<Record<Kind, string>> = {
  StrongEmphasis: "cm-strong",
  Emphasis: "cm-em",
  Strikethrough: "cm-strike",
  InlineCode: "cm-inline-code",
  Link: "cm-link",
};

/** More than `clipToLine` shows, so that the addresses of links fit. In UTF-16 units. */
const MAX_PARSED = 3_000;
/** The card in the margin shows a longer table in full. */
const MAX_ROWS = 20;
const COMMENT = /<!--\s*(?:Prompt:)?([\s\S]*?)-->/g;

/** Only the lines at the two ends of a change can hold a span that the change cuts. */
function spansAround(doc: Text, { from, to }: TextRange): Span[] {
  const lines = new Set([doc.lineAt(from).number, doc.lineAt(to).number]);
  return [...lines].flatMap((number) => {
    const line = doc.line(number);
    if (!isStyled(doc, line.from) || !/[*_~`[]/.test(line.text)) return [];
    const by = line.from;
    return spansOf(line.text).map(({ kind, from, start, end, to }) => ({
      kind,
      from: from + by,
      start: start + by,
      end: end + by,
      to: to + by,
    }));
  });
}

function spansOf(text: string): Span[] {
  // Prefixed with a word so that it cannot start another kind of block.
  const spans = spansIn(markdown.parse(`a ${text}`), 0, text.length + 2);
  return spans.map(({ kind, from, start, end, to }) => ({ kind, from: from - 2, start: start - 2, end: end - 2, to: to - 2 }));
}

/** Returns the spans whose markers a range cuts, and the pictures that it cuts anywhere. */
function cutSpans(doc: Text, range: TextRange): TextRange[] {
  const isCut = ({ from, to }: TextRange): boolean => from < range.to && to > range.from;
  const lines = [doc.lineAt(range.from), doc.lineAt(range.to)].filter(({ from }) => isStyled(doc, from));
  const pictures = lines.flatMap(({ text, from }) => picturesInText(text, from));
  return [...spansAround(doc, range).filter((span) => markersOf(span).some(isCut)), ...pictures.filter(isCut)];
}

/** Widens the differences that touch a marker to its whole span, and merges those that then meet. */
export function widen(before: Text, differences: readonly Difference[]): Difference[] {
  const changes = ChangeSet.of(differences, before.length, "\n");
  const [after, back] = [changes.apply(before), changes.invertedDesc];
  const ranges: TextRange[] = [];
  changes.iterChangedRanges((from, to, start, end) => {
    const added = cutSpans(after, { from: start, to: end }).map((span) => ({
      from: back.mapPos(span.from, -1),
      to: back.mapPos(span.to, 1),
    }));
    ranges.push({ from, to }, ...cutSpans(before, { from, to }), ...added);
  });
  const merged: TextRange[] = [];
  for (const { from, to } of ranges.sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last && from <= last.to) last.to = Math.max(last.to, to);
    else merged.push({ from, to });
  }
  return merged.map(({ from, to }) => ({ from, to, insert: after.sliceString(changes.mapPos(from, -1), changes.mapPos(to, 1)) }));
}

/** Words that look alike. */
export interface Run {
  text: string;
  classes: string;
  /** A link's address. */
  title: string;
}

/** Splits suggested Markdown into its words and their formats. A removed comment is a prompt that the suggestion answers. */
export function runsOf(source: string, tag: "ins" | "del"): Run[] {
  const plain = tag === "del" ? source.replace(COMMENT, (_, words: string) => promptText(words)) : source;
  const text = plain
    .slice(0, MAX_PARSED)
    .replace(/ *\n(?:[ >]*\n)?[ >]*/g, "\n")
    .replace(/(?<=\n)[-+*] /g, "• ")
    .replace(/(?<=^|\n)#{1,6} (.+)/g, "**$1**");
  const spans = spansOf(text.replaceAll("\n", " "));
  const edges = [...new Set([0, text.length, ...spans.flatMap(({ from, start, end, to }) => [from, start, end, to])])].sort(
    (a, b) => a - b,
  );
  const runs = edges.slice(1).flatMap((to, index): Run[] => {
    const from = edges[index]!;
    const around = spans.filter((span) => span.from <= from && to <= span.to);
    if (around.some(({ start, end }) => from < start || to > end)) return [];
    const link = around.find(({ kind }) => kind === "Link");
    const title = link ? text.slice(link.end + 2, link.to - 1) : "";
    const words = around.some(({ kind }) => kind === "InlineCode") ? text.slice(from, to) : unescaped(text.slice(from, to));
    return [{ text: words, classes: around.map(({ kind }) => CLASSES[kind]).join(" "), title }];
  });
  return plain.length > MAX_PARSED ? [...runs, { text: "…", classes: "", title: "" }] : runs;
}

function draw(source: string, tag: "ins" | "del"): HTMLElement[] {
  const found = firstTableIn(source);
  if (!found) return drawWords(source, tag);
  const table = createEl("span", "cm-ghost-table");
  for (const cells of found.rows.length > MAX_ROWS ? [...found.rows.slice(0, MAX_ROWS), ["…"]] : found.rows) {
    const row = table.appendChild(createEl("span"));
    for (const cell of cells) row.appendChild(createEl("span")).append(...drawCell(cell));
  }
  return [...drawWords(found.before, tag), table, ...drawWords(found.after, tag)];
}

function drawWords(source: string, tag: "ins" | "del"): HTMLElement[] {
  const pictures = picturesInText(source.slice(0, MAX_PARSED));
  const before = (index: number): HTMLElement[] => drawRuns(runsOf(source.slice(pictures[index - 1]?.to ?? 0, pictures[index]?.from), tag));
  return [...pictures.flatMap((picture, index) => [...before(index), drawPicture(picture)]), ...before(pictures.length)];
}

export function drawCell(cell: string): HTMLElement[] {
  // After a space, `#` begins no heading.
  const runs = runsOf(` ${cell.replaceAll("\\|", "|").replace(/<br\s*\/?>/gi, "⏎")}`, "ins");
  return drawRuns(runs.map((run, at) => (at === 0 ? { ...run, text: run.text.slice(1) } : run)));
}

/** The words are set as text, because they are untrusted input. */
function drawRuns(runs: Run[]): HTMLElement[] {
  let rest = clipToLine(runs.map(({ text }) => text).join(""));
  return runs.flatMap(({ text, classes, title }, index) => {
    const shown = index === runs.length - 1 ? rest : rest.slice(0, text.length);
    rest = rest.slice(shown.length);
    const element = createEl("span", classes, spellOut(shown));
    if (title !== "") element.title = spellOut(title);
    return shown === "" ? [] : [element];
  });
}

const format: SuggestionFormat = { widen, draw, isVerbatim: continuesVerbatim };

/** Source shows suggestions as they are written. */
export const formattedSuggestions: Extension = suggestionFormat.compute([isLive], (state) => (state.facet(isLive) ? format : null));
