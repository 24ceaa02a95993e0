/** Formats times: relative while recent, as a date afterwards. */

/** The day comes before the month, as in the dates that the server writes. */
const LOCALE = "en-GB";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const formats = new Map<string, Intl.DateTimeFormat>();

/** Making a format costs far more than using one. The offset is in the key, because a device can change its time zone. */
function formatWith(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = JSON.stringify([options, new Date().getTimezoneOffset()]);
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(LOCALE, options));
  return formats.get(key)!;
}

/** Returns "just now", "5 min ago", "2 h ago" or "3 d ago", or null for times in the future or over a week old. */
export function formatAgo(then: number, now: number): string | null {
  const passed = now - then;
  // A clock a little behind the server's is common.
  if (passed < -MINUTE) return null;
  if (passed < MINUTE) return "just now";
  if (passed < HOUR) return `${Math.floor(passed / MINUTE)} min ago`;
  if (passed < DAY) return `${Math.floor(passed / HOUR)} h ago`;
  if (passed < 7 * DAY) return `${Math.floor(passed / DAY)} d ago`;
  return null;
}

/** Returns "now", "5 min", "2 h" or "3 d" where there is little room, and null when `formatAgo` does. */
export function formatAge(then: number, now: number): string | null {
  return formatAgo(then, now)?.replace(/^just | ago$/, "") ?? null;
}

/** Returns "Now", "5 min", "2 hours", "Yesterday" or "Monday" for a list's row, or null for times in the future or over six days old. */
export function formatShort(then: number, now: number): string | null {
  const passed = now - then;
  if (passed < -MINUTE) return null;
  if (passed < MINUTE) return "Now";
  if (passed < HOUR) return `${Math.floor(passed / MINUTE)} min`;
  // Rounded, because a day on which the clocks change is not 24 hours long.
  const days = Math.round((new Date(now).setHours(0, 0, 0, 0) - new Date(then).setHours(0, 0, 0, 0)) / DAY);
  if (days === 0 || passed < 6 * HOUR) return passed < 2 * HOUR ? "1 hour" : `${Math.floor(passed / HOUR)} hours`;
  if (days === 1) return "Yesterday";
  return days < 7 ? formatWith({ weekday: "long" }).format(then) : null;
}

/** Formats a date in the user's time zone, with the year if it is not the current one. */
export function formatDate(then: number, now: number, timeZone?: string): string {
  const zone = timeZone === undefined ? {} : { timeZone };
  const sameYear = new Date(then).getFullYear() === new Date(now).getFullYear();
  return formatWith({ day: "numeric", month: "short", ...(sameYear ? {} : { year: "numeric" }), ...zone }).format(then);
}

/** Formats the full date and time, including the time zone. */
export function formatDateTime(then: number, timeZone?: string): string {
  const zone = timeZone === undefined ? {} : { timeZone };
  return formatWith({ dateStyle: "full", timeStyle: "long", ...zone }).format(then);
}

/** Formats a time for a record that is printed or read years later: with its year and its time zone. It can wrap only between date and time. */
export function formatRecord(then: number): string {
  const parts: Intl.DateTimeFormatOptions[] = [{ dateStyle: "long" }, { hour: "2-digit", minute: "2-digit", timeZoneName: "short" }];
  return parts.map((part) => formatWith(part).format(then).replaceAll(" ", "\u00a0")).join(", ");
}
