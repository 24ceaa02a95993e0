/** Copying, cutting and dragging outside Source. Other programs get plain words as they are seen, and our editors also get the source. */
import type { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { cleanText } from "../basics/clean-text.ts";
import { visibleSlice, visibleTexts } from "../preview/visible/visible-text.ts";
import { copiedText } from "../typing/markers/selected.ts";
import { afterItemMark, inlineMarkers, skip } from "../preview/visible/spans.ts";
import { afterMargin, isAtEdge } from "../typing/paragraphs/lines.ts";
import { isLive } from "../basics/is-live.ts";
import { selectedGrid } from "../../markdown/table/grid.ts";
import { selectedCells } from "../table/input.ts";
import { copiedSource, endsBeforeWords } from "./copied-source.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";

const TYPE = "application/x-quorum-text";

/** What our editors get. A `line` is what is copied without a selection. */
export interface Copied {
  kind: "words" | "markdown" | "line";
  markdown: string;
  endsMidLine: boolean;
  /** If lines were copied from a list or a quote: its `placeOf`, and their source with its margins, which fits any such place exactly. */
  place: string;
  inPlace: string;
}

/** Describes the list items and quotes around the selection, and which edges of their words it touches. Elsewhere it is empty. */
export function placeOf(state: EditorState): string {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  const words = Math.max(afterMargin(line), afterItemMark(state, line.from));
  if (words === line.from || from < words || selectedGrid(state) || [from, to].some((at) => continuesVerbatim(state, at))) return "";
  const isAtStart = skip(inlineMarkers(state, from), from, false) === words;
  return [state.sliceDoc(line.from, words).replace(/\d/g, "1"), isAtStart, isAtEdge(state, to, 1)].join();
}

/** Returns the selection for other programs and for our editors. */
export function copySelection(state: EditorState): { text: string; own: Copied } {
  const { main } = state.selection;
  const cells = selectedCells(state);
  const [markdown, seen] = cells === null ? [copiedSource(state), visibleSlice(state, main)] : [cells, seenCells(state)];
  const bare = (text: string): string => text.replace(/[\s\\]|<br>/g, "");
  const isWords = bare(markdown) === bare(seen);
  const endsMidLine = main.to > state.doc.lineAt(main.to).from && !isAtEdge(state, main.to, 1) && !endsBeforeWords(state);
  const place = markdown.includes("\n") ? placeOf(state) : "";
  const own: Copied = {
    kind: isWords && cells === null ? "words" : "markdown",
    markdown,
    endsMidLine,
    place,
    inPlace: place && copiedText(state),
  };
  if (!isWords || seen === "") return { text: markdown, own };
  // The line ends before the first block and after the last are in no block.
  const [before, after] = [/^\s/.test(seen) ? "" : /^\n*/.exec(markdown)![0], /\s$/.test(seen) ? "" : /(?<!\n)\n*$/.exec(markdown)![0]];
  return { text: before + seen + after, own };
}

function seenCells(state: EditorState): string {
  const { from, to } = state.selection.main;
  const grid = selectedGrid(state)!;
  const cells = grid.row(grid.rowAt(from)).cells.filter(({ outer }) => outer.to >= from && outer.from <= to);
  return cells.map((cell) => [...visibleTexts(state, cell)].map(({ text }) => text.replaceAll("\n", " ")).join("")).join("\t");
}

/** Returns what one of our editors has added to a clipboard or a drag. Any page can write that, so nothing is taken for granted. */
export function readCopied(data: DataTransfer): Copied | null {
  const fields = new URLSearchParams(data.getData(TYPE));
  const field = (name: keyof Copied): string => cleanText(fields.get(name) ?? "");
  const kind = field("kind");
  if (kind !== "words" && kind !== "markdown" && kind !== "line") return null;
  return {
    kind,
    markdown: field("markdown"),
    endsMidLine: field("endsMidLine") === "true",
    place: field("place"),
    inPlace: field("inPlace"),
  };
}

/** Reads the selection before a cut removes it, and writes after CodeMirror, which clears the clipboard. */
function addToTransfer(event: ClipboardEvent | DragEvent, view: EditorView): void {
  const { state } = view;
  const { empty, head } = state.selection.main;
  const data = "clipboardData" in event ? event.clipboardData : event.dataTransfer;
  // A picture or a link that is dragged by itself is not the selection.
  if (!data || (event.type === "dragstart" && (empty || (event.target as HTMLElement).draggable))) return;
  if (!empty && !state.facet(isLive)) return;
  const line = { kind: selectedGrid(state) ? "markdown" : "line", markdown: state.doc.lineAt(head).text };
  const { text, own } = empty ? { text: null, own: line } : copySelection(state);
  const write = (): void => {
    // CodeMirror declines if the browser's selection is elsewhere.
    if (!data.types.includes("text/plain")) return;
    if (text !== null) data.setData("text/plain", text);
    data.setData(TYPE, new URLSearchParams(Object.entries(own).map(([name, value]) => [name, String(value)])).toString());
  };
  view.dom.addEventListener(event.type, write, { once: true });
}

export const copying = EditorView.domEventObservers({ copy: addToTransfer, cut: addToTransfer, dragstart: addToTransfer });
