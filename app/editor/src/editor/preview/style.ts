/** Styles for the live preview. */
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { tokens } from "../basics/editor-theme.ts";

const { MONO, UI, MUTED, RAISED, BORDER, ACCENT, ACCENT_SOFT } = tokens;
const CODE = "var(--surface-sunken)";
const STEP = 1.6;

/** One rule per list depth. */
const lists = Object.fromEntries(
  [1, 2, 3, 4, 5, 6].map((depth) => [`.cm-line.cm-li-${depth}`, { paddingInlineStart: `${(depth * STEP).toFixed(1)}em` }]),
);

const text = EditorView.theme({
  ".cm-h": { fontWeight: "650", lineHeight: "1.3", letterSpacing: "-0.011em" },
  ".cm-line.cm-h1": { fontSize: "1.9em", paddingBlock: "0.2em 0.1em" },
  ".cm-line.cm-h2": { fontSize: "1.45em", paddingBlock: "0.35em 0.1em" },
  ".cm-line.cm-h3": { fontSize: "1.2em", paddingBlock: "0.3em 0.1em" },
  ".cm-line.cm-h4, .cm-line.cm-h5, .cm-line.cm-h6": { paddingBlock: "0.25em 0.1em" },
  ".cm-h6": { color: MUTED },
  // An empty line below a heading is shorter, to tie the heading to its text. Any content, even during composition, restores the height.
  ".cm-below-h:has(> br)": { lineHeight: "0.8" },
  ".cm-line.cm-setext-mark": { color: BORDER, fontSize: "0.6em", fontWeight: "400", lineHeight: "1", paddingBlock: "0", overflow: "hidden" },
  ".cm-rtl": { direction: "rtl" },
  ".cm-em": { fontStyle: "italic" },
  ".cm-strong": { fontWeight: "650" },
  ".cm-strike": { textDecoration: "line-through", color: MUTED },
  ".cm-underline": { textDecoration: "underline" },
  ".cm-small": { fontSize: "max(0.85em, var(--size-least))" },
  ".cm-sub": { fontSize: "max(0.75em, var(--size-least))", verticalAlign: "sub", lineHeight: "1" },
  ".cm-sup": { fontSize: "max(0.75em, var(--size-least))", verticalAlign: "super", lineHeight: "1" },
  // Collapsible, so that no row starts with it.
  ".cm-soft-break": { whiteSpace: "normal" },
  ".cm-inline-code": { fontFamily: MONO, fontSize: "max(0.875em, var(--size-least))", backgroundColor: CODE, border: `1px solid ${BORDER}`, borderRadius: "4px", padding: "0.05em 0.3em" },
  ".cm-link": { color: ACCENT, textDecoration: "underline", textDecorationThickness: "1px", textUnderlineOffset: "3px" },
  ".cm-mention": { color: ACCENT, backgroundColor: ACCENT_SOFT, borderRadius: "4px", padding: "0.05em 0.25em", fontWeight: "500" },
  ".cm-image": { display: "var(--in-theme, inline)", color: MUTED, fontSize: "0.9em" },
  ".cm-picture": { maxInlineSize: "100%", blockSize: "auto", display: "var(--in-theme, inline-block)", verticalAlign: "bottom", borderRadius: "6px", cursor: "default" },
  "img.cm-picture:not(.on-dark)": { backgroundColor: "white" },
  ".cm-picture-missing": { padding: "0.3em 0.7em", border: "1px dashed var(--border-strong)", backgroundColor: CODE, color: MUTED, fontSize: "0.875em", textIndent: "0" },
  ".cm-picture-missing::before": { content: '"Missing picture: " attr(data-picture)', display: "block", fontFamily: MONO, fontSize: "0.9em" },
  // A picture covers the background of a mark around it.
  ".cm-picture[data-suggested=changed]": { outline: "3px dotted var(--border-strong)" },
  ".cm-suggest-del .cm-picture, .cm-picture[data-suggested=removed]": { outline: "3px dashed var(--danger)", opacity: "0.6" },
  ".cm-suggest-added .cm-picture, .cm-suggest-ins .cm-picture, .cm-picture[data-suggested=added]": { outline: "3px solid var(--success)" },
  ".cm-suggested-picture .cm-picture": { inlineSize: "auto", maxBlockSize: "5rem", margin: "0 6px 10px", objectFit: "contain" },
  ".cm-picture[data-selected]": { boxShadow: "0 0 0 3px var(--surface), 0 0 0 5px var(--focus)" },
  ".cm-picture[data-selected]::selection": { backgroundColor: "transparent" },
  ".cm-picture-block, .cm-line.cm-picture-block": { paddingBlock: "0.5em", cursor: "text" },
  ".cm-maths-source": { fontFamily: MONO, fontSize: "0.875em" },
  ".cm-note-reference": { color: ACCENT, fontSize: "0.75em", verticalAlign: "super", lineHeight: "1" },
  ".cm-line.cm-note": { fontSize: "0.875em", color: MUTED },
  ".cm-note-label": { color: ACCENT, paddingInlineEnd: "0.4em" },
  ".cm-html": { color: MUTED, fontFamily: MONO, fontSize: "0.875em" },
  ".cm-summary": { color: "var(--text)", fontFamily: UI, fontSize: "1rem", fontWeight: "650" },
  ".cm-kbd": { fontFamily: MONO, fontSize: "max(0.875em, var(--size-least))", border: `1px solid ${BORDER}`, borderBlockEndWidth: "2px", borderRadius: "4px", padding: "0.05em 0.3em" },
  ".cm-rule": { display: "inline-block", inlineSize: "100%", blockSize: "1px", backgroundColor: BORDER, verticalAlign: "middle" },
});

