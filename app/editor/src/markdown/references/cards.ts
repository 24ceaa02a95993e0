/** Fetches and caches summaries of referenced designs, batching lookups into one request. */
import type { DesignCard, Stage } from "../../base/contract/generated.ts";
import { rpc } from "../../base/net/rpc.ts";

/** A design's state changes only a few times in its life. */
const CACHE_TTL_MS = 60_000;
const BATCH_DELAY_MS = 20;
/** The server's limit. */
const MAX_BATCH = 100;

interface CacheEntry {
  card: Promise<DesignCard | null>;
  at: number;
}

export class DesignCardCache {
  static readonly #teams = new Map<string, DesignCardCache>();

  /** Returns the cache for a team slug. */
  static forTeam(team: string): DesignCardCache {
    const known = DesignCardCache.#teams.get(team) ?? new DesignCardCache(team);
    DesignCardCache.#teams.set(team, known);
    return known;
  }

  readonly #team: string;
  readonly #entries = new Map<number, CacheEntry>();
  #queued = new Map<number, (card: DesignCard | null) => void>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  private constructor(team: string) {
    this.#team = team;
  }

  /** Resolves to null if the design does not exist, the user cannot read it, or the request fails. */
  get(number: number): Promise<DesignCard | null> {
    const known = this.#entries.get(number);
    if (known && Date.now() - known.at < CACHE_TTL_MS) return known.card;
    const card = new Promise<DesignCard | null>((resolve) => this.#queued.set(number, resolve));
    this.#entries.set(number, { card, at: Date.now() });
    this.#timer ??= setTimeout(() => this.#flush(), BATCH_DELAY_MS);
    return card;
  }

  #flush(): void {
    this.#timer = undefined;
    const wanted = [...this.#queued];
    this.#queued = new Map();
    for (let from = 0; from < wanted.length; from += MAX_BATCH) void this.#fetchBatch(wanted.slice(from, from + MAX_BATCH));
  }

  async #fetchBatch(wanted: [number, (card: DesignCard | null) => void][]): Promise<void> {
    try {
      const cards = await rpc("designs/cards", { team: this.#team, numbers: wanted.map(([number]) => number) });
      const found = new Map(cards.map((card) => [card.number, card]));
      for (const [number, resolve] of wanted) resolve(found.get(number) ?? null);
    } catch {
      // Failures are not cached.
      for (const [number, resolve] of wanted) {
        this.#entries.delete(number);
        resolve(null);
      }
    }
  }
}

/** As in `app/src/components/ui/badge.rs`. */
const TONES: Readonly<Record<Stage, string>> = { in_review: "warning", changes_requested: "danger", ready: "accent", accepted: "success", implemented: "success" };

/** Returns the label and the CSS class of a design's badge. */
export function stageBadge(stage: Stage): { label: string; tone: string } {
  return { label: toLabel(stage), tone: TONES[stage] ?? "" };
}

/** Returns the status label of the newest open proposal to change an accepted design, or null if there is none. */
export function proposalLabel({ state, proposal, status, awaited }: Pick<DesignCard, "state" | "proposal" | "status" | "awaited">): string | null {
  if (proposal === null || state === "proposed") return null;
  return state === "superseded" || state === "withdrawn" ? "Paused" : toLabel(awaited ? proposal[1] : (status?.[1] ?? proposal[1]));
}

function toLabel(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1).replace("_", " ");
}
