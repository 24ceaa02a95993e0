/** Asks the browser not to evict our storage, which it may otherwise do when the disk is short of space or the site has not been visited for a while. */

const ASKED_KEY = "asked to persist";

let hasAsked = false;

/** Called when something was stored. Asks once for each browser, because Firefox shows a prompt. Settings can ask again. */
export function persistOnce(): void {
  if (hasAsked) return;
  hasAsked = true;
  try {
    if (localStorage.getItem(ASKED_KEY) !== null) return;
    localStorage.setItem(ASKED_KEY, "1");
  } catch {
    // Storage that is too full to remember the question needs the answer most.
  }
  void persist();
}

/** Resolves to whether the browser agreed. */
export async function persist(): Promise<boolean> {
  try {
    return await navigator.storage.persist();
  } catch {
    return false;
  }
}

export async function isPersistent(): Promise<boolean> {
  try {
    return await navigator.storage.persisted();
  } catch {
    return false;
  }
}