const listStyle = EditorView.theme({
  ...lists,
  ".cm-line.cm-li-first": { textIndent: `-${STEP}em` },
  ".cm-bullet, .cm-task, .cm-list-mark": { display: "inline-block", minInlineSize: `${STEP}em`, textIndent: "0", color: MUTED },
  ".cm-bullet": { paddingInlineStart: "0.35em", boxSizing: "border-box" },
  ".cm-list-mark": { fontVariantNumeric: "tabular-nums", whiteSpace: "pre" },
  ".cm-task input": { margin: "0", inlineSize: "1em", blockSize: "1em", verticalAlign: "-0.1em", accentColor: ACCENT, cursor: "pointer" },
  ".cm-done": { color: MUTED, textDecoration: "line-through", textDecorationColor: MUTED },
});

const boxes = EditorView.theme({
  ".cm-line.cm-quote": { borderInlineStart: `3px solid ${BORDER}`, paddingInlineStart: "1em", color: MUTED },
  ".cm-line.cm-alert": { borderInlineStartColor: ACCENT, color: "inherit" },
  ".cm-line.cm-alert-tip": { borderInlineStartColor: "var(--success)" },
  ".cm-line.cm-alert-warning": { borderInlineStartColor: "var(--warning)" },
  ".cm-line.cm-alert-caution": { borderInlineStartColor: "var(--danger)" },
  ".cm-alert-name": { fontWeight: "650", fontSize: "0.9em" },
  ".cm-line.cm-code": { fontFamily: MONO, fontSize: "0.875em", lineHeight: "1.6", backgroundColor: CODE, paddingInline: "0.875rem", borderInline: `1px solid ${BORDER}` },
  ".cm-line.cm-code-first": { borderBlockStart: `1px solid ${BORDER}`, borderStartStartRadius: "8px", borderStartEndRadius: "8px", paddingBlockStart: "0.4em" },
  ".cm-line.cm-code-last": { borderBlockEnd: `1px solid ${BORDER}`, borderEndStartRadius: "8px", borderEndEndRadius: "8px", paddingBlockEnd: "0.4em" },
  ".cm-line.cm-code-fence": { color: MUTED, fontSize: "0.75em", lineHeight: "1.2" },
  ".cm-code-name": { color: MUTED, letterSpacing: "0.02em" },
  ".cm-line.cm-table-source": { fontFamily: MONO, fontSize: "0.875em" },
  ".cm-line.cm-front-matter": { fontFamily: MONO, fontSize: "0.875em", color: MUTED, borderInlineStart: `3px solid ${BORDER}`, paddingInlineStart: "1em" },
});

