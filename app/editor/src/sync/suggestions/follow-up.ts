/** Follow-up suggestions, made of whatever was typed on a suggestion after the version that was decided. */
import type { EditText } from "./request.ts";

/** Derives the follow-up's id from the original's, so that several tabs or a reloaded page create only one. */
export function followUpId(id: string): string {
  const end = (Number.parseInt(id.slice(-8), 16) + 1) >>> 0;
  return id.slice(0, -8) + end.toString(16).padStart(8, "0");
}

/** Returns the edits that are not in `before`. */
export function editsNotIn<E extends EditText>(edits: readonly E[], before: readonly EditText[]): E[] {
  return edits.filter((edit) => !before.some((other) => other.original === edit.original && other.replacement === edit.replacement));
}
