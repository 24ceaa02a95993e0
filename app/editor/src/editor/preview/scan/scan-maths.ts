/** Preview of maths. Display maths that fills a paragraph is left to the block preview. */
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode, SyntaxNodeRef } from "@lezer/common";

import { findHidden } from "../../../markdown/invisible/find.ts";
import { texIn } from "../../../markdown/syntax/maths-syntax.ts";
import { addLineClass, canReplace, fillsParagraph, type ScanContext } from "./piece.ts";

/** `$…$`. */
export function scanInlineMaths(scan: ScanContext, node: SyntaxNodeRef): false {
  return scanMaths(scan, node.node, false);
}

/** `$$…$$`. */
export function scanDisplayMaths(scan: ScanContext, node: SyntaxNodeRef): false {
  return scanMaths(scan, node.node, true);
}

/** Styles a paragraph as maths source if it is a formula. */
export function scanParagraph(scan: ScanContext, node: SyntaxNodeRef): false | undefined {
  if (formulaOf(scan.state, node) === null) return undefined;
  addLineClass(scan, node.from, node.to, () => "cm-maths-source");
  return false;
}

/** Returns the TeX of a top-level `$$…$$` paragraph. Unbalanced braces are accepted, since they occur while typing. */
export function formulaOf(state: EditorState, paragraph: SyntaxNodeRef): string | null {
  if (state.sliceDoc(paragraph.from, paragraph.from + 2) !== "$$") return null;
  const { firstChild, parent } = paragraph.node;
  if (firstChild?.name === "DisplayMaths" && fillsParagraph(firstChild)) return texOf(state, firstChild);
  const text = parent?.name === "Document" ? state.sliceDoc(paragraph.from, paragraph.to) : "";
  return /^\$\$([^$]+)\$\$$/.exec(text)?.[1] ?? null;
}

function texOf(state: EditorState, maths: SyntaxNode): string {
  return texIn(state.sliceDoc(maths.from, maths.to));
}

function scanMaths(scan: ScanContext, node: SyntaxNode, display: boolean): false {
  const { from, to } = node;
  if (canReplace(scan, from, to) && findHidden(texOf(scan.state, node)).length === 0) scan.pieces.push({ kind: "maths", from, to, source: texOf(scan.state, node), display });
  else scan.pieces.push({ kind: "mark", from, to, class: "cm-maths-source" });
  return false;
}
