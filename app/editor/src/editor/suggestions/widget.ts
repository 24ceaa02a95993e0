/** The widget for text that a suggestion adds or removes, and the styles for suggestions. */
import { type EditorState, Facet, type Text } from "@codemirror/state";
import { EditorView, WidgetType } from "@codemirror/view";

import type { Difference } from "../../sync/positions/difference.ts";
import { spellOut } from "../../markdown/invisible/find.ts";

/** In UTF-16 units. The card in the margin shows the full text. */
const MAX_LENGTH = 300;

/** Fits text on one line, with visible line breaks and an ellipsis if it is too long. */
export function clipToLine(text: string): string {
  const whole = /[\ud800-\udbff]$/.test(text.slice(0, MAX_LENGTH)) ? MAX_LENGTH - 1 : MAX_LENGTH;
  return (text.length > MAX_LENGTH ? `${text.slice(0, whole)}…` : text).replace(/\n/g, "⏎");
}

export interface SuggestionFormat {
  /** Returns the differences to show for those of one suggestion. */
  widen(before: Text, differences: readonly Difference[]): Difference[];
  draw(text: string, tag: "ins" | "del"): HTMLElement[];
  isVerbatim(state: EditorState, at: number): boolean;
}

/** Hides the Markdown in suggestions. `formatted.ts` provides it once the plugins have loaded. */
export const suggestionFormat = Facet.define<SuggestionFormat | null, SuggestionFormat | null>({ combine: (given) => given[0] ?? null });

/** Returns the format for words at a position. In code there is none, because every character counts. */
export function formatAt(state: EditorState, at: number): SuggestionFormat | null {
  const format = state.facet(suggestionFormat);
  return format?.isVerbatim(state, at) ? null : format;
}

/** Renders as plain text, because it is untrusted input. */
export class SuggestedTextWidget extends WidgetType {
  constructor(
    readonly tag: "ins" | "del",
    readonly text: string,
    readonly thread: string,
    readonly active: boolean,
    readonly format: SuggestionFormat | null,
  ) {
    super();
  }

  override eq(other: SuggestedTextWidget): boolean {
    return other.tag === this.tag && other.text === this.text && other.thread === this.thread && other.active === this.active && other.format === this.format;
  }

  override toDOM(): HTMLElement {
    const element = document.createElement(this.tag);
    element.className = `cm-suggest-${this.tag}${this.active ? " cm-suggest-active" : ""}`;
    element.dataset["thread"] = this.thread;
    element.append(...(this.format?.draw(this.text, this.tag) ?? [spellOut(clipToLine(this.text))]));
    return element;
  }

  /** Clicks go to the editor, which activates the thread. */
  override ignoreEvent(): boolean {
    return false;
  }
}

/** Underline and strikethrough carry the meaning; colour only reinforces it. */
export const suggestionTheme = EditorView.baseTheme({
  ".cm-suggest-added, .cm-suggest-ins": {
    backgroundColor: "var(--inserted, light-dark(oklch(0.93 0.06 155), oklch(0.34 0.06 155)))",
    textDecoration: "underline 2px var(--success, oklch(0.6 0.15 150))",
    textUnderlineOffset: "0.2em",
    cursor: "pointer",
  },
  ".cm-suggest-added": { cursor: "text" },
  ".cm-suggest-del": {
    backgroundColor: "var(--deleted, light-dark(oklch(0.93 0.045 27), oklch(0.34 0.07 25)))",
    textDecoration: "line-through 1px var(--danger, oklch(0.6 0.2 25))",
    cursor: "pointer",
  },
  ".cm-suggest-ins, .cm-suggest-del": { borderRadius: "2px", overflowWrap: "anywhere" },
  ".cm-suggest-outdated": { borderBlockEnd: "2px dotted var(--text-muted, currentColor)", cursor: "pointer" },
  ".cm-suggest-active": { outline: "2px solid var(--warning, oklch(0.75 0.15 75))", outlineOffset: "1px" },
});
