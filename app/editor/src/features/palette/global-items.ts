/** The destinations and actions that the palette offers on every page. */
import { setTheme, type Theme } from "../../base/dom/color-scheme.ts";
import { SHORTCUTS } from "../../base/keys/registry.ts";
import { rpc, toForm } from "../../base/net/rpc.ts";
import { navigate } from "./navigate.ts";
import type { PaletteItem } from "./item.ts";
import { currentTeam, type Team } from "../../base/session/teams.ts";

/** Returns the teams in which the user may create a design. */
export async function fetchWritableTeams(signal: AbortSignal): Promise<Team[]> {
  const me = await rpc("accounts/me", toForm({}), signal);
  return (me?.teams ?? []).filter(({ role }) => role === "editor" || role === "admin");
}

export function navigationItems(teams: readonly Team[]): PaletteItem[] {
  const about = (team: Team) => (teams.length > 1 ? { detail: team.name } : { keywords: team.name });
  return [
    linkItem({ label: "Home", href: "/", icon: "inbox", keywords: "inbox needs you stuck waiting", keys: SHORTCUTS.home.keys[0] }),
    linkItem({ label: "Decisions", href: "/decisions", icon: "scale", keywords: "log accepted rejected deferred" }),
    ...teams.flatMap((team, index) => [
      linkItem({ label: "Designs", href: `/teams/${team.slug}`, icon: "layers", ...about(team), ...(index === 0 ? { keys: SHORTCUTS.designs.keys[0] } : {}) }),
      linkItem({ label: "Map", href: `/teams/${team.slug}/map`, icon: "network", ...about(team), keywords: `architecture components ${team.name}` }),
      linkItem({ label: "People", href: `/teams/${team.slug}/people`, icon: "users", ...about(team) }),
      linkItem({ label: "Team settings", href: `/teams/${team.slug}/settings/general`, icon: "scale", ...about(team), keywords: `merging labels templates checklists practices access guests devices integrations ${team.name}` }),
    ]),
    linkItem({ label: "Settings", href: "/settings", icon: "settings", keywords: "profile password tokens sessions account passkeys notifications" }),
    linkItem({ label: "Help", href: "/help", icon: "book-open", keywords: "manual guide documentation docs how" }),
  ];
}

export function newDesignItems(teams: readonly Team[], several: boolean): PaletteItem[] {
  const here = currentTeam();
  const first = [...teams].sort((a, b) => Number(b.slug === here) - Number(a.slug === here));
  return first.map((team) => ({ ...linkItem({ label: "New design", href: `/teams/${team.slug}/designs/new`, icon: "plus", keywords: "create write import", ...(several ? { detail: team.name } : {}) }), group: "Actions" }));
}

/** Returns the shortcut list, theme and sign-out actions. */
export function globalActions(showShortcuts: () => void): PaletteItem[] {
  const action = (label: string, icon: string, keywords: string, run: () => void, keys?: string): PaletteItem => ({ id: `do ${label}`, group: "Actions", label, icon, keywords, run, ...(keys ? { keys } : {}) });
  const signOutButton = document.querySelector<HTMLButtonElement>(".navigation .self form button");
  const newTeam = document.querySelector(".navigation .new-team")?.getAttribute("href");
  return [
    ...(newTeam ? [action("New team", "plus", "create add", () => navigate(newTeam))] : []),
    action("Keyboard shortcuts", "circle-help", "help keys", showShortcuts, SHORTCUTS.list.keys[0]),
    action("Dark theme", "moon", "theme mode night", () => chooseTheme("dark", 2)),
    action("Light theme", "sun", "theme mode day", () => chooseTheme("light", 1)),
    action("System theme", "monitor", "theme mode auto", () => chooseTheme("system", 0)),
    ...(signOutButton ? [action("Sign out", "log-out", "log out leave", () => signOutButton.click())] : []),
  ];
}

function linkItem(link: { label: string; href: string; icon: string; keywords?: string; detail?: string; keys?: string }): PaletteItem {
  return { id: link.href, group: "Go to", ...link, run: () => navigate(link.href) };
}

/** Uses the settings page's buttons when present, so that they reflect the change. */
function chooseTheme(theme: Theme, button: number): void {
  const buttons = document.querySelectorAll<HTMLButtonElement>("[role=group][aria-labelledby=look] button");
  if (buttons[button]) buttons[button].click();
  else setTheme(theme);
}
