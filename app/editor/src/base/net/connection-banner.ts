/** The banner shown when a page stops receiving live updates. The editor uses its status line instead. */
import { createEl } from "../dom/dom.ts";
import { adoptStyles } from "../dom/style-sheet.ts";

/** Long enough for the server to restart and the socket to reconnect (`net/close-codes.ts`). */
const DELAY_MS = 8_000;

let banner: HTMLElement | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Shows the banner after a delay. May be called repeatedly. */
export function connectionLost(): void {
  // A live region is only announced if it exists before its text does.
  const place = (banner ??= document.body.appendChild(createBanner()));
  timer ??= setTimeout(() => (place.textContent = "No connection. This page may be out of date."), DELAY_MS);
}

/** Names the cause of a loss that has been reported, without the delay. */
export function connectionBlocked(): void {
  const words = "No live updates: a proxy blocks WebSockets.";
  clearTimeout(timer);
  if (banner && timer !== undefined && banner.textContent !== words) banner.textContent = words;
}

/** Hides the banner. */
export function connectionRestored(): void {
  clearTimeout(timer);
  timer = undefined;
  if (banner) banner.textContent = "";
}

function createBanner(): HTMLElement {
  adoptStyles("away", STYLE);
  const place = createEl("div", "away");
  place.setAttribute("role", "status");
  return place;
}

/** At the bottom edge, where pages have spare room. Other fixed elements move above it. */
const STYLE = `
.away { position: fixed; inset: auto 0 0; z-index: var(--above-page); inline-size: fit-content; margin-inline: auto; border-radius: var(--radius-small) var(--radius-small) 0 0; background: var(--warning-soft); color: var(--warning); font-size: var(--size-sm); pointer-events: none }
.away:not(:empty) { padding: var(--space-1) var(--space-3) }
:has(.status-line) > .away:not(:empty) { display: none }
:root:has(> body > .away:not(:empty)) :is(.toasts, .to-threads) { inset-block-end: var(--space-10) }
:root:has(> body > .away:not(:empty)) #threads[data-open="true"] { padding-block-end: var(--space-10) }
@media print { .away { display: none } }`;
