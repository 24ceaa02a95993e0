/** Searches the designs of the user's teams as they type. */
import type { SearchResults } from "../../base/contract/generated.ts";
import { rpc, RpcError, type RpcFailure } from "../../base/net/rpc.ts";
import type { PaletteItem } from "./item.ts";
import { allResultsItems, designItem, resultItem } from "./results.ts";
import type { Team } from "../../base/session/teams.ts";

/** Short enough to feel immediate, and long enough that a quickly typed word is one request. It also keeps typing below the limit on searches. */
const DEBOUNCE_MS = 150;
/** Each team's recently changed designs cost one request. */
const MAX_RECENT_TEAMS = 3;
const TOO_MANY = 429;

export interface Answer {
  /** Best first. */
  results: readonly PaletteItem[];
  /** The rows that lead to each team's list. */
  all: readonly PaletteItem[];
  totals: SearchResults["teams"];
  corrections: SearchResults["corrections"];
  incomplete: SearchResults["incomplete"];
}

const NOTHING: Answer = { results: [], all: [], totals: [], corrections: [], incomplete: null };

export class DesignSearch {
  /** While `loading`, it is that of an earlier query, so that the list does not flicker. */
  answer = NOTHING;
  loading = false;
  /** Why the last search failed. */
  failure: RpcFailure | null = null;

  readonly #teams: readonly Team[];
  readonly #onChange: () => void;
  readonly #cache = new Map<string, Answer>();
  readonly #known = new Map<string, PaletteItem>();
  #request: AbortController | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Sends the search that waits for typing to pause. */
  #send: (() => void) | null = null;

  constructor(teams: readonly Team[], onChange: () => void) {
    this.#teams = teams;
    this.#onChange = onChange;
  }

  /** The recently changed designs, and all found so far. */
  get known(): PaletteItem[] {
    return [...this.#known.values()];
  }

  /** Fetches the recently changed designs. A failure is left to the first search to report. */
  async loadRecent(signal: AbortSignal): Promise<void> {
    const list = async ({ slug }: Team) => (await rpc("designs/active", { team: slug }, signal)).map((design) => designItem(design, slug, this.#teams));
    const lists = await Promise.all(this.#teams.slice(0, MAX_RECENT_TEAMS).map((team) => list(team).catch(() => [])));
    for (const item of lists.flat()) this.#known.set(item.id, item);
    this.#onChange();
  }

  /** Starts a search and cancels the previous one. With `exact`, no word is corrected. */
  search(query: string, exact = false): void {
    this.stop();
    this.failure = null;
    const ready = query.trim() === "" || this.#teams.length === 0 ? NOTHING : this.#cache.get(`${exact} ${query}`);
    // The rows that lead to the lists can be chosen before the answer comes, so their links have the new words at once.
    this.answer = ready ?? { ...this.answer, all: allResultsItems(this.answer.totals, query, exact, this.#teams) };
    this.loading = ready === undefined;
    if (!this.loading) return;
    this.#send = () => void this.#fetch(query, exact);
    this.#timer = setTimeout(() => this.hurry(), DEBOUNCE_MS);
  }

  /** Searches now, without waiting for typing to pause. */
  hurry(): void {
    this.#send?.();
    this.#send = null;
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#send = null;
    this.#request?.abort();
  }

  async #fetch(query: string, exact: boolean): Promise<void> {
    const { signal } = (this.#request = new AbortController());
    const teams = this.#teams;
    try {
      const found = await rpc("search/teams", { teams: teams.map(({ slug }) => slug), query, exact }, signal);
      if (signal.aborted) return;
      this.answer = { results: found.items.map((result) => resultItem(result, teams)), all: allResultsItems(found.teams, query, exact, teams), totals: found.teams, corrections: found.corrections, incomplete: found.incomplete };
      if (found.incomplete?.reason !== "indexing") this.#cache.set(`${exact} ${query}`, this.answer);
      for (const item of found.items.map(({ design, team }) => designItem(design, team, teams))) this.#known.set(item.id, item);
    } catch (error) {
      if (signal.aborted) return;
      // The account's scripts or other tabs have used up its searches for the moment.
      if (error instanceof RpcError && error.answer?.status === TOO_MANY) {
        this.#timer = setTimeout(() => void this.#fetch(query, exact), Math.max(1, error.answer.retryAfter) * 1000);
        return;
      }
      this.answer = NOTHING;
      this.failure = error instanceof RpcError ? error.failure : "failed";
    }
    this.loading = false;
    this.#onChange();
  }
}
