/** The authorship request. Only the server can map Yjs clients to accounts. */
import { rpc } from "../../base/net/rpc.ts";
import type { Contribution } from "./contributions.ts";

const TIMEOUT_MS = 15_000;

export interface Author {
  /** Null if the account no longer exists. */
  id: string | null;
  name: string;
}

/** How text got into the document (`crates/model/src/writing/timeline.rs`). */
export type TextOrigin = "wrote" | "brought" | "put_back" | "accepted" | "unknown" | { suggested: Author };

/** One author's share of the passage. The server lists the largest first. */
export interface AuthorShare {
  who: Author | null;
  how: TextOrigin;
  /** UTF-16 units. */
  units: number;
  /** The earliest possible time, as RFC 3339, or null if unknown. */
  since: string | null;
}

/** Throws if the request fails. */
export async function fetchAuthors(proposal: string, passage: Contribution[]): Promise<AuthorShare[]> {
  const parts = await rpc<unknown>("timeline/who_wrote", { proposal, passage }, AbortSignal.timeout(TIMEOUT_MS));
  if (!Array.isArray(parts)) throw new Error("unexpected response from the server");
  return parts as AuthorShare[];
}
