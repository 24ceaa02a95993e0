/** The people in the user's teams, fetched on the first query. */
import { fetchMembers, type Member } from "../../base/net/members.ts";
import { navigateToAnchor } from "./navigate.ts";
import type { PaletteItem } from "./item.ts";
import type { Team } from "../../base/session/teams.ts";

/** Lists each person once, under the first team that has them. */
export class PeopleSearch {
  results: readonly PaletteItem[] = [];

  readonly #teams: readonly Team[];
  readonly #onChange: () => void;
  readonly #closed = new AbortController();
  #requested = false;

  constructor(teams: readonly Team[], onChange: () => void) {
    this.#teams = teams;
    this.#onChange = onChange;
  }

  /** Fetches the people, unless already done. */
  load(): void {
    if (this.#requested) return;
    this.#requested = true;
    // Other results still work, and the design search reports network errors.
    void this.#fetch().catch(() => (this.#requested = false));
  }

  stop(): void {
    this.#closed.abort();
  }

  async #fetch(): Promise<void> {
    const known = new Map<string, PaletteItem>();
    for (const team of this.#teams) {
      await fetchMembers(team.slug, this.#closed.signal, (members) => {
        for (const member of members) if (!known.has(member.account)) known.set(member.account, toItem(member, team));
        this.results = [...known.values()];
        this.#onChange();
      });
    }
  }
}

function toItem({ account, name, email }: Member, team: Team): PaletteItem {
  const href = `/teams/${team.slug}/people#person-${account}`;
  const run = () => void navigateToAnchor(href);
  return { id: `person ${account}`, group: "People", label: name, detail: email, keywords: team.name, icon: "user", href, run };
}
