/** How passages look, and their painting with the CSS Custom Highlight API, which leaves the DOM untouched. */
import { adoptStyles } from "../ui/style-sheet.ts";

/** Later ones are painted over earlier ones. */
const LOOKS = ["resolved", "open", "blocking", "active", "draft", "found", "found-current"] as const;

export type Look = (typeof LOOKS)[number];

/** Translucent, so that the colours of a change show through. */
export const OPEN_BACKGROUND = "color-mix(in oklch, var(--mark-open) 60%, transparent)";
export const ACTIVE_BACKGROUND = "light-dark(color-mix(in oklch, var(--mark-active) 80%, transparent), var(--mark-open))";
/** Inserted words stay green, with a trace of the mark. */
const INSERTED_BACKGROUND = "color-mix(in oklch, var(--mark-open) 20%, transparent)";
/** Tells a blocking point by more than colour. */
export const BLOCKING_LINE = "underline 1px var(--danger)";
export const RESOLVED_LINE = "underline dotted 1.5px var(--border-strong)";

export function lookOf({ kind, resolved }: { kind: string; resolved: boolean }): Look {
  if (resolved) return "resolved";
  return kind === "blocking" ? "blocking" : "open";
}

/** Replaces the ranges that have a look. */
export function paint(look: Look, ranges: readonly Range[]): void {
  // Older browsers show the threads in the rail only.
  if (typeof Highlight === "undefined" || !("highlights" in CSS)) return;
  adoptStyles("thread-highlights", STYLE);
  const highlight = new Highlight();
  for (const range of ranges) highlight.add(range);
  highlight.priority = LOOKS.indexOf(look);
  if (ranges.length > 0) CSS.highlights.set(`thread-${look}`, highlight);
  else CSS.highlights.delete(`thread-${look}`);
}

/** Frames a drawing, which has no text to paint, or removes the frame for null. */
export function frameDrawing(drawing: Element, look: Look | null): void {
  adoptStyles("thread-highlights", STYLE);
  if (look) drawing.setAttribute("data-marked", look);
  else drawing.removeAttribute("data-marked");
}

/** Screen only, because threads are not printed. */
const STYLE = `@media screen {
::highlight(thread-open) { background-color: ${OPEN_BACKGROUND} }
::highlight(thread-blocking) { background-color: ${OPEN_BACKGROUND}; text-decoration: ${BLOCKING_LINE}; text-underline-offset: 4px }
::highlight(thread-resolved) { text-decoration: ${RESOLVED_LINE}; text-underline-offset: 4px }
::highlight(thread-active) { background-color: ${ACTIVE_BACKGROUND}; color: var(--text) }
::highlight(thread-draft) { background-color: ${ACTIVE_BACKGROUND}; color: var(--text) }
::highlight(thread-found) { background-color: var(--mark-open) }
::highlight(thread-found-current) { background-color: var(--mark-active); color: var(--text) }
${["open", "blocking", "active"].map((look) => `:is(ins:not(.block, .moved), ins:not(.block, .moved) *)::highlight(thread-${look})`).join()} { background-color: ${INSERTED_BACKGROUND} }
[data-marked]:not([data-marked=resolved]) { border-radius: var(--radius-small); outline: 3px solid var(--mark-open); outline-offset: -3px }
[data-marked]:is([data-marked=active], [data-marked=draft], [data-marked=found-current]) { outline-color: var(--mark-active) }
}`;
