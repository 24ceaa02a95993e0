/** Navigation for palette items. */
import { expandAncestors } from "../../base/dom/dom.ts";
import { goTo } from "../../base/viewport/focus.ts";

/** How often (in ms) and how many times to check for content that renders late. */
const POLL = { every: 100, times: 50 } as const;

/** Clicks a temporary link so that the page's router handles it. */
export function navigate(href: string): void {
  const link = document.createElement("a");
  link.href = href;
  document.body.append(link);
  link.click();
  link.remove();
}

/** Scrolls to an element and focuses it, so that reading continues from there. */
export function focusAndScroll(element: HTMLElement, block: ScrollLogicalPosition = "start"): void {
  expandAncestors(element);
  goTo(element, block);
}

/** Navigates to a page and then to its fragment, loading more of the list until the target appears. */
export async function navigateToAnchor(href: string): Promise<void> {
  const [path = "", id] = href.split("#");
  navigate(path);
  for (let attempt = 0; id !== undefined && attempt < POLL.times; attempt++) {
    await new Promise((resolve) => setTimeout(resolve, POLL.every));
    if (location.pathname !== path) continue;
    const element = document.getElementById(id);
    if (element) return focusAndScroll(element, "center");
    document.querySelector<HTMLButtonElement>("main .more button:enabled")?.click();
  }
}
