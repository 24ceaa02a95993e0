/** Filters and orders palette items. */
import { GROUPS, searchText, type SearchHit, type Group, type PaletteItem, type Section } from "./item.ts";
import { match } from "../../base/matching/match.ts";

/** Query prefixes that restrict results to one group. */
export const PREFIXES: Readonly<Record<string, PaletteItem["group"]>> = { ">": "Actions", "#": "Headings", "@": "People" };

/** Items shown per group: with an empty query, with a query, and when restricted to that group. */
const LIMITS = { empty: { Recent: 5, Actions: 6, "Go to": 8, Designs: 5, Headings: 0, People: 0 }, typed: 4, results: 6, alone: 100 } as const;

/** Hidden keywords count less than visible text. */
const KEYWORD_WEIGHT = 0.6;
/** Recent choices are likely to be chosen again. */
const RECENT_BONUS = 4;

/** Splits the input into an optional group filter and the query. */
export function parseQuery(typed: string): { only: PaletteItem["group"] | null; query: string } {
  const only = PREFIXES[typed.charAt(0)] ?? null;
  return { only, query: (only ? typed.slice(1) : typed).trim() };
}

/** A match, and whether each typed word starts a word of the label, or spells its initials. */
type ScoredHit = SearchHit & { score: number; isClear: boolean };

/** The server's results, and whether the best of them has every word as it was typed. */
export interface Ranked {
  results: readonly PaletteItem[];
  isComplete: boolean;
}

/**
 * Returns the sections for the input. `recent` holds ids, newest first. Clear matches come before the designs whatever the server says, so
 * that Enter need not wait for the server. Only a design's number comes before them.
 */
export function rank(items: readonly PaletteItem[], typed: string, recent: readonly string[], ranked: Ranked = { results: [], isComplete: false }): Section[] {
  const { only, query } = parseQuery(typed);
  const candidates = only ? items.filter((item) => item.group === only) : items;
  if (query === "") return only ? section(only, candidates, LIMITS.alone) : defaultSections(items, recent);
  const hits = candidates.flatMap((item) => scoreItem(item, query, recent) ?? []).sort((a, b) => Number(b.isClear) - Number(a.isClear) || b.score - a.score);
  const groups = [...new Set(hits.map(({ item }) => item.group))].filter((group) => group !== "Designs");
  const sections = groups.map((group) => ({ group, hits: hits.filter(({ item }) => item.group === group).slice(0, only ? LIMITS.alone : LIMITS.typed) }));
  const designs = only ? [] : designHits(ranked.results, hits);
  if (designs.length === 0) return sections;
  const clear = sections.filter(({ hits: [best] }) => best!.isClear).length;
  const isLikely = ranked.isComplete || hits[0]?.item.group === "Designs";
  const at = namesDesign(query) ? 0 : isLikely ? clear : sections.length;
  return [...sections.slice(0, at), { group: "Designs", hits: designs }, ...sections.slice(at)];
}

/** Whether the first row stays first whatever the server finds. */
export function isSettled([first]: readonly Section[], typed: string): boolean {
  const { query } = parseQuery(typed);
  return first !== undefined && first.group !== "Designs" && !namesDesign(query) && scoreItem(first.hits[0]!.item, query, [])?.isClear === true;
}

function namesDesign(query: string): boolean {
  return /^d-?\d+$/i.test(query);
}

/** Fills the server's results up with known designs whose titles match, as `ldgr` matches “Ledger”. */
function designHits(results: readonly PaletteItem[], hits: readonly SearchHit[]): SearchHit[] {
  const others = hits.filter(({ item }) => item.group === "Designs" && !results.some(({ id }) => id === item.id));
  return [...results.map((item) => ({ item, marks: [] })), ...others].slice(0, LIMITS.results);
}

function scoreItem(item: PaletteItem, text: string, recent: readonly string[]): ScoredHit | null {
  const extra = recent.includes(item.id) ? RECENT_BONUS : 0;
  const label = searchText(item);
  const seen = match(text, label);
  if (seen) return { item, marks: seen.marks, score: seen.score + extra, isClear: seen.marks.every(([from]) => !/[\p{L}\p{N}]/u.test(label.charAt(from - 1))) };
  const also = match(text, `${label} ${item.keywords ?? ""} ${item.detail ?? ""}`, false);
  return also && { item, marks: also.marks.filter(([, to]) => to <= label.length), score: also.score * KEYWORD_WEIGHT + extra, isClear: false };
}

/** For an empty query: recent choices first, without duplicates. */
function defaultSections(items: readonly PaletteItem[], recent: readonly string[]): Section[] {
  const recentItems = recent.flatMap((id) => items.find((item) => item.id === id) ?? []).slice(0, LIMITS.empty.Recent);
  const others = items.filter((item) => !recentItems.includes(item));
  return [
    ...section("Recent", recentItems, LIMITS.empty.Recent),
    ...GROUPS.flatMap((group) => section(group, others.filter((item) => item.group === group), LIMITS.empty[group])),
  ];
}

function section(group: Group, items: readonly PaletteItem[], limit: number): Section[] {
  const hits = items.slice(0, limit).map((item) => ({ item, marks: [] }));
  return hits.length === 0 ? [] : [{ group, hits }];
}
