/** The product's small components, as the import page builds them. */
import { createEl, createIcon } from "../../../base/dom/dom.ts";

const ICONS = { plain: "info", success: "circle-check", warning: "triangle-alert", danger: "circle-alert" };

/** Returns an element with children. Strings become text. */
export function box<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className: string,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Name] {
  const element = createEl(name, className);
  element.append(...children);
  return element;
}

/** Returns a button that calls `action`. */
export function button(className: string, text: string, action: () => void): HTMLButtonElement {
  return Object.assign(createEl("button", className, text), { type: "button", onclick: action });
}

/** Returns a link. */
export function link(className: string, text: string, href: string): HTMLAnchorElement {
  return Object.assign(createEl("a", className, text), { href });
}

/** Returns a notice like `app/src/components/ui/notice.rs`. It can take the focus, which makes screen readers read it. */
export function notice(tone: keyof typeof ICONS, ...children: (Node | string)[]): HTMLElement {
  const element = box("div", `notice ${tone}`, createIcon(ICONS[tone]), box("div", "", ...children));
  element.tabIndex = -1;
  if (tone === "danger") element.setAttribute("role", "alert");
  return element;
}

/** "1 design", "1,200 designs". */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}
