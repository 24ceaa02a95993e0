/** Shared labels for offline copies. */
import type { PageEvent } from "../../base/contract/contract.ts";

type StatusEvent = Extract<PageEvent, { type: "status" }>;

/** "1 change", "3 changes". */
export function pluralise(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Returns the status line's text. It must match the status line component in `app/src/components`. */
export function statusLabel({ status, pending, suggestions, kept, reason }: StatusEvent): string {
  const noun = suggestions === pending ? "suggestion" : "change";
  const withChanges = (state: string): string => {
    if (kept === null && pending > 0) return `${state}, ${pluralise(pending, noun)} only in this page`;
    return kept !== null && kept > 0 ? `${state}, ${pluralise(kept, noun)} kept on this device` : state;
  };
  switch (status) {
    case "connecting":
      return pending > 0 ? withChanges("Connecting") : "Connecting…";
    case "saving":
      return "Saving…";
    case "saved":
      return "Saved";
    case "not-on-server":
      return withChanges("Not on the server yet");
    case "offline":
      return withChanges("Offline");
    case "read-only":
      return "Read only";
    case "too-large":
      return "Too large, not saved";
    case "refused":
      if (pending > 0) return withChanges("Not saved");
      if (reason === "access" || reason === "gone") return "You no longer have access";
      return reason === "signed-out" ? "Signed out" : "Read only";
  }
}

/** Returns the tone of the status dot. */
export function statusTone({ status }: StatusEvent): string {
  if (status === "saved" || status === "read-only") return "calm";
  if (status === "connecting" || status === "saving") return "busy";
  return status === "not-on-server" || status === "offline" ? "warning" : "danger";
}

/** "less than 1 KB", "12 KB", "1.4 MB". */
export function formatSize(bytes: number): string {
  if (bytes < 1_000) return "less than 1 KB";
  return bytes < 1_000_000 ? `${Math.round(bytes / 1_000)} KB` : `${(bytes / 1_000_000).toFixed(1)} MB`;
}
