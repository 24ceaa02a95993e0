/** Which design `D-7` means on this page. A design that was moved keeps the meaning of the names that came with it. */
import { type Output, rpc } from "../../base/net/rpc.ts";
import { currentTeam, teamsOnPage } from "../../base/session/teams.ts";
import type { DesignPlace } from "./names.ts";

type CarriedNames = Output<"designs/carried_names">;

/** By team and number. An answer stays usable, because a design that moves on leaves a page that leads there. */
const cache = new Map<string, Promise<CarriedNames>>();

export function currentDesign(): number | null {
  const found = /\/designs\/(\d+)/.exec(location.pathname);
  return found && Number(found[1]);
}

/** Resolves to null if the name leads nowhere or to a team that is not the user's, or if the request fails. */
export async function meaningOf(number: number): Promise<DesignPlace | null> {
  const [team, design] = [currentTeam(), currentDesign()];
  if (team === null) return null;
  const names: CarriedNames | null = design === null ? {} : await carriedNames(team, design).catch(() => null);
  if (names === null) return null;
  const carried = names[`d-${number}`];
  if (carried === undefined) return { team, number };
  return carried && (carried.team === team || teamsOnPage().some(({ slug }) => slug === carried.team)) ? carried : null;
}

function carriedNames(team: string, number: number): Promise<CarriedNames> {
  const key = `${team} ${number}`;
  const names = cache.get(key) ?? rpc("designs/carried_names", { team, number });
  cache.set(key, names);
  names.catch(() => cache.delete(key));
  return names;
}
