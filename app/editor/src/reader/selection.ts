/** Reports the selected passage of a rendered text, so that the page can offer to start a thread. */
import type { Emit } from "../bridge/contract.ts";
import { DraftHighlight, isDrafting } from "./draft-highlight.ts";
import type { SourceMap } from "./runs.ts";

type Source = Pick<SourceMap, "sourceOf" | "quoteOf">;

const DEBOUNCE_MS = 150;

/** A selection that maps to the source, and its distance from the top of the text in px. */
export interface SelectedRange {
  range: Range;
  top: number;
}

/** Emits `selection` when it changes, and calls `onSelect` for every selection. `source` is called lazily. Returns a cleanup function. */
export function trackSelection(root: HTMLElement, source: () => Source, emit: Emit, onSelect?: (selected: SelectedRange | null) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastJson = "null";
  const report = () => {
    const selection = document.getSelection();
    const range = selection && selection.rangeCount > 0 && !selection.isCollapsed ? selection.getRangeAt(0) : null;
    const place = range && source().sourceOf(range);
    const top = range ? Math.round(range.getBoundingClientRect().top - root.getBoundingClientRect().top) : 0;
    const event = range && place ? { ...place, quote: source().quoteOf(range), top } : null;
    onSelect?.(event && range && { range, top });
    // While the form is open, its passage stays the reported selection so that cancelling returns to it.
    if (isDrafting()) return;
    if (event && range) draftHighlight.select(range);
    const now = JSON.stringify(event);
    if (now === lastJson) return;
    lastJson = now;
    emit({ type: "selection", selection: event });
  };
  const draftHighlight = new DraftHighlight(report);
  const onChange = () => {
    clearTimeout(timer);
    timer = setTimeout(report, DEBOUNCE_MS);
  };
  document.addEventListener("selectionchange", onChange);
  // The user may have selected text before this loaded.
  onChange();
  return () => {
    document.removeEventListener("selectionchange", onChange);
    clearTimeout(timer);
    draftHighlight.destroy();
  };
}
