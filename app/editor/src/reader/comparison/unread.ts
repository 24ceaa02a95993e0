/** The parts of a block that have not been on the screen, as fractions of its height. */
import type { Band } from "../../base/viewport/screen.ts";

/** Less than this hides no line, in px. */
const SLACK = 4;

/** Returns the part of a box that lies in the band. Its bottom is above its top if there is none. */
export function shownPart(box: Band, band: Band): Band {
  const height = Math.max(1, box.bottom - box.top);
  return { top: Math.max(0, (band.top - SLACK - box.top) / height), bottom: Math.min(1, (band.bottom + SLACK - box.top) / height) };
}

/** Returns what is still unread after a part was on the screen at two looks in a row. */
export function stillUnread(unread: readonly Band[], before: Band, now: Band): Band[] {
  const [top, bottom] = [Math.max(before.top, now.top), Math.min(before.bottom, now.bottom)];
  if (bottom <= top) return [...unread];
  const around = (part: Band): Band[] => [
    { top: part.top, bottom: Math.min(part.bottom, top) },
    { top: Math.max(part.top, bottom), bottom: part.bottom },
  ];
  return unread.flatMap(around).filter((part) => part.top < part.bottom);
}
