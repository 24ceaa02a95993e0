/** Converts between a window and a `View`, which means the same in windows of any size. */
import type { ReaderHandle } from "../../base/contract/contract.ts";
import type { MeetingPage } from "../../base/contract/meeting-contract.ts";
import type { Band } from "../../base/viewport/screen.ts";
import type { View } from "./attendee.ts";

/** A passage takes more lines in a narrower window, so it never starts lower than this share of the visible text. */
const LOWEST = 0.7;

/** Returns what the user looks at. A draft is private, and so is its id. */
export function currentView(page: MeetingPage, shown: Pick<ReaderHandle, "position"> | null, { top, bottom }: Band): View {
  const position = /^(write|read|review)\b/.test(page.text) ? shown?.position(true) : null;
  const at = position ? Math.round((100 * (position.y - top)) / Math.max(1, bottom - top)) / 100 : 0;
  return { text: page.text, offset: position?.offset ?? null, at, thread: page.activeIsPublic ? page.active : null };
}

/** Returns where a view's offset belongs in this window, in px from its top. */
export function heightOf({ at }: View, { top, bottom }: Band): number {
  return Math.round(top + Math.min(at, LOWEST) * (bottom - top));
}
