/** Reads the palette's actions from the page, so that it offers exactly what the page does. */
import type { PaletteItem } from "./item.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";

/** Containers of page-level actions. Actions of a row, thread or form are not offered. */
const CONTAINERS = ".review-bar, .rail-head, .head, .acts, .tabs, .chips, .notices, .diff-steps, .whole";
const CLICKABLE = "a[href], button";
const OFFERED = `main :is(${CONTAINERS}) :is(${CLICKABLE}), main .whole, main .menu :is(${CLICKABLE}), main [data-command]`;

/** Elements that are not part of a button's label. */
const NOT_LABEL = ".aside, .count, kbd, svg, [aria-hidden=true]";

export function actionsOnPage(): PaletteItem[] {
  const seen = new Set<string>();
  return [...document.querySelectorAll<HTMLElement>(OFFERED)].flatMap((element) => {
    const item = isOffered(element) ? toItem(element) : null;
    if (!item || seen.has(item.id)) return [];
    seen.add(item.id);
    return [item];
  });
}

function isOffered(element: HTMLElement): boolean {
  // Skips the current page's link, and buttons that only open a menu, whose items are offered directly.
  const skipped = ":disabled, [aria-disabled=true], [aria-current]:not([aria-current=false]), [popovertarget]:not([data-command])";
  return !element.matches(skipped) && !element.closest("dialog, .thread") && isReachable(element);
}

/** A closed menu's items are offered as long as its button is. */
function isReachable(element: HTMLElement): boolean {
  const menu = element.closest<HTMLElement>(".menu");
  if (!menu) return element.checkVisibility({ visibilityProperty: true });
  if (getComputedStyle(element).display === "none") return false;
  const buttons = [...document.querySelectorAll<HTMLElement>(`[popovertarget="${CSS.escape(menu.id)}"]`)];
  return buttons.some((button) => !menu.contains(button) && isReachable(button));
}

function toItem(element: HTMLElement): PaletteItem | null {
  const label = element.dataset["command"] ?? element.getAttribute("aria-label") ?? labelText(element);
  if (label === "") return null;
  // The page's main actions need no context.
  const detail = element.closest(".acts") ? "" : (element.closest(".menu, nav, [role=group]")?.getAttribute("aria-label") ?? "");
  const icon = /#(.+)$/.exec(element.querySelector("use")?.getAttribute("href") ?? "")?.[1];
  // Links use their URL as id, which merges them with the same link elsewhere in the palette. In a proposal's bar, several actions share one.
  const href = element instanceof HTMLAnchorElement && !element.hasAttribute("download") ? element.getAttribute("href") : null;
  return { id: href !== null && !element.closest(".review-bar") ? href : `do ${label} ${detail}`, group: "Actions", label, detail, icon: icon ?? "chevron-right", run: () => activate(element), ...(href === null ? {} : { href }) };
}

function labelText(element: HTMLElement): string {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT, (text) => (text.parentElement?.closest(NOT_LABEL) ? NodeFilter.FILTER_REJECT : NodeFilter.FILTER_ACCEPT));
  let content = "";
  while (texts.nextNode()) content += texts.currentNode.textContent ?? "";
  return content.replace(/\s+/g, " ").trim();
}

function activate(element: HTMLElement): void {
  // Focuses it first, as a real click would.
  if (element.checkVisibility()) focusInPlace(element);
  element.click();
}
