/** Searches the designs of the user's teams as they type. */
import { rpc, RpcError, type Page, type RpcFailure } from "../net/rpc.ts";
import { stateLabel } from "../references/cards.ts";
import { designUrl, designName } from "../references/names.ts";
import { navigate } from "./navigate.ts";
import type { PaletteItem, Segment } from "./item.ts";
import type { Team } from "./teams.ts";

/** Short enough to feel immediate, and long enough that a quickly typed word is one request. */
const DEBOUNCE_MS = 150;
/** Each team costs one request. Designs of further teams can be found on their own pages. */
const MAX_TEAMS = 8;

/** The fields used from the rows of `designs/list` (`crates/model/src/library/design.rs`). */
interface DesignSummary {
  number: number;
  title: string;
  state: string;
  current: { status: string } | null;
  hits: { kind: "title" | "text" | "decision" | "thread"; snippet: string; link: string }[];
}

const HIT_LABELS = { title: "", text: "", decision: "Decision: ", thread: "Comment: " } as const;

export class DesignSearch {
  /** The latest results, best first. */
  results: readonly PaletteItem[] = [];
  loading = false;
  /** Why the last search failed. */
  failure: RpcFailure | null = null;

  readonly #teams: readonly Team[];
  readonly #onChange: () => void;
  readonly #cache = new Map<string, readonly PaletteItem[]>();
  #request: AbortController | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(teams: readonly Team[], onChange: () => void) {
    this.#teams = teams.slice(0, MAX_TEAMS);
    this.#onChange = onChange;
  }

  /** All designs found so far. */
  get known(): PaletteItem[] {
    const known = new Map<string, PaletteItem>();
    // A snippet and its place apply only to the query that found them.
    for (const items of this.#cache.values()) for (const { snippet: _, ...item } of items) known.set(item.id, { ...item, run: () => navigate(item.id) });
    for (const item of this.results) known.set(item.id, item);
    return [...known.values()];
  }

  /** Starts a search and cancels the previous one. An empty query lists recently changed designs. */
  search(query: string): void {
    this.stop();
    this.failure = null;
    const cached = this.#cache.get(query);
    this.results = cached ?? [];
    this.loading = cached === undefined && this.#teams.length > 0;
    if (this.loading) this.#timer = setTimeout(() => void this.#fetch(query), query === "" ? 0 : DEBOUNCE_MS);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#request?.abort();
  }

  async #fetch(query: string): Promise<void> {
    const { signal } = (this.#request = new AbortController());
    try {
      const lists = await Promise.all(this.#teams.map((team) => this.#fetchTeam(team, query, signal)));
      this.#cache.set(query, (this.results = lists.flat()));
    } catch (error) {
      if (signal.aborted) return;
      this.failure = error instanceof RpcError ? error.failure : "failed";
    }
    this.loading = false;
    this.#onChange();
  }

  async #fetchTeam(team: Team, search: string, signal: AbortSignal): Promise<PaletteItem[]> {
    const { items } = await rpc<Page<DesignSummary>>("designs/list", { team: team.slug, filter: { search } }, signal);
    return items.map((design) => toItem(design, team, this.#teams.length > 1));
  }
}

function toItem({ number, title, state, current, hits: [hit] }: DesignSummary, team: Team, several: boolean): PaletteItem {
  const href = designUrl(team.slug, number);
  const word = stateLabel({ state }, current?.status);
  return {
    id: href,
    group: "Designs",
    label: title,
    before: designName(number),
    detail: several ? `${word} · ${team.name}` : word,
    icon: "file-text",
    ...(hit ? { snippet: parseSnippet(HIT_LABELS[hit.kind] + hit.snippet) } : {}),
    href,
    run: () => navigate(hit?.link ?? href),
  };
}

/** Splits the server's snippet, escaped HTML with `<mark>` elements, into segments. */
function parseSnippet(html: string): Segment[] {
  const { body } = new DOMParser().parseFromString(html, "text/html");
  return [...body.childNodes].map((node) => ({ text: node.textContent ?? "", marked: node instanceof HTMLElement && node.localName === "mark" }));
}
