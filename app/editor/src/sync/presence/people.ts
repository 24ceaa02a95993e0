/** Derives the people list from awareness states, with one entry per account however many tabs it has open. */
import type { Person } from "../../base/contract/contract.ts";

/** A client's awareness state. Stock Yjs clients read `user.color` and `user.colorLight`. */
export interface Presence {
  user?: { account?: string; name?: string; color?: string; colorLight?: string };
  /** Their selection, as relative positions in JSON. */
  cursor?: { anchor: unknown; head: unknown } | null;
  idle?: boolean;
}

/** The avatar hues (`style/components/avatar.css`), so that a caret matches its owner's avatar. */
const HUES = [25, 65, 110, 155, 200, 245, 290, 340] as const;
/** Names are untrusted input, so they are truncated. */
const MAX_NAME_LENGTH = 60;

/** Derives a colour from the end of the account id, like its avatar. White text on it has a contrast of at least 4.5:1 in both themes. */
export function colourOf(account: string): string {
  const last = account.charCodeAt(account.length - 1) || 0;
  const digit = Number.parseInt(account.slice(-1), 16);
  const hue = HUES[(Number.isNaN(digit) ? last : digit) % HUES.length];
  return `oklch(0.5 0.13 ${hue})`;
}

export function displayName(state: Presence): string {
  const name = typeof state.user?.name === "string" ? state.user.name.trim() : "";
  return name === "" ? "Someone" : name.slice(0, MAX_NAME_LENGTH);
}

/** The people list: me first, then by name. */
export function listPeople(states: ReadonlyMap<number, Presence>, me: number): Person[] {
  const people = new Map<string, Person>();
  for (const [client, state] of states) {
    if (client !== me && !state.user) continue;
    const account = typeof state.user?.account === "string" ? state.user.account : `client ${client}`;
    const [idle, inText] = [state.idle === true, Boolean(state.cursor)];
    const seen = people.get(account);
    if (seen) {
      seen.me ||= client === me;
      seen.idle &&= idle;
      seen.inText ||= inText;
    } else {
      people.set(account, { account, name: displayName(state), colour: colourOf(account), me: client === me, idle, inText });
    }
  }
  return [...people.values()].sort((a, b) => Number(b.me) - Number(a.me) || a.name.localeCompare(b.name));
}
