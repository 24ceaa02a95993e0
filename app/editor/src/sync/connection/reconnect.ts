/**
 * Restores presence after a reconnect. Yjs accepts only awareness states newer than the last it saw, even from departed clients. Without this, returning
 * users stay invisible until they move their caret, or for 15 seconds.
 */
import { removeAwarenessStates, type Awareness } from "y-protocols/awareness";

/** Removes other clients and their clocks, so that the server's states are accepted after reconnecting. */
export function clearRemoteStates(awareness: Awareness, origin: unknown): void {
  const others = [...awareness.getStates().keys()].filter((client) => client !== awareness.clientID);
  removeAwarenessStates(awareness, others, origin);
  for (const client of awareness.meta.keys()) if (client !== awareness.clientID) awareness.meta.delete(client);
}

/** Republishes the local state for clients that saw this user leave. */
export function republishLocalState(awareness: Awareness): void {
  const state = awareness.getLocalState();
  if (state !== null) awareness.setLocalState(state);
}
