/** Locates other users in the text. */
import type { EditorView } from "@codemirror/view";
import type { Awareness } from "y-protocols/awareness";
import type * as Y from "yjs";

import { resolveCaret } from "./caret-position.ts";
import type { Presence } from "./people.ts";

/** The parts of an editor that presence needs. */
export interface Room {
  view: EditorView;
  text: Y.Text;
  awareness: Awareness;
}

/** A view position, `"here"` if present without a caret, or `"gone"`. */
export type UserLocation = number | "here" | "gone";

/** Locates an account, using its most recently updated window. */
export function locateUser({ view, text, awareness }: Room, account: string): UserLocation {
  let found: { at: UserLocation; priority: number } = { at: "gone", priority: -1 };
  for (const [client, state] of awareness.getStates() as Map<number, Presence>) {
    if (client === awareness.clientID || state.user?.account !== account) continue;
    const at = (state.cursor ? resolveCaret(view, text, state.cursor.head) : null) ?? "here";
    // A window with a caret wins over one without.
    const priority = (awareness.meta.get(client)?.lastUpdated ?? 0) + (at === "here" ? 0 : Number.MAX_SAFE_INTEGER / 2);
    if (priority > found.priority) found = { at, priority };
  }
  return found.at;
}
