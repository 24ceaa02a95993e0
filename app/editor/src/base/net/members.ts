/** Loads a team's members page by page. */
import type * as Rust from "../contract/generated.ts";
import { rpc, toForm } from "./rpc.ts";

/** That is 500 people. The rest can be found on the People page. */
const MAX_PAGES = 10;

export type Member = Pick<Rust.Member, "account" | "name" | "email" | "role">;

/** Fetches the members, calling `onPage` as each page arrives. */
export async function fetchMembers(team: string, signal: AbortSignal | undefined, onPage: (members: readonly Member[]) => void): Promise<void> {
  let form = toForm({ team });
  for (let page = 0; page < MAX_PAGES; page++) {
    const { items, next } = await rpc("teams/members", form, signal);
    onPage(items);
    if (next === null) return;
    form = toForm({ team, after: next } satisfies Rust.ListMembers);
  }
}

/** Returns the first letters of a name's first and last words, like the Rust avatar component. */
export function initials(name: string): string {
  const text = name.split(/\s+/).filter(Boolean);
  const letters = [text[0], text.length > 1 ? text.at(-1) : undefined].map((word) => [...(word ?? "")][0] ?? "");
  return letters.join("").toUpperCase();
}

/** Returns the index of an account's avatar colour (`style/components/avatar.css`). */
export function hueOf(account: string): number {
  const digit = Number.parseInt(account.slice(-1), 16);
  return (Number.isNaN(digit) ? 0 : digit) % 8;
}
