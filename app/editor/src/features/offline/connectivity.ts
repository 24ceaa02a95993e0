/** Detects when the server is reachable again. */

/** Polled while the page is visible, because no event fires when only the server comes back. */
const POLL_MS = 10_000;
const TIMEOUT_MS = 8_000;
/** The minimum time between automatic reloads, to avoid a reload loop. */
const RELOAD_INTERVAL_MS = 60_000;

/** Calls `reached` once, when the server responds. */
export function whenServerReachable(reached: () => void): void {
  let ended = false;
  const end = (): void => {
    ended = true;
    clearInterval(timer);
    removeEventListener("online", check);
    document.removeEventListener("visibilitychange", check);
  };
  const check = (): void => {
    if (ended || !navigator.onLine || document.visibilityState === "hidden") return;
    void isServerUp().then((isUp) => {
      if (!isUp || ended) return;
      end();
      reached();
    });
  };
  const timer = setInterval(check, POLL_MS);
  addEventListener("online", check);
  document.addEventListener("visibilitychange", check);
  check();
}

/** Updates the badge at the top of the page. */
export function showOnlineBadge(): void {
  const badge = document.querySelector<HTMLElement>("[data-state]");
  badge?.replaceChildren("Online");
  badge?.classList.replace("warning", "success");
}

/** Whether Quorum itself responds, rather than a proxy or captive portal. */
async function isServerUp(): Promise<boolean> {
  try {
    const response = await fetch("/healthz", { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
    return response.ok && response.headers.has("x-request-id");
  } catch {
    return false;
  }
}

/** Reloads the page unless that was just tried. Returns whether it reloads. */
export function reloadOnce(): boolean {
  const last = Number(sessionStorage.getItem("left") ?? 0);
  if (Date.now() - last < RELOAD_INTERVAL_MS) return false;
  sessionStorage.setItem("left", String(Date.now()));
  location.reload();
  return true;
}
