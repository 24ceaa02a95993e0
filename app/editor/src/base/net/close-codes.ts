/** The server's WebSocket close codes and how the client reacts to each. */
import type { Refusal } from "../contract/contract.ts";

export type CloseAction =
  /** Reconnect after `minDelay` ms plus up to `jitter` ms. */
  | { action: "reconnect"; minDelay: number; jitter: number }
  /** The document is over its size limit, so reconnecting would fail again. */
  | { action: "too-large" }
  /** The user has no access. */
  | { action: "refused"; reason: Refusal };

/** Reads a close code (RFC 6455, section 7.4; 4000 and above are ours). */
export function closeActionFor(code: number): CloseAction {
  switch (code) {
    case 4401:
      return { action: "refused", reason: "signed-out" };
    case 4403:
      return { action: "refused", reason: "access" };
    case 4404:
      return { action: "refused", reason: "gone" };
    case 4413:
      return { action: "too-large" };
    case 4529:
      return { action: "reconnect", minDelay: 10_000, jitter: 10_000 };
    case 1012:
      // A restart disconnects everyone together, so spread out the reconnects.
      return { action: "reconnect", minDelay: 200, jitter: 3_000 };
    default:
      return { action: "reconnect", minDelay: 0, jitter: 0 };
  }
}
