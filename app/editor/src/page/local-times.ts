/** Shows every `<time datetime>` in the user's time zone. The server writes UTC, and the text is replaced only after hydration, which compares it. */
import { formatAge, formatAgo, formatDate, formatDateTime, formatRecord, formatShort } from "./relative-time.ts";

const REFRESH_MS = 30_000;

/** Observes the whole document, because times come and go with navigation. */
export function localiseTimes(): void {
  const root = document.documentElement;
  const localiseAll = () => {
    if (root.hasAttribute("data-hydrated")) document.querySelectorAll<HTMLTimeElement>("time[datetime]").forEach(localise);
  };
  new MutationObserver((changes) => {
    if (!root.hasAttribute("data-hydrated")) return;
    if (changes.some((change) => change.target === root)) return localiseAll();
    for (const change of changes) {
      if (change.target instanceof HTMLTimeElement) localise(change.target);
      for (const node of change.addedNodes) {
        if (node instanceof HTMLTimeElement) localise(node);
        else if (node instanceof Element) node.querySelectorAll<HTMLTimeElement>("time[datetime]").forEach(localise);
      }
    }
  }).observe(root, { subtree: true, childList: true, attributes: true, attributeFilter: ["datetime", "data-hydrated"] });
  setInterval(localiseAll, REFRESH_MS);
  localiseAll();
}

function localise(time: HTMLTimeElement): void {
  // A date without a time is already in the team's time zone.
  if (!time.dateTime.includes(":")) return;
  const then = Date.parse(time.dateTime.replace(" ", "T"));
  if (Number.isNaN(then)) return;
  const now = Date.now();
  const isRecord = time.dateTime.includes(" ");
  const formatRecent = time.closest(".row-when") ? formatShort : time.closest(".thread") ? formatAge : formatAgo;
  const text = isRecord ? formatRecord(then) : (formatRecent(then, now) ?? formatDate(then, now));
  const title = formatDateTime(then);
  if (time.title !== title) time.title = title;
  if (time.textContent === text) return;
  // The framework may hold a reference to the text node, so change it in place.
  const first = time.firstChild;
  if (first instanceof Text && time.childNodes.length === 1) first.data = text;
  else time.textContent = text;
}
