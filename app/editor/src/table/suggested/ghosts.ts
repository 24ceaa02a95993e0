/** The cells and words of a suggestion that are not in the editor's text. They are drawn as plain text, because they are untrusted input. */
import { EditorView, WidgetType } from "@codemirror/view";

import { spellOut } from "../../invisible/find.ts";
import { markdown } from "../../markdown/language.ts";
import { createEl, setAttrs } from "../../ui/dom.ts";
import { tokens } from "../../ui/editor-theme.ts";

/** In UTF-16 units. The card in the margin shows the full text. */
const MAX_LENGTH = 1_000;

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
  const element = createEl(tag, name, spellOut(shownWords(text)));
  if (thread) setAttrs(element, { "data-thread": thread });
  // The content security policy forbids the attribute.
  element.style.cssText = style;
  element.append(...children.map(elementOf));
  return element;
}

/** Returns a cell's words without their Markdown. */
export function shownWords(source: string): string {
  const cell = source.length > MAX_LENGTH ? `${source.slice(0, MAX_LENGTH).replace(/[\ud800-\udbff]$/, "")}…` : source;
  // After a letter, nothing begins a list or a heading.
  const text = `a ${cell.replaceAll("\\|", "|")}`;
  let [words, at] = ["", 2];
  markdown.parse(text).iterate({
    enter({ name, from, to, node }) {
      const isInLink = /^(Link|Image)$/.test(node.parent?.name ?? "");
      const isBracket = isInLink && !node.parent!.getChild("URL");
      const isSyntax = (name.endsWith("Mark") && !isBracket) || (isInLink && /^(URL|LinkTitle)$/.test(name)) || name === "Escape";
      const isBreak = name === "HTMLTag" && /^<br/i.test(text.slice(from, to));
      if (!isSyntax && !isBreak) return;
      words += text.slice(at, from) + (isBreak ? "\n" : "");
      at = name === "Escape" ? from + 1 : to;
    },
  });
  return words + text.slice(at);
}

const LINE = `1px solid ${tokens.BORDER}`;

/** Underline and strikethrough carry the meaning; colour only reinforces it. */
export const ghostStyle = EditorView.theme({
  ".cm-line.cm-row.cm-row-redrawn :is(ins.cm-suggest-ins, del.cm-suggest-del)": { display: "none" },
  ".cm-row-redrawn :is(.cm-suggest-added, .cm-suggest-del, .cm-suggest-active)": {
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
  ".cm-ghost-first": { borderInlineStart: LINE },
  ".cm-ghost-ins": { backgroundColor: "var(--inserted)", textDecoration: "underline 2px var(--success)", textUnderlineOffset: "0.2em" },
  ".cm-ghost-del": { backgroundColor: "var(--deleted)", textDecoration: "line-through 1px var(--danger)" },
  ":is(ins, del):is(.cm-ghost-ins, .cm-ghost-del)": { cursor: "pointer" },
  ".cm-ghost-note": { display: "inline-block", marginInlineStart: "0.5em", fontSize: "var(--size-sm)", fontWeight: "400" },
  ".cm-ghost-active": { outline: "1px solid var(--warning)", outlineOffset: "-1px" },
});
