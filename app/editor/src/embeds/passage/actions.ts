/** The Comment, Suggest and Copy link buttons of the selection toolbar, for both the reader and the editor. */
import { createEl, createIcon, setAttrs } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";

/** The toolbar's accessible name. */
export const TOOLBAR_NAME = "Selection";

export interface PassageActions {
  /** What the passage allows, whatever the user may do. */
  canComment: boolean;
  canSuggest: boolean;
  /** False where a letter would be typed into the text. */
  showsKeys: boolean;
  compose(suggest: boolean): void;
  copyLink?(): void;
}

/** Whether the page lets the user comment or suggest on the text in an element. */
export function mayCompose(text: Element, suggest: boolean): boolean {
  return text.closest(suggest ? "[data-may-suggest]" : "[data-may-comment]") !== null;
}

/** Returns the buttons that the page and the passage allow. */
export function passageButtons(text: Element, actions: PassageActions): HTMLButtonElement[] {
  adoptStyles("passage-actions", STYLE);
  // An accepted text is asked about and changed by a proposal. Its page has no single keys.
  const isAccepted = text.closest("[data-accepted]") !== null;
  const key = (letter: string): string => (actions.showsKeys && !isAccepted ? letter : "");
  const comment = renderButton(isAccepted ? "Ask" : "Comment", "message-square", key("C"), () => actions.compose(false));
  comment.classList.add("comment-button");
  const suggest = renderButton(isAccepted ? "Propose a change here" : "Suggest", "pencil", key("S"), () => actions.compose(true));
  const link = renderButton("Copy link", "copy", "", () => actions.copyLink?.());
  link.title = "Copy a link to this passage";
  return [
    ...(actions.canComment && mayCompose(text, false) ? [comment] : []),
    ...(actions.canSuggest && mayCompose(text, true) ? [suggest] : []),
    ...(actions.copyLink ? [link] : []),
  ];
}

function renderButton(name: string, icon: string, key: string, run: () => void): HTMLButtonElement {
  const button = createEl("button", "passage-action");
  button.type = "button";
  button.tabIndex = -1;
  button.append(createIcon(icon), name);
  if (key !== "") {
    button.setAttribute("aria-keyshortcuts", key);
    setAttrs(button.appendChild(createEl("kbd", "", key)), { "aria-hidden": "true" });
  }
  button.addEventListener("click", run);
  return button;
}

const STYLE = `
.passage-action { display: inline-flex; align-items: center; gap: 6px; min-block-size: 28px; padding: 0 9px; border-radius: var(--radius-small); color: var(--text); font: var(--weight-medium) var(--size-sm) / 20px var(--font-ui); white-space: nowrap; cursor: pointer; user-select: none }
.passage-action:hover { background: var(--surface-hover) }
.passage-action:focus-visible { outline-offset: -1px }
.passage-action .icon { inline-size: 14px; block-size: 14px }
.passage-action kbd { min-inline-size: 17px; padding: 0 4px; border: 0; border-radius: 4px; background: color-mix(in oklch, currentcolor 10%, transparent); box-shadow: none; color: inherit; font: 500 11px / 17px var(--font-ui); text-align: center }
@media (pointer: coarse) { .passage-action { min-block-size: 40px } .passage-action kbd { display: none } }
`;
