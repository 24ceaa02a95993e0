/** The people and groups of a team that can be mentioned. */
import { rpc, toForm } from "../../base/net/rpc.ts";
import { createEl, createIcon } from "../../base/dom/dom.ts";
import { hueOf, initials, fetchMembers } from "../../base/net/members.ts";
import { match } from "../../base/matching/match.ts";

/** Matches a partly typed name of up to four words. */
const QUERY = /(?:^|[\s([>*_])@((?:[\p{L}\p{N}][\p{L}\p{M}\p{N}'’.-]*(?: [\p{L}\p{N}][\p{L}\p{M}\p{N}'’.-]*){0,3} ?)?)$/u;
const MAX_OPTIONS = 8;
/** Team membership changes rarely. */
const CACHE_TTL_MS = 300_000;

export interface MentionTarget {
  name: string;
  /** Distinguishes targets with the same name. */
  detail: string;
  /** The anchor on the team's People page. */
  anchor: string;
  /** Absent for groups. */
  account?: string;
}

let cache: { team: string; at: number; targets: Promise<readonly MentionTarget[]> } | null = null;

export function loadMentionTargets(team: string): Promise<readonly MentionTarget[]> {
  if (cache?.team === team && Date.now() - cache.at < CACHE_TTL_MS) return cache.targets;
  const request = Promise.all([loadPeople(team), loadGroups(team)]).then((all) => all.flat());
  // A failed request is not cached.
  request.catch(() => (cache = null));
  cache = { team, at: Date.now(), targets: request };
  return request;
}

async function loadPeople(team: string): Promise<MentionTarget[]> {
  const all: MentionTarget[] = [];
  await fetchMembers(team, undefined, (members) => {
    all.push(...members.map(({ account, name, role }) => ({ name, detail: role, anchor: `person-${account}`, account })));
  });
  return all;
}

async function loadGroups(team: string): Promise<MentionTarget[]> {
  const all = await rpc("groups/list", toForm({ team }));
  // Mentioning an empty group would notify no one.
  const some = all.filter(({ members }) => members.length > 0);
  return some.map(({ id, name, members }) => ({ name, detail: `group of ${members.length}`, anchor: `group-${id}` }));
}

/** Returns the partly typed name at the end of a line, or null. */
export function mentionQuery(line: string): string | null {
  return QUERY.exec(line.slice(-100))?.[1] ?? null;
}

/** Returns the best matches first, with ties sorted by name. */
export function rankTargets(targets: readonly MentionTarget[], typed: string): MentionTarget[] {
  const found = targets.flatMap((target) => {
    const score = match(typed, target.name)?.score;
    return score === undefined ? [] : [{ target, score: typed === "" ? 0 : score }];
  });
  found.sort((a, b) => b.score - a.score || a.target.name.localeCompare(b.target.name));
  return found.slice(0, MAX_OPTIONS).map(({ target }) => target);
}

/** Returns a person's avatar or the generic group icon. */
export function renderAvatar({ account, name }: MentionTarget): HTMLElement {
  const avatar = account === undefined ? createEl("span", "avatar small") : createEl("span", `avatar small hue-${hueOf(account)}`, initials(name));
  if (account === undefined) avatar.append(createIcon("users"));
  avatar.setAttribute("aria-hidden", "true");
  return avatar;
}
