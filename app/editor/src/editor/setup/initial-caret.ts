/** Focuses a new design, or the passage that a change was proposed at, so that the user can start typing immediately. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import type { EditorView } from "@codemirror/view";

import { isHeading, visibleNeighbour } from "../../markdown/elements/comments.ts";
import { commentsIn } from "../preview/html-comments/comments.ts";
import type { EditorPlace } from "./editor-place.ts";
import { lockedCaret, typeKeptKeys } from "../typing/type-ahead.ts";

/** In UTF-16 units. */
const MAX_TEMPLATE_LENGTH = 1_000;

/** A template's first section starts within this many UTF-16 units. */
const SEARCHED_LENGTH = 20_000;

/** A template's title and its first section's heading, with nothing written under either. The match ends where the section's text goes. */
const UNWRITTEN = /^#.*\n+#.*(\n\n(?=\n\n#)|\n(?=\n#))/;

/** Places the caret in a text that is empty or still a template, unless another control has focus. */
export function placeInitialCaret(view: EditorView, place: EditorPlace): void {
  if (placeAtLinkedOffset(view, place)) return;
  const { doc, readOnly } = view.state;
  if (readOnly || !document.activeElement?.matches("body, #content")) return;
  const unwritten = doc.length > MAX_TEMPLATE_LENGTH ? undefined : UNWRITTEN.exec(doc.toString())?.[0].length;
  const anchor = doc.length === 0 ? 0 : (firstPrompt(view) ?? unwritten ?? startOfNewDesign(view));
  if (anchor === undefined) return;
  view.dispatch({ selection: { anchor } });
  view.focus();
}

/** Returns where the first section's prompt is, if nothing is written above it. */
function firstPrompt({ state }: EditorView): number | undefined {
  const title = visibleNeighbour(syntaxTree(state).topNode.firstChild, "nextSibling");
  const section = isHeading(title) ? visibleNeighbour(title!.nextSibling, "nextSibling") : null;
  if (!section || !isHeading(section)) return undefined;
  const end = visibleNeighbour(section.nextSibling, "nextSibling")?.from;
  return commentsIn(state, section.to, end).find(({ isPrompt }) => isPrompt)?.from;
}

/** In a design that was just made from any other template, returns the place under the first section's heading, or else under the title. */
function startOfNewDesign({ state }: EditorView): number | undefined {
  if (history.state !== "new-design") return undefined;
  // A reload must not return here.
  history.replaceState(null, "");
  const { topNode } = ensureSyntaxTree(state, Math.min(state.doc.length, SEARCHED_LENGTH)) ?? syntaxTree(state);
  const headings = [];
  for (let block = topNode.firstChild; block && headings.length < 2; block = block.nextSibling) if (isHeading(block)) headings.push(block);
  const [heading, { doc }] = [headings.at(-1), state];
  if (!heading) return doc.length;
  const below = visibleNeighbour(heading.nextSibling, "nextSibling");
  if (below?.name === "Paragraph") return below.to;
  // The second line if both are empty, so that an empty line stays under the heading.
  const line = doc.lineAt(heading.to).number;
  const empty = [line + 2, line + 1].find((number) => number <= doc.lines && doc.sliceString(heading.to, doc.line(number).to).trim() === "");
  return empty === undefined ? heading.to : doc.line(empty).from;
}

/** Follows `#at=N`, a UTF-16 offset, once the text has arrived. Returns whether the address has one. */
function placeAtLinkedOffset(view: EditorView, place: EditorPlace): boolean {
  const offset = /^#at=(\d+)$/.exec(location.hash)?.[1];
  if (offset === undefined) return false;
  place.putCaret(lockedCaret(view) ?? Math.min(Number(offset), view.state.doc.length), innerHeight / 2);
  typeKeptKeys(view);
  // The offset is soon out of date, so a reload or another mode must not return to it.
  history.replaceState(history.state, "", location.pathname + location.search);
  return true;
}
