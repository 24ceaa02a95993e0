/** Change hints from the server, over one `/events` socket shared by the whole tab. */
import { connectionBlocked, connectionRestored, connectionLost } from "./connection-banner.ts";
import type { Closable } from "../contract/contract.ts";
import { isTyping, offerSignIn } from "../session/session-expiry.ts";
import { areSocketsBlocked } from "./blocked-sockets.ts";
import { ReconnectingSocket } from "./socket.ts";

/** Sent to listeners after a reconnect or a slow start, when hints may have been missed. */
const REFRESH_ALL = '{"noun":"all"}';
/** If the socket takes longer to open, everything is fetched again. */
const OPEN_TIMEOUT_MS = 500;
/** How long a hint is replayed to new listeners. */
const REPLAY_MS = 30_000;

/** Recent hints and when each last arrived. */
const recent = new Map<string, number>();
const listeners = new Set<(hint: string) => void>();
let socket: ReconnectingSocket | null = null;

/** Subscribes to hints (`Hint` as JSON) until closed. */
export function listen(onHint: (hint: string) => void): Closable {
  listeners.add(onHint);
  socket ??= connect();
  // The listener's data may have been fetched before these arrived.
  dropExpired();
  for (const hint of recent.keys()) queueMicrotask(() => listeners.has(onHint) && onHint(hint));
  return {
    close: () => {
      listeners.delete(onHint);
      if (listeners.size > 0) return;
      socket?.close();
      socket = null;
      connectionRestored();
    },
  };
}

function connect(): ReconnectingSocket {
  let wasLost = false;
  // The server counts back from when the request arrives, so this is the page's age at that point.
  const age = Math.ceil(performance.now()) + OPEN_TIMEOUT_MS;
  return new ReconnectingSocket({
    url: () => {
      const url = new URL("/events", location.href);
      url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
      // The server first replays changes made while the page loaded. After a reconnect everything is fetched anyway.
      if (!wasLost) url.searchParams.set("age", String(age));
      return url.href;
    },
    onOpen: () => {
      if (wasLost || performance.now() > age) broadcast(REFRESH_ALL);
      wasLost = false;
      connectionRestored();
    },
    onMessage: (data) => {
      if (typeof data === "string") broadcast(data);
    },
    onLost: () => {
      wasLost = true;
      connectionLost();
      void areSocketsBlocked().then((isBlocked) => isBlocked && connectionBlocked());
    },
    // Signed out or suspended. Pages find out on their next fetch.
    onEnded: () => {
      connectionRestored();
      if (!isTyping()) return broadcast(REFRESH_ALL);
      offerSignIn(() => {
        socket?.close();
        socket = listeners.size > 0 ? connect() : null;
        broadcast(REFRESH_ALL);
      });
    },
  });
}

function broadcast(hint: string): void {
  dropExpired();
  recent.set(hint, performance.now());
  for (const listener of [...listeners]) listener(hint);
}

function dropExpired(): void {
  for (const [hint, at] of recent) if (performance.now() - at > REPLAY_MS) recent.delete(hint);
}
