/** An account's recent palette choices on this device. A small separate module because sign-out must be able to clear them. */

export interface Choice {
  id: string;
  /** Its label and link. Absent for items that only a specific page offers. */
  shown?: { group: "Go to" | "Designs" | "People"; label: string; before?: string; detail?: string; icon: string; href: string };
  /** The path of the page that offered it, if it has no label here. */
  page?: string;
}

const MAX_CHOICES = 12;

/** The last choices, newest first. */
export function recentChoices(account: string): Choice[] {
  try {
    return JSON.parse(localStorage.getItem(key(account)) ?? "[]") as Choice[];
  } catch {
    return [];
  }
}

export function rememberChoice(account: string, choice: Choice): void {
  const others = recentChoices(account).filter(({ id }) => id !== choice.id);
  store(account, [choice, ...others].slice(0, MAX_CHOICES));
}

export function forgetChoicesWhere(account: string, matches: (choice: Choice) => boolean): void {
  const choices = recentChoices(account);
  if (choices.some(matches)) store(account, choices.filter((choice) => !matches(choice)));
}

function store(account: string, choices: readonly Choice[]): void {
  try {
    localStorage.setItem(key(account), JSON.stringify(choices));
  } catch {
    // The palette works without storage.
  }
}

export function forgetChoices(account: string): void {
  try {
    localStorage.removeItem(key(account));
  } catch {
    // Without storage there is nothing to clear.
  }
}

function key(account: string): string {
  return `recent ${account}`;
}
