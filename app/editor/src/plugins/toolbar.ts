/** A floating toolbar over the text. Alt+F10 focuses it, arrow keys move within it and Escape leaves it. */
import { StateField, type EditorState, type Extension } from "@codemirror/state";
import { EditorView, showTooltip, type Command, type Tooltip, type TooltipView } from "@codemirror/view";

import { createIcon } from "../ui/dom.ts";
import { syncFocus, hasFocus, EDITOR_PART } from "../preview/focus.ts";
import { tokens } from "../ui/editor-theme.ts";
import { handleArrowKeys } from "../ui/arrow-navigation.ts";
import { focusInPlace } from "../viewport/focus.ts";

const { UI, MUTED, RAISED, BORDER, ACCENT } = tokens;

export interface ToolbarButton {
  /** The tooltip and accessible name. */
  name: string;
  /** The icon's id in the page's sprite. */
  icon: string;
  run: Command;
}

export interface ButtonGroup {
  name?: string;
  /** An element is a button that brings its own look and action. */
  buttons: readonly (ToolbarButton | HTMLElement)[];
}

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
  groups(view: EditorView): readonly ButtonGroup[];
  /** Overrides where `pos` is on the screen. */
  coords?(view: EditorView, pos: number): ReturnType<EditorView["coordsAtPos"]>;
}

/** Shows a toolbar while the editor has the focus. */
export function floatingToolbar({ name, gap, place, groups, coords }: ToolbarSpec): Extension {
  type Shown = Tooltip & ToolbarPlace;
  const creator = () => (view: EditorView): TooltipView => ({
    dom: renderToolbar(view, name, groups(view)),
    offset: { x: 0, y: gap },
    // CodeMirror hides a tooltip without coordinates, although its type does not allow for that.
    ...(coords && { getCoords: (pos) => coords(view, pos)! }),
  });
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

function renderToolbar(view: EditorView, name: string, groups: readonly ButtonGroup[]): HTMLElement {
  const element = document.createElement("div");
  element.className = "cm-bar";
  element.setAttribute("role", "toolbar");
  element.setAttribute("aria-label", name);
  element.setAttribute(EDITOR_PART, "");
  for (const group of groups) {
    const place = element.appendChild(document.createElement("span"));
    place.className = "cm-bar-group";
    if (group.name !== undefined) place.appendChild(document.createElement("small")).textContent = group.name;
    place.append(...group.buttons.map((button) => (button instanceof HTMLElement ? button : renderButton(view, button))));
  }
  // Pressing a button must not clear the text selection.
  element.addEventListener("mousedown", (event) => event.preventDefault());
  element.addEventListener("keydown", (event) => {
    if (event.key === "F10" && event.altKey && focusToolbar(view)) event.preventDefault();
    else handleArrowKeys(() => view.focus(), element, event);
  });
  element.addEventListener("focusout", () => syncFocus(view));
  return element;
}

/** Focuses the visible toolbar, or the other one where a selection in a table has two. */
export const focusToolbar: Command = (view) => {
  const bars = [...view.dom.querySelectorAll(".cm-bar")];
  const next = bars[(bars.findIndex((bar) => bar.contains(document.activeElement)) + 1) % bars.length];
  focusInPlace(next?.querySelector("button"));
  return next !== undefined;
};

function renderButton(view: EditorView, { name, icon, run }: ToolbarButton): HTMLButtonElement {
  const button = document.createElement("button");
  button.type = "button";
  button.title = name;
  button.tabIndex = -1;
  button.setAttribute("aria-label", name.replace(/ \(.*\)$/, ""));
  button.append(createIcon(icon));
  button.addEventListener("click", () => {
    run(view);
    view.focus();
  });
  return button;
}

const style = EditorView.theme({
  ".cm-tooltip.cm-bar": { display: "flex", flexWrap: "wrap", gap: "2px 4px", maxInlineSize: "calc(100vw - 16px)", zIndex: "15", padding: "3px", fontFamily: UI, fontSize: "0.8125rem", lineHeight: "1.4", backgroundColor: RAISED, border: `1px solid ${BORDER}`, borderRadius: "9px", boxShadow: "var(--shadow-high, 0 4px 16px oklch(0 0 0 / 0.14))" },
  ".cm-bar-group": { display: "flex", gap: "2px" },
  ".cm-bar-group + .cm-bar-group": { paddingInlineStart: "4px", borderInlineStart: `1px solid ${BORDER}` },
  ".cm-bar button:not(.passage-action)": { display: "inline-flex", alignItems: "center", justifyContent: "center", minInlineSize: "26px", minBlockSize: "24px", padding: "2px 5px", margin: "0", border: "0", borderRadius: "5px", background: "none", color: "inherit", font: "inherit", cursor: "pointer" },
  ".cm-bar button:not(.passage-action):hover": { backgroundColor: "var(--surface-hover)" },
  ".cm-bar button:focus-visible": { outline: `2px solid ${ACCENT}`, outlineOffset: "-1px" },
  ".cm-bar small": { alignSelf: "center", paddingInline: "6px 2px", color: MUTED, fontSize: "0.75rem" },
  // Hidden while the pointer is still selecting.
  "&:has(.cm-content:active) .cm-bar": { visibility: "hidden" },
});
