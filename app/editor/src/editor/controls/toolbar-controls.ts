/** The buttons and menus of the toolbar. */
import type { EditorState } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";

import { handleArrowKeys } from "../../base/dom/arrow-navigation.ts";
import { createEl, createIcon, setAttrs } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { readingBand } from "../../base/viewport/screen.ts";

export interface ToolbarAction {
  name: string;
  /** The icon's id in the page's sprite. */
  icon: string;
  /** The shortcut, for the tooltip. */
  keys?: string;
  run(view: EditorView): unknown;
  /** Whether the selection has this format or kind. */
  isOn?(state: EditorState): boolean;
}

/** How each control follows the editor's state. */
const followers = new WeakMap<Element, (state: EditorState) => void>();

/** Calls `show` when a control's toolbar appears, and whenever the text or the selection changes. */
export function follow(control: Element, show: (state: EditorState) => void): void {
  followers.set(control, show);
}

export function showStates(toolbar: HTMLElement, state: EditorState): void {
  for (const control of toolbar.querySelectorAll("button, input")) followers.get(control)?.(state);
}

/** The icon of an action or of an entry in the block menu. A subheading has the heading's, smaller. */
export function actionIcon(name: string): SVGElement {
  const icon = createIcon(name.replace(/^sub/, ""));
  if (name === "subheading") icon.style.scale = "0.75";
  return icon;
}

function renderButton(className: string, ...content: (Node | string)[]): HTMLButtonElement {
  const button = createEl("button", className);
  button.type = "button";
  button.tabIndex = -1;
  button.append(...content);
  return button;
}

function bind(button: HTMLElement, view: EditorView, { name, keys, run }: ToolbarAction): void {
  if (keys) button.title = `${name} (${keys})`;
  button.addEventListener("click", () => {
    // First, because the action may move the focus on.
    view.focus();
    run(view);
  });
}

/** Returns a button that shows only the action's icon. */
export function iconButton(view: EditorView, action: ToolbarAction): HTMLElement {
  const button = renderButton("cm-bar-button", actionIcon(action.icon));
  button.setAttribute("aria-label", action.name);
  bind(button, view, action);
  if (action.isOn) followers.set(button, (state) => button.setAttribute("aria-pressed", String(action.isOn?.(state))));
  return button;
}

/** Returns a button that is named after the action that is on, and opens the choice. */
export function choiceButton(view: EditorView, name: string, actions: readonly ToolbarAction[]): HTMLElement {
  const label = createEl("span");
  const button = renderButton("cm-bar-button", label, createIcon("chevron-down"));
  button.title = name;
  followers.set(button, (state) => {
    label.textContent = (actions.find(({ isOn }) => isOn?.(state)) ?? actions[0]!).name;
  });
  return opening(button, () => renderMenu(view, name, actions, "menuitemradio"));
}

/** Returns the "⋯" button. */
export function moreButton(view: EditorView, actions: readonly ToolbarAction[]): HTMLElement {
  const button = renderButton("cm-bar-button", createIcon("ellipsis"));
  setAttrs(button, { "aria-label": "More", title: "More" });
  return opening(button, () => renderMenu(view, "More", actions, "menuitemcheckbox"));
}

function renderMenu(view: EditorView, name: string, actions: readonly ToolbarAction[], checkable: string): HTMLElement {
  const menu = createEl("div", "cm-bar-menu");
  setAttrs(menu, { role: "menu", "aria-label": name });
  for (const action of actions) {
    const item = menu.appendChild(renderButton("", actionIcon(action.icon), action.name));
    setAttrs(item, action.isOn ? { role: checkable, "aria-checked": String(action.isOn(view.state)) } : { role: "menuitem" });
    bind(item, view, action);
  }
  return menu;
}

/** Lets a click or the down arrow open a menu. Choosing, Escape and any press elsewhere close it. */
function opening(button: HTMLElement, render: () => HTMLElement): HTMLElement {
  setAttrs(button, { "aria-haspopup": "menu", "aria-expanded": "false" });
  let close: (() => void) | null = null;
  const open = (): void => {
    const [menu, abort] = [render(), new AbortController()];
    const shut = (): void => {
      if (!close) return;
      close = null;
      abort.abort();
      if (menu.contains(document.activeElement)) focusInPlace(button);
      menu.remove();
      button.setAttribute("aria-expanded", "false");
    };
    close = shut;
    menu.addEventListener("click", shut);
    menu.addEventListener("keydown", (event) => (event.key === "Tab" ? shut() : handleArrowKeys(shut, menu, event)));
    addEventListener("pointerdown", ({ target }) => [menu, button].some((part) => part.contains(target as Node)) || shut(), {
      signal: abort.signal,
      capture: true,
    });
    button.setAttribute("aria-expanded", "true");
    button.after(menu);
    fit(menu, button);
    // On a touch screen the keyboard would close, and the page would move.
    if (button === document.activeElement || !matchMedia("(pointer: coarse)").matches)
      focusInPlace(menu.querySelector<HTMLElement>("[role=menuitemradio][aria-checked=true]") ?? menu.querySelector("button"));
  };
  button.addEventListener("click", () => (close ?? open)());
  button.addEventListener("keydown", (event) => {
    if (event.key !== "ArrowDown" || close) return;
    event.preventDefault();
    event.stopPropagation();
    open();
  });
  return button;
}

/** Puts a menu on its button's side of the toolbar, and above it if there is more room. */
function fit(menu: HTMLElement, button: HTMLElement): void {
  const [box, opener, band] = [menu.getBoundingClientRect(), button.getBoundingClientRect(), readingBand()];
  const bottom = Math.min(band.bottom, (visualViewport?.offsetTop ?? 0) + (visualViewport?.height ?? innerHeight));
  menu.classList.toggle("cm-end", button.offsetLeft > button.offsetWidth);
  menu.classList.toggle("cm-above", box.bottom > bottom && opener.top - band.top > bottom - opener.bottom);
}
