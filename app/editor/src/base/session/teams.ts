/** The user's teams, read from the navigation, with the current team first. */

export interface Team {
  slug: string;
  name: string;
}

export function teamsOnPage(): Team[] {
  const teams = [...document.querySelectorAll<HTMLElement>(".navigation .places a")].flatMap((link) => {
    const slug = /^\/teams\/([^/]+)$/.exec(link.getAttribute("href") ?? "")?.[1];
    return slug === undefined ? [] : [{ slug, name: link.textContent?.trim() || slug }];
  });
  const current = currentTeam();
  return teams.sort((a, b) => Number(b.slug === current) - Number(a.slug === current));
}

/** Returns the slug of the team in the URL. */
export function currentTeam(path = location.pathname): string | null {
  return /^\/teams\/([^/]+)/.exec(path)?.[1] ?? null;
}
