/** Tells a closing page, which cannot wait for IndexedDB, whether any tab has removed a copy. It does not record which. */

const KEY = "quorum.last-removal";

export function noteRemoval(): void {
  try {
    localStorage.setItem(KEY, String(Math.random()));
  } catch {
    // What a closing page then leaves is found by `storedProposals`.
  }
}

/** Returns a value that changes with each removal, or with each call if that cannot be known. */
export function lastRemoval(): string {
  try {
    return localStorage.getItem(KEY) ?? "";
  } catch {
    return String(Math.random());
  }
}
