/** How much of a change has been shown, as a fraction of its height. A tall change is shown from its top down, a screenful at a time. */
import type { Band } from "../../base/viewport/screen.ts";

/** Less than this hides no line, in px. */
const SLACK = 4;

/** Returns the part of a change's box that lies below what has been shown. */
export function unreadPart({ top, bottom }: Band, shown: number): Band {
  return { top: top + (bottom - top) * shown, bottom };
}

/** Returns how much has been shown with the band on the screen. The band adds nothing if it leaves a gap above it. */
export function shownWith(box: Band, shown: number, band: Band): number {
  if (unreadPart(box, shown).top < band.top - SLACK) return shown;
  if (box.bottom <= band.bottom + SLACK) return 1;
  return Math.max(shown, (band.bottom - box.top) / Math.max(1, box.bottom - box.top));
}
