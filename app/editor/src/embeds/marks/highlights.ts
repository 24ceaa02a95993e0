/** Paints passages with the CSS Custom Highlight API, which leaves the DOM untouched. Their looks are in style/components/passage_marks.css. */

/** Later ones are painted over earlier ones. */
const LOOKS = ["resolved", "open", "blocking", "active", "draft", "found", "found-current"] as const;

export type Look = (typeof LOOKS)[number];

export function lookOf({ kind, resolved }: { kind: string; resolved: boolean }): Look {
  if (resolved) return "resolved";
  return kind === "blocking" ? "blocking" : "open";
}

/** Replaces the ranges that have a look. */
export function paint(look: Look, ranges: readonly Range[]): void {
  // Older browsers show the threads in the rail only.
  if (typeof Highlight === "undefined" || !("highlights" in CSS)) return;
  const highlight = new Highlight();
  for (const range of ranges) highlight.add(range);
  highlight.priority = LOOKS.indexOf(look);
  if (ranges.length > 0) CSS.highlights.set(`thread-${look}`, highlight);
  else CSS.highlights.delete(`thread-${look}`);
}

/** Frames a drawing, which has no text to paint, or removes the frame for null. */
export function frameDrawing(drawing: Element, look: Look | null): void {
  if (look) drawing.setAttribute("data-marked", look);
  else drawing.removeAttribute("data-marked");
}
