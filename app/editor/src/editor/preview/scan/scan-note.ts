/** Preview of footnotes: labels without their brackets. */
import type { SyntaxNodeRef } from "@lezer/common";

import { isDefined } from "../../../markdown/elements/definitions.ts";
import { addLineClass, hide, type ScanContext } from "./piece.ts";

/** `[^label]`. Without a definition it is words, such as `[^a-z]`. */
export function scanFootnoteReference(scan: ScanContext, node: SyntaxNodeRef): false {
  if (isDefined(scan.state.doc, scan.state.sliceDoc(node.from + 1, node.to - 1))) label(scan, node, "cm-note-reference");
  return false;
}

/** `[^label]: …`. */
export function scanFootnoteDefinition(scan: ScanContext, node: SyntaxNodeRef): undefined {
  addLineClass(scan, node.from, node.to, () => "cm-note");
  label(scan, node, "cm-note-label");
  return undefined;
}

function label(scan: ScanContext, { node }: SyntaxNodeRef, name: string): void {
  const [open, close] = node.getChildren("FootnoteMark");
  if (!open || !close) return;
  scan.pieces.push({ kind: "mark", from: open.to, to: close.from, class: name });
  if (scan.touched(open.from, close.to)) return;
  hide(scan, open.from, open.to);
  hide(scan, close.from, close.to);
}
