/** Styles for a grid's handles, strips and menus. `handles.ts` sets the positions as custom properties. */
import { EditorView } from "@codemirror/view";

import { tokens } from "../../basics/editor-theme.ts";

const { UI, MUTED, RAISED, BORDER } = tokens;

export const handleStyle = EditorView.theme({
  ".cm-grid-tools": { font: `var(--size-md)/1.45 ${UI}` },
  ".cm-grid-tools > button": { display: "flex", alignItems: "center", justifyContent: "center", cursor: "pointer" },
  ".cm-grid-tools .menu": { inlineSize: "12.5rem", outline: "none" },
  ".cm-grid-tools .menu [aria-disabled]": { opacity: "0.45", cursor: "default" },
  ".cm-grid-align": { display: "flex", alignItems: "center", justifyContent: "space-between", paddingInlineStart: "var(--space-2)" },
  ".cm-grid-align button": { inlineSize: "auto", minBlockSize: "24px" },
  ".cm-grid-align [aria-pressed=true] .icon": { color: "var(--text)" },
  ".cm-grid-drag": { position: "fixed", inset: "0", zIndex: "24", cursor: "grabbing" },
  ".cm-grid-drag > *": { position: "absolute" },
  ".cm-grid-source": { backgroundColor: "color-mix(in oklch, var(--focus) 14%, transparent)" },
  ".cm-grid-drop": { margin: "-1.5px", border: "1.5px solid var(--focus)", backgroundColor: "var(--focus)", boxSizing: "content-box" },
  "&:has(> .cm-grid-drag) .cm-grid-tools": { opacity: "0" },
  "@media (pointer: fine) and (width >= 720px), (pointer: none) and (width >= 720px)": {
    ".cm-grid-tools > button": { position: "absolute", zIndex: "2", color: MUTED },
    ".cm-grid-tools > button > .icon": { inlineSize: "12px", blockSize: "12px" },
    ".cm-grid-tools > .cm-grid-key, .cm-grid-handle > :not(:first-child)": { display: "none" },
    ".cm-grid-handle": {
      border: `1px solid color-mix(in oklch, var(--border-strong) 45%, ${BORDER})`,
      borderRadius: "5px",
      backgroundColor: RAISED,
    },
    ".cm-grid-tools > .cm-grid-handle": { cursor: "grab", touchAction: "none" },
    // The pointer's target is larger than the handle.
    ".cm-grid-handle::before": { content: '""', position: "absolute", inset: "-5px" },
    ".cm-grid-tools > .cm-grid-handle:has(+ :popover-open)": {
      borderColor: "transparent",
      backgroundColor: "var(--accent-fill)",
      color: "var(--on-accent)",
    },
    ".cm-grid-row": { left: "calc(var(--grid-left) - 8px)", top: "calc(var(--grid-row) - 13px)", width: "15px", height: "26px" },
    ".cm-grid-row > .icon": { rotate: "90deg" },
    ".cm-grid-column": { left: "calc(var(--grid-column) - 14px)", top: "calc(var(--grid-head) - 7px)", width: "28px", height: "15px" },
    ".cm-grid-strip": { borderRadius: "4px", backgroundColor: "var(--surface-hover)" },
    ".cm-grid-tools > button:hover": { color: "var(--text)" },
    ".cm-grid-strip:hover": { backgroundColor: BORDER },
    ".cm-grid-below": {
      left: "var(--grid-left)",
      top: "calc(var(--grid-below) + 4px)",
      width: "calc(var(--grid-right) - var(--grid-left))",
      height: "16px",
    },
    ".cm-grid-beside": {
      left: "calc(var(--grid-right) + 4px)",
      top: "var(--grid-top)",
      width: "16px",
      height: "calc(var(--grid-bottom) - var(--grid-top))",
    },
  },
  "@media (pointer: coarse), (width < 720px)": {
    ".cm-grid-tools:not([hidden])": {
      position: "fixed",
      inset: "auto 0 var(--grid-keyboard)",
      zIndex: "25",
      display: "flex",
      alignItems: "center",
      blockSize: "48px",
      paddingInline: "6px",
      borderBlockStart: `1px solid ${BORDER}`,
      backgroundColor: RAISED,
    },
    ".cm-grid-tools > button": {
      gap: "6px",
      minInlineSize: "44px",
      blockSize: "44px",
      paddingInline: "10px",
      fontWeight: "var(--weight-medium)",
    },
    ".cm-grid-tools > .cm-grid-strip, .cm-grid-handle > :first-child": { display: "none" },
    ".cm-grid-handle > .icon": { color: MUTED },
    ".cm-grid-comment": { marginInlineEnd: "auto" },
    // The window does not end at the keyboard, so a menu would open under it.
    ".cm-grid-tools .menu": { positionArea: "none", inset: "auto auto calc(var(--grid-keyboard) + 48px) 8px", margin: "4px 0" },
  },
  "@media print": { ".cm-grid-tools.cm-grid-tools": { display: "none" } },
});
