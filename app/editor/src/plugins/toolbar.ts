/** A floating toolbar over the text. Alt+F10 focuses it, arrow keys move within it and Escape leaves it. */
import { StateField, type EditorState, type Extension } from "@codemirror/state";
import { EditorView, showTooltip, type Command, type Tooltip } from "@codemirror/view";

import { createIcon } from "../ui/dom.ts";
import { syncFocus, hasFocus, EDITOR_PART } from "../preview/focus.ts";
import { tokens } from "../ui/editor-theme.ts";
import { handleArrowKeys } from "../ui/arrow-navigation.ts";

const { UI, MUTED, RAISED, BORDER, ACCENT, ACCENT_SOFT } = tokens;

/** On narrow pages the comment button sits above the selection, so toolbars go below it. */
const NARROW = matchMedia("(width < 1100px)");

interface TextRange {
  from: number;
  to: number;
}

export interface ToolbarButton {
  /** The tooltip and accessible name. */
  name: string;
  /** The icon's id in the page's sprite. */
  icon: string;
  run: Command;
}

export interface ButtonGroup {
  name?: string;
  buttons: readonly ToolbarButton[];
}

/** Shows a toolbar `gap` px from the range that `where` returns, if any. It is hidden in read-only text unless `always` is set. */
export function floatingToolbar(
  name: string,
  groups: readonly ButtonGroup[],
  gap: number,
  where: (state: EditorState) => TextRange | null,
  always = false,
): Extension {
  const create = (view: EditorView) => ({ dom: renderToolbar(view, name, groups), offset: { x: 0, y: gap } });
  const find = (state: EditorState, before: Tooltip | null): Tooltip | null => {
    const found = (state.readOnly && !always) || !hasFocus(state) || state.selection.ranges.length > 1 ? null : where(state);
    if (!found) return null;
    const above = !NARROW.matches;
    const pos = above ? found.from : found.to;
    return before?.pos === pos && before.above === above ? before : { pos, above, create };
  };
  const shown = StateField.define<Tooltip | null>({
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
    place.append(...group.buttons.map((button) => renderButton(view, button)));
  }
  // Pressing a button must not clear the text selection.
  element.addEventListener("mousedown", (event) => event.preventDefault());
  element.addEventListener("keydown", (event) => handleArrowKeys(view, element, event));
  element.addEventListener("focusout", () => syncFocus(view));
  return element;
}

/** Focuses the visible toolbar. */
export const focusToolbar: Command = (view) => {
  const first = view.dom.querySelector<HTMLElement>(".cm-bar button");
  first?.focus();
  return first !== null;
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
  ".cm-tooltip.cm-bar": { display: "flex", flexWrap: "wrap", gap: "2px 10px", maxInlineSize: "calc(100vw - 16px)", zIndex: "15", padding: "2px", fontFamily: UI, fontSize: "0.8125rem", lineHeight: "1.4", backgroundColor: RAISED, border: `1px solid ${BORDER}`, borderRadius: "8px", boxShadow: "var(--shadow-high, 0 4px 16px oklch(0 0 0 / 0.14))" },
  ".cm-bar-group": { display: "flex", gap: "2px" },
  ".cm-bar button": { display: "inline-flex", alignItems: "center", justifyContent: "center", minInlineSize: "26px", minBlockSize: "24px", padding: "2px 5px", margin: "0", border: "0", borderRadius: "5px", background: "none", color: "inherit", font: "inherit", cursor: "pointer" },
  ".cm-bar button:hover": { backgroundColor: ACCENT_SOFT },
  ".cm-bar button:focus-visible": { outline: `2px solid ${ACCENT}`, outlineOffset: "-1px" },
  ".cm-bar small": { alignSelf: "center", paddingInline: "6px 2px", color: MUTED, fontSize: "0.75rem" },
  // Hidden while the pointer is still selecting.
  "&:has(.cm-content:active) .cm-bar": { visibility: "hidden" },
});
