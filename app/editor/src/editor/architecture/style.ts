/** Styles for the architecture diagram, its diagnostics and its menus. */
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { tokens } from "../basics/editor-theme.ts";

const { UI, MUTED, RAISED, BORDER, ACCENT, ACCENT_SOFT } = tokens;
const ERROR = "var(--danger, light-dark(oklch(0.5 0.19 25), oklch(0.78 0.13 25)))";
const WARNING = "var(--warning, light-dark(oklch(0.5 0.11 75), oklch(0.8 0.13 75)))";

const underline = (colour: string, style: string) => ({
  backgroundImage: "none",
  textDecoration: `underline ${style} ${colour}`,
  textDecorationSkipInk: "none",
  textUnderlineOffset: "3px",
});
const sideBorder = (colour: string) => ({ borderInlineStart: `3px solid ${colour}` });

const picture = EditorView.theme({
  // A wide diagram shrinks instead of widening the text.
  ".cm-architecture": { contain: "inline-size", paddingBlock: "0.5em", fontFamily: UI, fontSize: "0.875rem", lineHeight: "1.4" },
  ".cm-architecture-picture": { overflow: "auto", border: `1px solid ${BORDER}`, borderRadius: "8px", cursor: "text" },
  ".cm-architecture-picture:has(> [data-large])": { maxBlockSize: "80vh" },
  ".cm-architecture-picture svg": { display: "block", marginInline: "auto", maxInlineSize: "100%", blockSize: "auto" },
  ".cm-architecture-picture a": { cursor: "pointer" },
  ".cm-architecture-picture a:focus-visible": { outline: `2px solid ${ACCENT}`, outlineOffset: "2px" },
  ".cm-architecture-lead": { margin: "6px 0 0", whiteSpace: "pre-line" },
  ".cm-architecture-problem": { margin: "6px 0 0", color: MUTED },
  ".cm-architecture-wrong": { color: ERROR },
  ".cm-architecture-bar": { display: "flex", flexWrap: "wrap", gap: "6px", paddingBlockStart: "6px" },
  ".cm-architecture [hidden]": { display: "none" },
  ".cm-architecture-caption": { paddingBlockEnd: "0.5em", color: MUTED, fontSize: "0.8125rem" },
});

const marks = EditorView.theme({
  ".cm-lintRange-error": underline(ERROR, "wavy"),
  ".cm-lintRange-warning": underline(WARNING, "wavy"),
  ".cm-lintRange-hint": underline(MUTED, "dotted"),
  ".cm-lintRange-active": { backgroundColor: ACCENT_SOFT },
  ".cm-diagnostic": { padding: "6px 10px", margin: "0", fontFamily: UI, fontSize: "0.875rem", lineHeight: "1.45" },
  ".cm-diagnostic-error": sideBorder(ERROR),
  ".cm-diagnostic-warning": sideBorder(WARNING),
  ".cm-diagnostic-hint": sideBorder(BORDER),
  ".cm-diagnosticText": { display: "block" },
  ".cm-diagnosticSource": { display: "inline-block", fontSize: "0.75rem", color: MUTED, opacity: "1" },
  ".cm-diagnosticAction": {
    display: "inline-block",
    margin: "4px 8px 0 0",
    padding: "2px 8px",
    border: `1px solid ${BORDER}`,
    borderRadius: "6px",
    background: "transparent",
    color: "inherit",
  },
  ".cm-diagnosticAction:hover": { backgroundColor: ACCENT_SOFT },
  ".cm-tooltip:has(> .cm-tooltip-lint), .cm-tooltip.cm-completionInfo": {
    backgroundColor: RAISED,
    border: `1px solid ${BORDER}`,
    borderRadius: "8px",
    boxShadow: "var(--shadow-high, 0 4px 16px oklch(0 0 0 / 0.14))",
    maxInlineSize: "min(32rem, calc(100vw - 16px))",
    zIndex: "15",
  },
  ".cm-tooltip.cm-completionInfo": { padding: "6px 10px", fontFamily: UI, fontSize: "0.8125rem", lineHeight: "1.45" },
  ".cm-panel.cm-panel-lint ul": { maxHeight: "30vh" },
  ".cm-panel.cm-panel-lint .cm-diagnostic": { paddingInlineEnd: "32px" },
  ".cm-panel.cm-panel-lint ul [aria-selected], .cm-panel.cm-panel-lint ul:focus [aria-selected]": { backgroundColor: ACCENT_SOFT, color: "inherit" },
  ".cm-panel.cm-panel-lint [name=close]": { insetBlockStart: "4px", insetInlineEnd: "10px", color: MUTED, fontSize: "1.25rem", cursor: "pointer" },
});

export const architectureStyle: Extension = [picture, marks];
