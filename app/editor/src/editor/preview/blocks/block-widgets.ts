/** Chooses the preview of a top-level block. */
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { findHidden } from "../../../markdown/invisible/find.ts";
import { hasElement, parseHtml } from "../../../markdown/elements/html-tree.ts";
import { parsePicture } from "../../../markdown/elements/picture.ts";
import { HtmlBlock } from "./html-block.ts";
import { LiveBlock } from "./live.ts";
import { lookupsOf } from "../lookups.ts";
import type { RenderedBlock } from "../../basics/mouse-selection.ts";
import { PictureBlock } from "./picture.ts";
import { fillsParagraph } from "../scan/piece.ts";
import { formulaOf } from "../scan/scan-maths.ts";

/** Longer HTML stays source, because it is read again on each key in it. In UTF-16 units. */
const MAX_HTML_LENGTH = 50_000;

/** Returns null for a block that is shown line by line. */
export function widgetFor(state: EditorState, node: SyntaxNode): RenderedBlock | null {
  const widget = previewOf(state, node);
  // Only the source has labels for hidden characters.
  return widget && findHidden(sourceOf(state, node)).length === 0 ? widget : null;
}

function previewOf(state: EditorState, node: SyntaxNode): RenderedBlock | null {
  switch (node.name) {
    case "HTMLBlock":
      return htmlWidgetFor(state, node);
    case "FencedCode":
      return fenceWidgetFor(state, node);
    case "Paragraph":
      return paragraphWidgetFor(state, node);
    default:
      return null;
  }
}

/** Offsets in a drawn block count from the start of its first line. */
function sourceOf(state: EditorState, node: SyntaxNode): string {
  return state.sliceDoc(state.doc.lineAt(node.from).from, node.to);
}

function fenceWidgetFor(state: EditorState, fence: SyntaxNode): LiveBlock | null {
  const [info, text] = [fence.getChild("CodeInfo"), fence.getChild("CodeText")];
  const language = info && state.sliceDoc(info.from, info.to).trim().toLowerCase();
  if (!text || (language !== "mermaid" && language !== "math")) return null;
  return new LiveBlock(language === "math" ? "cm-maths-block" : "cm-diagram", state.sliceDoc(text.from, text.to));
}

function paragraphWidgetFor(state: EditorState, paragraph: SyntaxNode): RenderedBlock | null {
  const formula = formulaOf(state, paragraph);
  if (formula !== null) return new LiveBlock("cm-maths-block", formula);
  const first = paragraph.firstChild;
  if (first?.name === "HTMLTag" && hasOnlyTags(state, paragraph)) {
    // A picture with a link around it, or with its attributes on several lines, is a paragraph to Markdown.
    const widget = htmlWidgetFor(state, paragraph);
    return widget && hasElement(widget.nodes, "img") ? widget : null;
  }
  const picture =
    first?.name === "Image" && fillsParagraph(first) ? parsePicture((from, to) => state.sliceDoc(from, to), first, lookupsOf(state)) : null;
  return picture && new PictureBlock(picture);
}

function hasOnlyTags(state: EditorState, paragraph: SyntaxNode): boolean {
  let at = paragraph.from;
  for (let child = paragraph.firstChild; child; child = child.nextSibling) {
    if (child.name !== "HTMLTag" || state.sliceDoc(at, child.from).trim() !== "") return false;
    at = child.to;
  }
  return at === paragraph.to;
}

function htmlWidgetFor(state: EditorState, node: SyntaxNode): HtmlBlock | null {
  if (node.to - node.from > MAX_HTML_LENGTH) return null;
  const source = sourceOf(state, node);
  const nodes = parseHtml(source);
  return nodes && new HtmlBlock(source, lookupsOf(state), nodes);
}
