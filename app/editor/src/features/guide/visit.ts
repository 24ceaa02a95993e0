/** Who is visiting the sample, and where. */
import { rpc } from "../../base/net/rpc.ts";

export interface Visitor {
  /** The sample team's id. */
  team: string;
  slug: string;
  /** The account and the name of whoever loaded the sample. */
  account: string;
  name: string;
  /** Whether they continue as a sample person. */
  isActing: boolean;
  /** The slug of another team in which they may write. */
  ownTeam: string | null;
}

export interface Visit extends Visitor {
  /** The page on the screen. */
  path: string;
}

/** Returns null unless the user has a sample that can still be played. Throws if the server cannot be asked. */
export async function loadVisitor(): Promise<Visitor | null> {
  const me = await rpc("accounts/me", {});
  const active = me?.teams.filter(({ state }) => state === "active") ?? [];
  const sample = active.find(({ slug }) => slug === me?.sample?.team);
  if (!me || !sample) return null;
  const own = active.find((team) => team !== sample && ["editor", "admin"].includes(team.role));
  const isActing = "as" in document.documentElement.dataset;
  return { team: sample.team, slug: sample.slug, account: me.account, name: me.name, isActing, ownTeam: own?.slug ?? null };
}
