/** Accessibility for client-side navigation: announces the new page, moves focus to it and scrolls the current tab into view. */
import { announce } from "../../../base/dom/toast.ts";
import { focusInPlace } from "../../../base/viewport/focus.ts";
import { revealSideways } from "../../../base/viewport/scroll.ts";

/** A page's URL, title and tabs all update within this time of each other. */
const DEBOUNCE_MS = 100;

export function announceNavigation(): void {
  /** The last announced page. */
  let path = location.pathname;
  let title = pageTitle();
  let proposal = shownProposal();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isByTab = false;
  addEventListener("click", ({ target }) => (isByTab = target instanceof Element && target.closest(".tabs") !== null), { capture: true });

  const check = (): void => {
    const tab = document.querySelector<HTMLAnchorElement>(".tabs [aria-current=page]");
    if (tab) revealSideways(tab, tab.parentElement!);
    // Another state of the same proposal is not another page.
    if (proposal !== undefined && proposal === shownProposal()) [path, title] = [location.pathname, pageTitle()];
    if (location.pathname !== path) {
      if (document.activeElement?.matches("body, .tabs")) focusPage(isByTab ? tab : null);
      else if (document.activeElement?.matches("main a:not(.tabs *)")) focusPageAfter(document.activeElement);
      // The tabs of a page may share its title.
      const text = pageTitle() !== title ? pageTitle() : tab?.pathname === location.pathname ? tab.textContent : "";
      // The new page has not rendered yet.
      if (text === "") return;
      path = location.pathname;
      title = pageTitle();
      proposal = shownProposal();
      announce(text, "aside");
    }
  };
  const scheduleCheck = (): void => {
    clearTimeout(timer);
    timer = setTimeout(check, DEBOUNCE_MS);
  };

  new MutationObserver(scheduleCheck).observe(document.head, { childList: true, subtree: true });
  new MutationObserver(scheduleCheck).observe(document.body, { subtree: true, attributeFilter: ["aria-current"] });
  scheduleCheck();
}

/** The new title can come before the old page leaves, and that page then takes the focus away with its link. */
function focusPageAfter(link: Element): void {
  const observer = new MutationObserver(() => {
    if (document.activeElement === link) return;
    observer.disconnect();
    if (!link.isConnected && document.activeElement === document.body) focusPage(null);
  });
  observer.observe(document.body, { childList: true, subtree: true });
}

/** The id of the proposal on the screen. Its address does not tell, because a first proposal has its design's. */
function shownProposal(): string | undefined {
  return document.querySelector<HTMLElement>("main.proposal")?.dataset["id"];
}

/** Omits the count of turns, which can change on any page. */
function pageTitle(): string {
  return document.title.replace(/^\(\d+\+?\) /, "");
}

/** Focuses the page's autofocus element, or the tab that led here, or its content as the skip link does. */
function focusPage(tab: HTMLElement | null): void {
  // The field of a closed dialog cannot take the focus.
  const field = [...document.querySelectorAll<HTMLElement>("main [autofocus]")].find((element) => element.checkVisibility());
  focusInPlace(field ?? tab ?? document.getElementById("content"));
}
