/** What the guide remembers in this browser, because the server keeps no trace of it. */

export interface Memory {
  hasOpenedWhy: boolean;
  hasStartedDesign: boolean;
  isClosed: boolean;
}

const FRESH: Memory = { hasOpenedWhy: false, hasStartedDesign: false, isClosed: false };

/** Stands in where the browser refuses storage. */
const unstored = new Map<string, Memory>();

/** By the team's id, so that a sample that is loaded again starts afresh. */
function key(team: string): string {
  return `quorum-guide:${team}`;
}

export function recall(team: string): Memory {
  try {
    return unstored.get(team) ?? { ...FRESH, ...(JSON.parse(localStorage.getItem(key(team)) ?? "{}") as Partial<Memory>) };
  } catch {
    return FRESH;
  }
}

export function remember(team: string, change: Partial<Memory>): void {
  const memory = { ...recall(team), ...change };
  try {
    localStorage.setItem(key(team), JSON.stringify(memory));
  } catch {
    unstored.set(team, memory);
  }
}
