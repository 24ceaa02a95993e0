/** A floating toolbar over the text. Alt+F10 focuses it, arrow keys move within it and Escape leaves it. */
import { StateField, type EditorState, type Extension } from "@codemirror/state";
import { EditorView, showTooltip, type Command, type Tooltip, type TooltipView } from "@codemirror/view";

import { syncFocus, hasFocus, EDITOR_PART } from "../basics/focus.ts";
import { tokens } from "../basics/editor-theme.ts";
import { handleArrowKeys } from "../../base/dom/arrow-navigation.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { showStates } from "./toolbar-controls.ts";

const { UI, MUTED, RAISED, BORDER, ACCENT, ACCENT_SOFT } = tokens;

/** Where a toolbar stands and what it holds. */
export interface ToolbarPlace {
  pos: number;
  above: boolean;
  /** The toolbar is drawn anew when this changes. */
  variant: string;
}

export interface ToolbarSpec {
  name: string;
  /** The distance from the text, in px. */
  gap: number;
  /** Returns null to hide it. */
  place(state: EditorState): ToolbarPlace | null;
  groups(view: EditorView): readonly HTMLElement[][];
  /** Overrides where `pos` is on the screen. */
  coords?(view: EditorView, pos: number): ReturnType<EditorView["coordsAtPos"]>;
}

/** Shows a toolbar while the editor has the focus. */
export function floatingToolbar({ name, gap, place, groups, coords }: ToolbarSpec): Extension {
  type Shown = Tooltip & ToolbarPlace;
  const creator = () => (view: EditorView): TooltipView => {
    const dom = renderToolbar(view, name, groups(view));
    showStates(dom, view.state);
    return {
      dom,
      offset: { x: 0, y: gap },
      resize: false,
      // CodeMirror hides a tooltip without coordinates, although its type does not allow for that.
      ...(coords && { getCoords: (pos) => coords(view, pos)! }),
      update: ({ docChanged, selectionSet, state }) => (docChanged || selectionSet) && showStates(dom, state),
    };
  };
  const find = (state: EditorState, before: Shown | null): Shown | null => {
    const found = !hasFocus(state) || state.selection.ranges.length > 1 ? null : place(state);
    if (!found) return null;
    if (before?.variant !== found.variant) return { ...found, create: creator() };
    return before.pos === found.pos && before.above === found.above ? before : { ...found, create: before.create };
  };
  const shown = StateField.define<Shown | null>({
    create: (state) => find(state, null),
    update: (before, tr) => find(tr.state, before),
    provide: (field) => showTooltip.from(field),
  });
  return [shown, style];
}

function renderToolbar(view: EditorView, name: string, groups: readonly HTMLElement[][]): HTMLElement {
  const element = document.createElement("div");
  element.className = "cm-bar";
  element.setAttribute("role", "toolbar");
  element.setAttribute("aria-label", name);
  element.setAttribute(EDITOR_PART, "");
  for (const group of groups.filter(({ length }) => length > 0)) {
    const place = element.appendChild(document.createElement("span"));
    place.className = "cm-bar-group";
    place.append(...group);
  }
  // Pressing a button must not clear the text selection.
  element.addEventListener("mousedown", (event) => event.preventDefault());
  element.addEventListener("keydown", (event) => handleArrowKeys(() => view.focus(), element, event));
  // While Tab moves between two controls, neither has the focus.
  element.addEventListener("focusout", ({ relatedTarget }) => element.contains(relatedTarget as Node | null) || syncFocus(view));
  return element;
}

/** Focuses the toolbar, if it is shown. */
export const focusToolbar: Command = (view) => {
  const first = view.dom.querySelector<HTMLElement>(".cm-bar :is(input, button)");
  focusInPlace(first);
  return first !== null;
};

const BOX = { backgroundColor: RAISED, border: `1px solid ${BORDER}`, borderRadius: "9px", boxShadow: "var(--shadow-high, 0 4px 16px oklch(0 0 0 / 0.14))" };

const style = EditorView.theme({
  ".cm-tooltip.cm-bar": { ...BOX, display: "flex", flexWrap: "wrap", gap: "2px 4px", inlineSize: "max-content", maxInlineSize: "calc(100vw - 16px)", zIndex: "15", padding: "3px", fontFamily: UI, fontSize: "0.8125rem", lineHeight: "1.4" },
  ".cm-bar-group": { display: "flex", alignItems: "center" },
  ".cm-bar-group + .cm-bar-group::before": { content: '""', inlineSize: "1px", blockSize: "18px", marginInlineEnd: "4px", backgroundColor: BORDER },
  ".cm-bar-button": { display: "inline-flex", alignItems: "center", justifyContent: "center", gap: "4px", minInlineSize: "28px", minBlockSize: "28px", padding: "0 6px", borderRadius: "var(--radius-small)", font: "inherit", fontWeight: "var(--weight-medium)", whiteSpace: "nowrap", cursor: "pointer" },
  ".cm-bar-button > span": { paddingInlineStart: "3px" },
  ".cm-bar-button > span + .icon": { inlineSize: "14px", color: MUTED },
  ".cm-bar-button:is(:hover, [aria-expanded=true]), .cm-bar-menu button:is(:hover, :focus-visible)": { backgroundColor: "var(--surface-hover)" },
  ".cm-bar-button[aria-pressed=true]": { color: ACCENT, backgroundColor: ACCENT_SOFT },
  ".cm-bar button:focus-visible": { outline: `2px solid ${ACCENT}`, outlineOffset: "-1px" },
  ".cm-bar-menu": { ...BOX, position: "absolute", insetBlockStart: "calc(100% + 4px)", insetInlineStart: "0", minInlineSize: "12rem", padding: "5px", fontSize: "0.875rem" },
  ".cm-bar-menu.cm-end": { insetInline: "auto 0" },
  ".cm-bar-menu.cm-above": { insetBlock: "auto calc(100% + 4px)" },
  ".cm-bar-menu button": { display: "flex", alignItems: "center", gap: "10px", inlineSize: "100%", minBlockSize: "30px", padding: "0 9px", borderRadius: "var(--radius-small)", font: "inherit", whiteSpace: "nowrap", cursor: "pointer" },
  ".cm-bar-menu .icon": { color: MUTED },
  ".cm-bar-menu [aria-checked=true], .cm-bar-menu [aria-checked=true] .icon": { color: ACCENT, fontWeight: "var(--weight-medium)" },
  "@media (pointer: coarse)": { ".cm-bar-button, .cm-bar-menu button": { minInlineSize: "34px", minBlockSize: "40px" } },
  // A phone has room for one row only without these words.
  "@media (width < 480px)": { ".cm-bar:has(.cm-bar-group + .cm-bar-group) .passage-action": { gap: "0", fontSize: "0" } },
  // Hidden while the pointer is still selecting.
  "&:has(.cm-content:active) .cm-bar": { visibility: "hidden" },
});
