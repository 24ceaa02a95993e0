/** Preview of pictures; those on other hosts stay as source. The block preview draws a paragraph's only picture while the caret is elsewhere. */
import type { EditorState } from "@codemirror/state";
import type { SyntaxNodeRef } from "@lezer/common";

import { isDefined } from "../../../markdown/elements/definitions.ts";
import { parsePicture } from "../../../markdown/elements/picture.ts";
import { activeThread } from "../../threads/anchors.ts";
import { isRevealed } from "../../basics/focus.ts";
import { lookupsOf } from "../lookups.ts";
import { anchorsOf } from "../blocks/marked.ts";
import { canReplace, fillsParagraph, staysHidden, type PictureMarks, type ScanContext } from "./piece.ts";

export function scanPicture(scan: ScanContext, node: SyntaxNodeRef): false | undefined {
  const { from, to } = node;
  const picture = parsePicture((start, end) => scan.state.sliceDoc(start, end), node.node, lookupsOf(scan.state));
  // Without a definition, `vec![1]` is words.
  const isBare = node.node.getChildren("LinkMark")[1]?.to === to;
  if (!picture && isBare && !isDefined(scan.state.doc, scan.state.sliceDoc(from + 2, to - 1))) return undefined;
  if (picture && scan.state.facet(staysHidden).some((stays) => stays(scan.state, node.node))) {
    if (fillsParagraph(node.node)) scan.pieces.push({ kind: "line", from: scan.state.doc.lineAt(from).from, class: "cm-picture-block" });
    scan.pieces.push({ kind: "picture", from, to, picture, marks: marksOf(scan.state, from, to) });
  } else if (picture && !fillsParagraph(node.node) && canReplace(scan, from, to)) scan.pieces.push({ kind: "picture", from, to, picture });
  else scan.pieces.push({ kind: "mark", from, to, class: "cm-image" });
  return false;
}

/** CodeMirror draws no mark around a widget of the mark's own length, so the picture shows its marks itself. */
function marksOf(state: EditorState, from: number, to: number): PictureMarks {
  const anchors = anchorsOf(state).filter((anchor) => anchor.from < to && anchor.to > from && anchor.look !== "resolved");
  const [comment, edit] = [anchors.find(({ look }) => look), anchors.find(({ look }) => !look)];
  const isActive = anchors.some(({ thread }) => thread === state.field(activeThread, false));
  return {
    selected: isRevealed(state, from + 1, to - 1) ? "" : undefined,
    marked: comment && (isActive ? "active" : comment.look),
    suggested: edit && (edit.deleted !== undefined ? "added" : edit.inserted === "" ? "removed" : "changed"),
    thread: (comment ?? edit)?.thread,
  };
}