const widgets = EditorView.theme({
  // Wide content scrolls instead of widening the text.
  ".cm-drawn": { contain: "inline-size" },
  ".cm-table": { overflowX: "auto", paddingBlock: "0.5em", cursor: "text" },
  ".cm-table:focus-visible": { outline: `2px solid ${ACCENT}`, outlineOffset: "2px", borderRadius: "6px" },
  ".cm-table table": { borderCollapse: "collapse", minInlineSize: "min(100%, 24rem)", fontSize: "max(0.9375em, var(--size-least))", lineHeight: "1.5", overflowWrap: "normal", wordBreak: "normal" },
  ".cm-table th, .cm-table td": { border: `1px solid ${BORDER}`, padding: "6px 12px", textAlign: "start", verticalAlign: "top", minInlineSize: "3em", blockSize: "2.2em" },
  ".cm-table th": { backgroundColor: RAISED, fontWeight: "600" },
  ".cm-drawn :is(tr.cm-centre > *, .cm-centre)": { textAlign: "center" },
  ".cm-drawn :is(tr.cm-end > *, .cm-end)": { textAlign: "end" },
  ".cm-drawn :is(code, kbd)": { fontFamily: MONO, fontSize: "max(0.875em, var(--size-least))" },
  ".cm-maths-block": { paddingBlock: "0.25em", cursor: "text", overflowX: "auto", overflowY: "hidden", textAlign: "center" },
  ".cm-diagram": { paddingBlock: "0.5em", cursor: "text" },
  // Reserves space for errors below a source that is being edited, since they come and go during typing.
  ".cm-code-last + .cm-diagram": { position: "relative", paddingBlockStart: "2.25rem" },
  ".cm-code-last + .cm-diagram .diagram-error": { position: "absolute", insetInline: "0", insetBlockStart: "0.25rem", whiteSpace: "nowrap" },
  ".cm-code.cm-broken-line": { textDecoration: "underline wavy 1px var(--danger)", textUnderlineOffset: "4px", textDecorationSkipInk: "none" },
  ":is(.cm-code-last, .cm-maths-source) + .cm-maths-block": { position: "relative", paddingBlockEnd: "2em" },
  ":is(.cm-code-last + .cm-drawn, .cm-maths-source + .cm-maths-block) .maths-reason": {
    position: "absolute",
    insetInline: "0",
    insetBlockEnd: "0.25em",
    margin: "0",
    overflow: "hidden",
    whiteSpace: "nowrap",
    textOverflow: "ellipsis",
  },
});

const comments = EditorView.theme({
  ".cm-line:not(.cm-code, .cm-prompt-line) .tok-comment": { color: MUTED, fontFamily: MONO, fontSize: "0.875em", fontStyle: "normal", fontVariantLigatures: "none" },
  ".cm-prompt": { color: MUTED, fontStyle: "italic", pointerEvents: "none", userSelect: "none" },
  ".cm-line.cm-prompt-line": { color: MUTED, fontStyle: "italic", backgroundColor: CODE, boxShadow: `-6px 0 ${CODE}, 6px 0 ${CODE}` },
  ".cm-prompt-line .cm-prompt": { opacity: "0.7" },
  // The same row as in the rendered text (`prose_blocks.css`).
  ".cm-comment-fold": { display: "flex", alignItems: "center", gap: "var(--space-2)", inlineSize: "100%", blockSize: "28px", padding: "0", border: "0", background: "none", color: MUTED, font: `400 var(--size-sm) / 1.5 ${UI}`, whiteSpace: "nowrap", cursor: "pointer" },
  ".cm-comment-fold:hover": { color: "var(--text)" },
  ".cm-comment-fold::before": { content: '""', flex: "none", inlineSize: "0.45em", blockSize: "0.45em", marginInline: "0.2em 0.4em", border: "solid currentcolor", borderWidth: "0 1.5px 1.5px 0", rotate: "-45deg" },
  ".cm-comment-fold[aria-expanded=true]::before": { rotate: "45deg", translate: "0 -25%" },
  ".cm-comment-fold::after": { content: '""', flex: "1", borderBlockStart: `1px dashed ${BORDER}` },
  ".cm-comment-fold .first-words": { maxInlineSize: "56ch", overflow: "hidden", fontFamily: MONO, fontVariantLigatures: "none", textOverflow: "ellipsis" },
});

export const previewStyle: Extension = [text, listStyle, boxes, widgets, comments];
