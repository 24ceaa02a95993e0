/** The cells and words of a suggestion that are not in the editor's text. */
import { EditorView, WidgetType } from "@codemirror/view";

import { drawCell } from "../../suggestions/formatted.ts";
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { tokens } from "../../basics/editor-theme.ts";

export interface Ghost {
  tag: "ins" | "del" | "span";
  class: string;
  text?: string;
  thread?: string;
  style?: string;
  children?: Ghost[];
}

export class GhostWidget extends WidgetType {
  constructor(readonly ghost: Ghost) {
    super();
  }

  override eq(other: GhostWidget): boolean {
    return JSON.stringify(other.ghost) === JSON.stringify(this.ghost);
  }

  override toDOM(): HTMLElement {
    return elementOf(this.ghost);
  }

  /** Clicks go to the editor, which activates the thread. */
  override ignoreEvent(): boolean {
    return false;
  }
}

function elementOf({ tag, class: name, text = "", thread, style = "", children = [] }: Ghost): HTMLElement {
  const element = createEl(tag, name);
  if (thread) setAttrs(element, { "data-thread": thread });
  // The content security policy forbids the attribute.
  element.style.cssText = style;
  element.append(...drawCell(text), ...children.map(elementOf));
  return element;
}

const LINE = `1px solid ${tokens.BORDER}`;

/** Underline and strikethrough carry the meaning; colour only reinforces it. */
export const ghostStyle = EditorView.theme({
  // The hidden Markdown keeps a box, from which the margin measures its card's height.
  ".cm-line.cm-row.cm-row-redrawn :is(ins.cm-suggest-ins, del.cm-suggest-del):not(.cm-suggest-kept)": {
    position: "absolute",
    visibility: "hidden",
    inlineSize: "0",
    blockSize: "1lh",
    padding: "0",
    overflow: "hidden",
  },
  ".cm-row-redrawn :is(.cm-suggest-added, .cm-suggest-del, .cm-suggest-active):not(.cm-suggest-kept)": {
    background: "none",
    textDecoration: "none",
    outline: "none",
  },
  ".cm-line.cm-row > .cm-ghost-rows": { display: "grid", gridColumn: "1 / -1", gridTemplateColumns: "subgrid", gridAutoFlow: "row" },
  ".cm-line.cm-row .cm-ghost-cell": {
    display: "block",
    minBlockSize: "calc(1lh + 13px)",
    padding: "6px 12px",
    borderInlineEnd: LINE,
    borderBlockEnd: LINE,
  },
  ".cm-row-head > .cm-ghost-cell": { borderBlockStart: LINE, fontWeight: "600" },
  ".cm-ghost-table": { display: "table", inlineSize: "100%", marginBlock: "6px", borderCollapse: "collapse", backgroundColor: "inherit" },
  ".cm-ghost-table > *": { display: "table-row", "&:first-child": { fontWeight: "600" } },
  ".cm-ghost-table > * > *": { display: "table-cell", blockSize: "calc(1lh + 12px)", padding: "6px 12px", border: LINE },
  ".cm-ghost-first": { borderInlineStart: LINE },
  ".cm-ghost-ins": { backgroundColor: "var(--inserted)", textDecoration: "underline 2px var(--success)", textUnderlineOffset: "0.2em" },
  ".cm-ghost-del": { backgroundColor: "var(--deleted)", textDecoration: "line-through 1px var(--danger)" },
  ":is(ins, del):is(.cm-ghost-ins, .cm-ghost-del)": { cursor: "pointer" },
  ".cm-ghost-note": {
    marginInlineStart: "0.5em",
    overflowWrap: "normal",
    wordBreak: "normal",
    display: "inline-block",
    fontSize: "var(--size-sm)",
    fontWeight: "400",
  },
  ".cm-ghost-active": { outline: "1px solid var(--warning)", outlineOffset: "-1px" },
});
