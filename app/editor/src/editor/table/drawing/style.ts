/** Styles for grids. */
import { EditorView } from "@codemirror/view";

import { tokens } from "../../basics/editor-theme.ts";

const { BORDER, MUTED } = tokens;
const LINE = `1px solid ${BORDER}`;
const SELECTED = "color-mix(in oklch, var(--focus) 14%, transparent)";

export const gridStyle = EditorView.theme({
  ".cm-grid": { "--ring": "2px solid var(--focus)", contain: "inline-size", overflow: "auto hidden", paddingBlock: "6px 10px" },
  ".cm-grid > .cm-line.cm-row": {
    "--selected": `linear-gradient(${SELECTED}, ${SELECTED})`,
    position: "relative",
    display: "grid",
    gridAutoFlow: "column",
    gridAutoColumns: "8em",
    // Cells beyond the header stick out, so that the others stay in their columns.
    marginInlineEnd: "calc(-8em * var(--extra))",
    paddingBlock: "0",
    fontSize: "max(0.9375em, var(--size-least))",
    lineHeight: "1.55",
    textIndent: "0",
  },
  ".cm-grid > .cm-line.cm-row-rule": { blockSize: "0", paddingBlock: "0", overflow: "hidden" },
  ".cm-row > :not(.cm-cell, .cm-row-marker), .cm-pipe": { display: "none" },
  // Suggested text at a row's ends that `suggested/` cannot draw as cells shows above or below the row.
  ".cm-line.cm-row > :is(.cm-suggest-del, .cm-suggest-ins)": { display: "block", gridArea: "1 / 1 / auto / -1", padding: "6px 12px" },
  ".cm-line.cm-row > .cm-cell ~ :is(.cm-suggest-del, .cm-suggest-ins)": { gridRow: "3" },
  ".cm-row-marker": { position: "absolute", insetBlockStart: "6px", insetInlineStart: "0", whiteSpace: "pre" },
  ".cm-cell": {
    gridRow: "2",
    minInlineSize: "0",
    padding: "6px 12px",
    borderInlineEnd: LINE,
    borderBlockEnd: LINE,
    outlineOffset: "-2px",
    cursor: "text",
  },
  ".cm-cell:nth-child(1 of .cm-cell)": { borderInlineStart: LINE },
  ".cm-row-head > .cm-cell": { borderBlockStart: LINE, backgroundColor: "var(--surface-sunken)", fontWeight: "600" },
  ".cm-cell > .tok-string2": { color: "inherit" },
  ".cm-cell-centre": { textAlign: "center" },
  ".cm-cell-right": { textAlign: "end", fontVariantNumeric: "tabular-nums" },
  ".cm-cell-extra": { borderStyle: "none dashed dashed none", color: MUTED },
  // A missing cell has no text for the browser's caret, so a caret is drawn.
  ".cm-row-waits": { caretColor: "transparent" },
  ".cm-cell-missing::before": { content: '"\\200b"', borderInlineStart: "var(--caret)" },
  // The box would cut off a colleague's name above the header.
  ".cm-grid .cm-line.cm-row .cm-other-name": { insetBlock: "auto calc(100% - 1px)" },
  ".cm-grid .cm-line.cm-row-head .cm-other-name": { insetBlock: "calc(100% - 3px) auto" },
  "@media print": { ".cm-grid": { overflow: "visible" } },
});
