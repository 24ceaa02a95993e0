/** The request that sends suggestions to the server. */
import type { Suggest, SuggestionInput, SuggestionSaveResult } from "../../base/contract/generated.ts";
import { withActor } from "../../base/net/acting.ts";
import type { Refusal, SuggestedEdit } from "../../base/contract/contract.ts";
import { reportProxyLimit } from "../../base/net/proxy-limit.ts";
import { type Operation, readFailure, rpc, toForm } from "../../base/net/rpc.ts";

const TIMEOUT_MS = 30_000;

/** A suggestion's current state. Empty edits withdraw it. */
export type Suggestion = SuggestionInput;

/** An edit's text without its position. */
export type EditText = Pick<SuggestedEdit, "original" | "replacement">;

export interface Decision {
  /** False if it was rejected or withdrawn. */
  accepted: boolean;
  /** Its edits at the time of the decision. */
  edits: readonly EditText[];
}

/** The server's result for one suggestion: stored, position unknown, or already decided. */
export type SuggestResult = "kept" | "outdated" | Decision;

/** Why one suggestion is refused: it is invalid, or there are too many threads. */
export type SuggestionProblem = "unfit" | "crowded";

/** A refusal that retrying would not change. */
export class RefusedError extends Error {
  /** `problem` is set if the refusal is about one suggestion rather than the user or the proposal. */
  constructor(
    readonly reason: Refusal,
    readonly problem: SuggestionProblem | null = null,
  ) {
    super(`suggestions are refused: ${reason}`);
  }
}

/** By HTTP status (`AppError`). */
const REASONS: Readonly<Record<number, Refusal>> = { 401: "signed-out", 403: "role", 404: "gone", 409: "closed", 413: "role", 422: "role" };
/** By HTTP status or conflict code. */
const PROBLEMS: Readonly<Record<string, SuggestionProblem>> = { 413: "unfit", 422: "unfit", taken: "unfit", "too-many-threads": "crowded" };

/** Sends suggestions and returns their results in order. Throws `RefusedError`, or any other error if a retry may help. */
export async function postSuggestions(proposal: string, suggested: Suggestion[], account?: string): Promise<SuggestResult[]> {
  const response = await fetch(withActor("/rpc/suggestions/suggest" satisfies `/rpc/${Operation}`, account), {
    method: "POST",
    headers: { "Content-Type": "application/json", Accept: "application/json" },
    body: JSON.stringify({ proposal, suggested } satisfies Suggest),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  reportProxyLimit(response);
  const reason = REASONS[response.status];
  if (reason) throw new RefusedError(reason, PROBLEMS[(await readFailure(response)).code ?? response.status] ?? null);
  if (!response.ok) throw new Error(`the server answered ${response.status}`);
  const results: unknown = await response.json();
  if (!isResultList(results, suggested.length)) throw new Error("unexpected response from the server");
  const decisions = results.includes("decided") ? await fetchDecisions(proposal) : null;
  return results.map((result, n) => (result === "decided" ? (decisions?.get(suggested[n]!.thread) ?? { accepted: false, edits: [] }) : result));
}

/** Fetches decisions directly. The page's list arrives later and omits suggestions whose text is gone. */
async function fetchDecisions(proposal: string): Promise<Map<string, Decision>> {
  const threads = await rpc("threads/list", toForm({ proposal }));
  return new Map(threads.flatMap(({ id, suggestion }) => (suggestion ? [[id, { accepted: suggestion.state === "accepted", edits: suggestion.edits }]] : [])));
}

function isResultList(value: unknown, length: number): value is SuggestionSaveResult[] {
  return Array.isArray(value) && value.length === length && value.every((one) => one === "kept" || one === "decided" || one === "outdated");
}
