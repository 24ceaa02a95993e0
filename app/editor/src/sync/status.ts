/** Derives the status line's state in one pure function, so that its truth table can be tested. */
import type { Mode, Refusal, Status } from "../base/contract/contract.ts";

export interface SyncState {
  /** `connecting` is the first attempt, and `lost` means retrying after a failure. */
  link: "connecting" | "open" | "lost";
  /** Whether the server's text has arrived on this connection. */
  synced: boolean;
  mode: Mode;
  /** The document is over the server's size limit. This is final. */
  tooLarge: boolean;
  /** Why the server refuses text edits, if it does. */
  refused: Refusal | null;
  /** Why the server refuses suggestions, if it does. */
  suggestionsRefused: Refusal | null;
  /** The server has reported that it cannot write to disk in time. */
  degraded: boolean;
  /** The number of unacknowledged edits. */
  edits: number;
  /** The number of unacknowledged suggestions. */
  suggestions: number;
  /** The user typed a moment ago. */
  typing: boolean;
  /** The oldest edit has waited unusually long, or suggestions had to be resent. */
  late: boolean;
}

/** Returns why the user's changes are refused, or null. */
export function refusalOf(state: SyncState): Refusal | null {
  if (state.refused !== null) return state.refused;
  if (state.mode === "reading" && state.edits > 0) return "role";
  // Refused earlier suggestions do not block writing.
  return state.mode === "writing" || state.suggestions === 0 ? null : state.suggestionsRefused;
}

/** The first matching rule wins. "saved" requires every local change to be on the server's disk. */
export function statusOf(state: SyncState): Status {
  const pending = state.edits + state.suggestions;
  if (state.tooLarge) return "too-large";
  if (refusalOf(state) !== null) return "refused";
  if (state.link === "lost") return "offline";
  if (pending > 0 && state.late) return "not-on-server";
  if (state.link === "connecting" || !state.synced) return pending > 0 ? "saving" : "connecting";
  if (state.degraded) return "not-on-server";
  if (pending > 0) return "saving";
  if (state.mode === "reading") return "read-only";
  return state.typing ? "saving" : "saved";
}
