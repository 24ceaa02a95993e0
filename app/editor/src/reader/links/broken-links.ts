/** Marks the links of a rendered text that lead nowhere. A click on one says why, unless its own page does. */
import { hasTarget } from "../../markdown/anchors/link-targets.ts";
import { isFilePath, isMissingFile, NO_FILE, NO_HEADING } from "../../markdown/references/broken-links.ts";
import { announce } from "../../base/dom/toast.ts";

/** Returns a cleanup function. */
export function markBrokenLinks(root: HTMLElement): () => void {
  const observer = new IntersectionObserver((entries) => {
    for (const { isIntersecting, target } of entries) {
      if (!isIntersecting || !(target instanceof HTMLAnchorElement)) continue;
      observer.unobserve(target);
      void isMissingFile(target).then((isMissing) => isMissing && mark(target, NO_FILE));
    }
  });
  // A comparison beside the text has no ids of its own.
  const hasIds = root.querySelector('[id^="s-"]') !== null;
  for (const link of root.querySelectorAll<HTMLAnchorElement>("a[href]:not(.anchor)")) {
    const address = link.getAttribute("href")!;
    if (isFilePath(address)) mark(link, NO_FILE);
    else if (link.rel === "external") observer.observe(link);
    else if (hasIds && address.startsWith("#s-") && !/^#s-(top)?$/i.test(address) && !hasTarget(address)) mark(link, NO_HEADING);
  }
  root.addEventListener("click", explain);
  return () => {
    observer.disconnect();
    root.removeEventListener("click", explain);
  };
}

function mark(link: HTMLAnchorElement, reason: string): void {
  link.dataset["broken"] = reason;
  // A reviewer must still see the title that the author wrote.
  link.title ||= reason;
}

function explain(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>("a[data-broken]") : null;
  if (!link || link.rel === "external") return;
  event.preventDefault();
  announce(link.dataset["broken"]!);
}
