/** Tells a proxy that drops WebSockets from an outage. A script cannot see why a socket has failed. */

/** A proxy may also hold a request without answering. */
const TIMEOUT_MS = 10_000;

let hasOpened = false;
let verdict: Promise<boolean> | null = null;

/** Records that sockets get through, so that later losses cost no requests. */
export function socketOpened(): void {
  hasOpened = true;
}

/** Returns whether the server answers requests while no socket reaches it. */
export async function areSocketsBlocked(): Promise<boolean> {
  if (hasOpened || !navigator.onLine || document.documentElement.hasAttribute("data-offline")) return false;
  verdict ??= probe();
  const isBlocked = await verdict;
  if (!isBlocked) verdict = null;
  return isBlocked && !hasOpened;
}

/** Asks before and after the socket, because the server may be starting or stopping. */
async function probe(): Promise<boolean> {
  return (await isReady()) && !(await opensSocket()) && isReady();
}

async function isReady(): Promise<boolean> {
  try {
    const response = await fetch("/readyz", { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
    return (await response.text()) === "ready";
  } catch {
    return false;
  }
}

/** This socket needs no account and counts against no limit. The server closes it. */
function opensSocket(): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}/readyz/socket`);
    const timer = setTimeout(() => socket.close(), TIMEOUT_MS);
    socket.onopen = socketOpened;
    socket.onclose = (): void => {
      clearTimeout(timer);
      resolve(hasOpened);
    };
  });
}
