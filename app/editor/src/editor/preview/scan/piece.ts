/** The scanners' output as plain data, which can be tested without a DOM. `inline.ts` turns it into decorations. */
import { Facet, type EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import type { Picture } from "../../../markdown/elements/picture.ts";

/** The `data-` attributes by which a picture shows that it is selected, commented on or suggested. */
export type PictureMarks = Partial<Record<"selected" | "marked" | "suggested" | "thread", string | undefined>>;

/** One thing to display differently from its source. */
export type Piece =
  /** A class on the line that starts at `from`. */
  | { kind: "line"; from: number; class: string }
  /** A class on a range. */
  | { kind: "mark"; from: number; to: number; class: string; title?: string }
  /** Hidden markup. The caret skips it if `atomic` is set. */
  | { kind: "hide"; from: number; to: number; atomic?: boolean }
  /** A task's checkbox. `marker` is the offset of the character between its brackets. */
  | { kind: "task"; from: number; to: number; checked: boolean; marker: number }
  /** Markup replaced by a label: a bullet, a code block's language, an alert's name, a rule or an emoji. */
  | { kind: "label"; from: number; to: number; text: string; class: string }
  /** A `<br>` in the middle of a line. */
  | { kind: "break"; from: number; to: number }
  | { kind: "picture"; from: number; to: number; picture: Picture; marks?: PictureMarks }
  | { kind: "maths"; from: number; to: number; source: string; display: boolean };

export interface ScanContext {
  state: EditorState;
  /** The visible range. */
  from: number;
  to: number;
  /** Whether the selection touches a range, so that its source must show. */
  touched: (from: number, to: number) => boolean;
  /** Whether replacing a range would hide a suggestion or a thread's mark. */
  marked: (from: number, to: number) => boolean;
  pieces: Piece[];
}

/** Whether a span's markers, a picture's source, or a heading's or quotation's mark, stay hidden at the caret. `markers/` provides it, with the editing that makes it safe. */
export const staysHidden = Facet.define<(state: EditorState, node: SyntaxNode) => boolean>();

/** Whether a node's marks are hidden. `range` is where the selection would show them. */
export function hidesMarks({ state, touched }: ScanContext, node: SyntaxNode, range: { from: number; to: number } = node): boolean {
  return !touched(range.from, range.to) || state.facet(staysHidden).some((stays) => stays(state, node));
}

/** Hides markup unless it spans lines, because a view plugin may not hide a line break. */
export function hide(scan: ScanContext, from: number, to: number): void {
  if (from < to && scan.state.doc.lineAt(from).to >= to) scan.pieces.push({ kind: "hide", from, to });
}

/** Whether a widget may replace a range: it is within one line, and neither the caret nor a mark needs its source. */
export function canReplace(scan: ScanContext, from: number, to: number): boolean {
  return scan.state.doc.lineAt(from).to >= to && !scan.touched(from, to) && !scan.marked(from, to);
}

/** Whether a node fills a top-level paragraph, in which case the block preview shows it. */
export function fillsParagraph(node: SyntaxNode): boolean {
  const { parent } = node;
  return parent?.name === "Paragraph" && parent.parent?.name === "Document" && parent.from === node.from && parent.to === node.to;
}

/** Adds a class to every visible line of a block. */
export function addLineClass(scan: ScanContext, from: number, to: number, classFor: (start: number, number: number) => string): void {
  const { doc } = scan.state;
  const last = doc.lineAt(Math.min(to, Math.max(scan.to, from))).number;
  const first = doc.lineAt(Math.max(from, Math.min(scan.from, to))).number;
  for (let number = first; number <= last; number++) {
    const start = doc.line(number).from;
    scan.pieces.push({ kind: "line", from: start, class: classFor(start, number) });
  }
}
