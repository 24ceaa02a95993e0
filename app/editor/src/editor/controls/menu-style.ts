/** Styles completion menus to match the page's menus. */
import { EditorView } from "@codemirror/view";

import { tokens } from "../basics/editor-theme.ts";

const { UI, MUTED, RAISED, BORDER, ACCENT_SOFT } = tokens;

export const menuStyle = EditorView.theme({
  ".cm-tooltip.cm-tooltip-autocomplete": { backgroundColor: RAISED, border: `1px solid ${BORDER}`, borderRadius: "10px", boxShadow: "var(--shadow-high, 0 8px 24px oklch(0 0 0 / 0.16))", overflow: "hidden" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: UI, fontSize: "0.875rem", maxHeight: "min(23rem, 50vh)", minInlineSize: "14.5rem", maxInlineSize: "min(32rem, calc(100vw - 16px))", padding: "4px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { display: "flex", alignItems: "baseline", gap: "1rem", padding: "5px 8px", borderRadius: "6px", lineHeight: "1.4" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": { backgroundColor: ACCENT_SOFT, color: "inherit" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > completion-section": { display: "block", margin: "5px -4px", padding: "0", borderBottom: `1px solid ${BORDER}`, opacity: "1" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > completion-section:first-child": { display: "none" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li:has(> .icon)": { alignItems: "center", gap: "10px" },
  ".cm-tooltip-autocomplete li > .icon": { color: MUTED },
  ".cm-tooltip-autocomplete li:hover": { backgroundColor: "var(--surface-hover)" },
  "@media (pointer: coarse)": { ".cm-tooltip-autocomplete li": { minBlockSize: "40px" } },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li:has(> .avatar)": { alignItems: "center", gap: "0.5rem" },
  ".cm-completionLabel": { flex: "1", minInlineSize: "0", overflow: "hidden", textOverflow: "ellipsis" },
  ".cm-completionDetail": { flex: "none", marginInlineStart: "auto", color: MUTED, fontStyle: "normal", fontSize: "0.8125rem" },
});
