/** Handles global shortcuts by clicking or focusing elements of the page. */
import { SHORTCUTS } from "../../base/keys/registry.ts";
import { KeySequence } from "./sequence.ts";
import { loadNow } from "../../base/net/chunks.ts";
import { focusAndReveal } from "../../base/viewport/focus.ts";

/** The other shortcuts in the registry are handled by the Rust pages and the editor. */
const HANDLERS = {
  list: () => void loadNow(() => import("../../base/keys/list.ts")).then((code) => code?.showShortcuts()),
  home: () => click('.navigation a[href="/"].place'),
  designs: () => click(`.navigation .places a[href="${teamPath() ?? ""}"]`) || click(".navigation .places a"),
  nextLine: () => moveFocus(1),
  previousLine: () => moveFocus(-1),
  markDone: () => clickRowButton(SHORTCUTS.markDone.keys[0]),
  restore: () => click(`.home button[aria-keyshortcuts="${SHORTCUTS.restore.keys[0].toUpperCase()}"]`),
} satisfies Partial<Record<keyof typeof SHORTCUTS, () => unknown>>;

const sequence = new KeySequence(new Map(Object.entries(HANDLERS).map(([name, action]) => [SHORTCUTS[name as keyof typeof HANDLERS].keys[0], action])));

export function handleKey(event: KeyboardEvent): void {
  sequence.press(event.key, event.timeStamp);
}

function teamPath(): string | null {
  return /^\/teams\/[^/]+/.exec(location.pathname)?.[0] ?? null;
}

function click(selector: string): boolean {
  const link = document.querySelector<HTMLElement>(selector);
  link?.click();
  return link !== null;
}

/** Moves focus through a list's rows, and from the last row to "show more". */
function moveFocus(by: 1 | -1): void {
  const rows = [...document.querySelectorAll<HTMLElement>("main :is(.rows.linked .open, .facts-list li > a, .more button:enabled)")].filter((row) => row.checkVisibility());
  const at = rows.findIndex((row) => (row.closest("li") ?? row).contains(document.activeElement));
  const next = at < 0 ? rows[0] : rows[at + by];
  focusAndReveal(next);
}

/** Clicks the focused row's button for this key. */
function clickRowButton(key: string): void {
  const row = document.activeElement?.closest("main .rows.linked li");
  row?.querySelector<HTMLElement>(`button[aria-keyshortcuts="${key.toUpperCase()}"]`)?.click();
}
