/** Tells the service worker which release a page uses, so that its files stay cached. */

/** Holds a lock named after the script for the life of the page. The worker keeps every release that has such a lock. */
export function lockRelease(script: string): void {
  if (!("locks" in navigator)) return;
  void navigator.locks.request(`quorum ${new URL(script).pathname}`, { mode: "shared" }, () => new Promise(() => undefined));
}
