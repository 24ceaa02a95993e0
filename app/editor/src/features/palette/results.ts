/** Turns the server's designs and search results into palette items. */
import type { DesignSummary, SearchResult, SearchResults } from "../../base/contract/generated.ts";
import { stageBadge } from "../../markdown/references/cards.ts";
import { byline, importedYear } from "../../markdown/references/imported.ts";
import { designName, designUrl } from "../../markdown/references/names.ts";
import type { DesignFacts, PaletteItem, Segment } from "./item.ts";
import { navigate } from "./navigate.ts";
import type { Team } from "../../base/session/teams.ts";

/** More would crowd out the results. */
const MAX_TEAM_ROWS = 3;

/** The team is named only to users who have several. */
export function designItem(
  design: DesignSummary,
  slug: string,
  teams: readonly Team[],
  at = design.changed,
): PaletteItem & { design: DesignFacts } {
  const href = designUrl(slug, design.number);
  return {
    id: href,
    group: "Designs",
    label: design.title,
    before: designName(design.number),
    ...(teams.length > 1 ? { detail: teamName(slug, teams) } : {}),
    icon: "file-text",
    design: { href, status: stageBadge(design.stage), year: yearOf(design, at) },
    href,
    run: () => navigate(href),
  };
}

/** An imported design keeps its own year until somebody works on it. */
function yearOf({ imported }: DesignSummary, at: string): number | null {
  return imported?.is_untouched ? importedYear(imported) : new Date(at).getFullYear();
}

export function resultItem(result: SearchResult, teams: readonly Team[]): PaletteItem {
  const { comment, link, disagreed, missing } = result;
  const item = { ...designItem(result.design, result.team, teams, result.at), href: link, run: (): void => navigate(link) };
  const [title, line] = [parseMarks(result.title_html), parseMarks(result.detail_html)];
  const { imported } = result.design;
  if (!comment) return { ...item, found: { title, line, disagreed, missing, ...(imported ? { by: byline(imported) } : {}) } };
  const place = commentLine(comment.is_review, line, result.design.title);
  return {
    ...item,
    id: `${link} ${result.at}`,
    icon: "message-square",
    design: { ...item.design, status: null, year: new Date(result.at).getFullYear() },
    found: { title: [plain("“"), ...title, plain("”")], line: place, missing, by: comment.by.name },
  };
}

/** Returns the rows that open all results in a team's list. */
export function allResultsItems(totals: SearchResults["teams"], query: string, exact: boolean, teams: readonly Team[]): PaletteItem[] {
  const search = new URLSearchParams({ q: query, ...(exact ? { exact: "1" } : {}) }).toString().replaceAll("+", "%20");
  return totals.slice(0, MAX_TEAM_ROWS).map(({ team, total }) => {
    const href = `/teams/${team}?${search}`;
    const label = `${total === 1 ? "1 result" : `All ${total.toLocaleString("en")} results`} in ${teamName(team, teams)}`;
    return { id: `all ${team}`, group: "Designs", label, icon: "list", href, run: (): void => navigate(href) };
  });
}

function commentLine(isReview: boolean, quote: Segment[], title: string): Segment[] {
  if (isReview) return [plain(`Summary of a review of “${title}”`)];
  return quote.length === 0 ? [plain(`Comment on the whole text of “${title}”`)] : [plain("Comment on “"), ...quote, plain("”")];
}

function teamName(slug: string, teams: readonly Team[]): string {
  return teams.find((team) => team.slug === slug)?.name ?? slug;
}

function plain(text: string): Segment {
  return { text, marked: false };
}

/** Splits escaped HTML whose only element is `<mark>`. */
function parseMarks(html: string): Segment[] {
  const { body } = new DOMParser().parseFromString(html, "text/html");
  return [...body.childNodes].map((node) => ({
    text: node.textContent ?? "",
    marked: node instanceof HTMLElement && node.localName === "mark",
  }));
}
