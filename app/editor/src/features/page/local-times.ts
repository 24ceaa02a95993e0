/** Shows every `<time datetime>` in the user's time zone. The server writes UTC. */
import { formatAge, formatAgo, formatDate, formatDateTime, formatRecord, formatShort } from "../../base/dom/relative-time.ts";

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
  // The cards are placed before hydration, and a shorter time can change their height.
  document.querySelectorAll<HTMLTimeElement>(".thread time").forEach(localise);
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
  // The first use of a date format is slow, so the tooltip waits.
  const title = document.documentElement.hasAttribute("data-hydrated") ? formatDateTime(then) : "";
  if (time.title !== title) time.title = title;
  if (time.textContent === text) return;
  // Leptos holds the text node, and hydration expects the marker after that node.
  const first = time.firstChild;
  if (first instanceof Text) first.data = text;
  else time.textContent = text;
}
