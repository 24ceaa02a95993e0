/** Carries the editor's position over a reload, where the browser's own would point into estimated heights. */
import type { Position } from "../bridge/contract.ts";

const keyOf = (proposal: string): string => `position ${proposal}`;

/** Stores the position for the next load of this browser tab. */
export function storePosition(proposal: string, position: Position | null): void {
  try {
    sessionStorage.setItem(keyOf(proposal), JSON.stringify(position));
  } catch {
    // Without storage a reload starts at the top.
  }
}

/** Returns the stored position once, and only if the page was reloaded or returned to. */
export function takePosition(proposal: string): Position | null {
  try {
    const stored = sessionStorage.getItem(keyOf(proposal));
    sessionStorage.removeItem(keyOf(proposal));
    const [load] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    return stored === null || load?.type === "navigate" ? null : (JSON.parse(stored) as Position | null);
  } catch {
    return null;
  }
}
