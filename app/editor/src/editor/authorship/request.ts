/** The authorship request. Only the server can map Yjs clients to accounts. */
import type { Authorship } from "../../base/contract/generated.ts";
import { rpc } from "../../base/net/rpc.ts";
import type { Contribution } from "./contributions.ts";

const TIMEOUT_MS = 15_000;

/** One author's share of the passage. The server lists the largest first. */
export type AuthorShare = Authorship;

/** Throws if the request fails. */
export async function fetchAuthors(proposal: string, passage: Contribution[]): Promise<AuthorShare[]> {
  const parts = await rpc("timeline/who_wrote", { proposal, passage }, AbortSignal.timeout(TIMEOUT_MS));
  if (!Array.isArray(parts)) throw new Error("unexpected response from the server");
  return parts;
}
