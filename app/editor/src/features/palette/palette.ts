/** The command palette: a combobox with a listbox, following the ARIA authoring practices. */
import { recentChoices, rememberChoice, type Choice } from "./recent-choices.ts";
import { isMac } from "../../base/dom/platform.ts";
import { isOutdated } from "../../base/net/build.ts";
import { actionsOnPage } from "./actions.ts";
import { DesignSearch } from "./designs.ts";
import { navigateToAnchor } from "./navigate.ts";
import type { PaletteItem, Section } from "./item.ts";
import type { PaletteShell } from "./open.ts";
import { headingsOnPage } from "./outline.ts";
import { PeopleSearch } from "./people.ts";
import { globalActions, newDesignItems, navigationItems, fetchWritableTeams } from "./global-items.ts";
import { isSettled, parseQuery, rank } from "./rank.ts";
import { teamsOnPage } from "../../base/session/teams.ts";
import { PaletteView, type Correction } from "./view.ts";
import { loadNow } from "../../base/net/chunks.ts";

const UNDO_CORRECTION = "undo correction";

export function mountPalette(shell: PaletteShell): void {
  new Palette(shell);
}

class Palette {
  readonly #dialog: HTMLDialogElement;
  readonly #input: HTMLInputElement;
  readonly #view: PaletteView;
  readonly #account = document.querySelector<HTMLElement>("[data-account]")?.dataset["account"] ?? "";
  readonly #recent: readonly Choice[] = recentChoices(this.#account);
  readonly #teams = teamsOnPage();
  /** Read once, because the page is inert while the palette is open. */
  readonly #pageItems: readonly PaletteItem[];
  /** Read again when the bar changes, because a proposal's menus arrive after the page. */
  #actions = actionsOnPage();
  readonly #barChanges = new MutationObserver(() => {
    this.#actions = actionsOnPage();
    this.#render();
  });
  readonly #designs: DesignSearch;
  readonly #people: PeopleSearch;
  readonly #closed = new AbortController();
  #newDesignItems: readonly PaletteItem[] = [];
  #sections: Section[] = [];
  /** Every row, from top to bottom. */
  #rows: PaletteItem[] = [];
  /** The query whose correction the user has undone. */
  #exactQuery: string | null = null;
  /** An Enter that waits for the results of what was typed. */
  #entered: { inNewTab: boolean } | null = null;
  /** The item that Enter chooses. Once the user has moved to it, it stays active even if better results arrive. */
  #active: PaletteItem | null = null;
  #userMoved = false;

  constructor({ dialog, input, editor }: PaletteShell) {
    this.#dialog = dialog;
    this.#input = input;
    this.#view = new PaletteView(dialog, input, { onHover: (item) => this.#hover(item), onChoose: (item, event) => this.#choose(item, isMac ? event.metaKey : event.ctrlKey) });
    this.#pageItems = [...headingsOnPage(editor), ...navigationItems(this.#teams)];
    for (const bar of document.querySelectorAll(".review-bar, .review-page > .beside")) this.#barChanges.observe(bar, { childList: true, subtree: bar.matches(".review-bar") });
    this.#designs = new DesignSearch(this.#teams, () => this.#render());
    this.#people = new PeopleSearch(this.#teams, () => this.#render());
    input.addEventListener("input", () => this.#onInput());
    dialog.addEventListener("keydown", (event) => this.#onKeyDown(event));
    dialog.addEventListener("close", () => this.#stop());
    void fetchWritableTeams(this.#closed.signal).then(
      (teams) => {
        this.#newDesignItems = newDesignItems(teams, this.#teams.length > 1);
        this.#render();
      },
      // On failure, "New design" is not offered.
      () => undefined,
    );
    void this.#designs.loadRecent(this.#closed.signal);
    this.#onInput();
  }

  #stop(): void {
    this.#closed.abort();
    this.#barChanges.disconnect();
    this.#designs.stop();
    this.#people.stop();
  }

  #onInput(): void {
    this.#userMoved = false;
    this.#entered = null;
    const typed = this.#input.value;
    const { only, query } = parseQuery(typed);
    // A space at the end tells the server that the last word is whole.
    this.#designs.search(only === null ? typed.trimStart() : "", typed.trim() === this.#exactQuery);
    if (query !== "" || only === "People") this.#people.load();
    this.#render();
  }

  #render(): void {
    if (!this.#dialog.open) return;
    const { results, all, corrections } = this.#designs.answer;
    const isComplete = results[0]?.found?.missing.length === 0 && corrections.length === 0;
    this.#sections = rank(this.#items(), this.#input.value, this.#recent.map(({ id }) => id), { results, isComplete });
    const shown = this.#sections.flatMap(({ hits }) => hits.map(({ item }) => item));
    const correction = this.#correction();
    this.#rows = [...(correction ? [correction.undo] : []), ...shown, ...all];
    const stays = this.#userMoved ? this.#rows.find(({ id }) => id === this.#active?.id) : undefined;
    this.#active = stays ?? shown[0] ?? null;
    this.#view.show({ correction, sections: this.#sections, all }, this.#statusMessage(shown.length));
    this.#view.activate(this.#active, !stays);
    if (this.#entered) this.#enter(this.#entered.inNewTab);
  }

  #correction(): Correction | null {
    const { corrections } = this.#designs.answer;
    if (corrections.length === 0) return null;
    const run = () => {
      this.#exactQuery = this.#input.value.trim();
      this.#onInput();
    };
    const label = `Search for “${corrections.map(({ typed }) => typed).join(", ")}”`;
    return { used: corrections.map(({ used }) => used).join(", "), undo: { id: UNDO_CORRECTION, group: "Actions", label, icon: "undo-2", run } };
  }

  /** Chooses the active row. If the user has typed faster than the rows came, it does so when they are there. */
  #enter(inNewTab: boolean): void {
    const isCurrent = this.#userMoved || !this.#designs.loading || isSettled(this.#sections, this.#input.value);
    this.#entered = this.#active && isCurrent ? null : { inNewTab };
    if (this.#entered) this.#designs.hurry();
    else this.#choose(this.#active!, inNewTab);
  }

  /** Returns all items without duplicates. */
  #items(): PaletteItem[] {
    const items = [...this.#actions, ...this.#pageItems, ...this.#newDesignItems, ...globalActions(() => this.#showShortcuts()), ...this.#designs.known, ...this.#people.results, ...this.#recent.flatMap(fromChoice)];
    return [...new Map(items.toReversed().map((item) => [item.id, item])).values()].reverse();
  }

  /** Returns the message shown beside or instead of the results. */
  #statusMessage(count: number): { words: string; busy: boolean } {
    const { loading, failure, answer } = this.#designs;
    const { only, query } = parseQuery(this.#input.value);
    const busy = loading && only === null;
    if (only === null && failure === "offline") return { words: "You are offline, so designs cannot be searched.", busy };
    if (only === null && failure === "signed-out") return { words: "You are signed out. Sign in to search designs.", busy };
    if (only === null && failure === "failed" && isOutdated()) return { words: "Reload this page to search designs.", busy };
    if (only === null && failure === "failed") return { words: "Designs could not be searched. Try again in a moment.", busy };
    if (answer.incomplete) return { words: answer.incomplete.message, busy };
    if (count > 0) return { words: "", busy };
    if (busy) return { words: "Searching…", busy };
    return { words: query === "" ? "Nothing to show here." : `Nothing found for “${query}”.`, busy };
  }

  #onKeyDown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: 6, PageUp: -6 };
    // On a Mac, Control+N and Control+P move through any list.
    const step = steps[event.key] ?? (isMac && event.ctrlKey ? { n: 1, p: -1 }[event.key] : undefined);
    if (step !== undefined) this.#step(step);
    else if (event.key === "Enter" && event.target === this.#input) this.#enter(event.ctrlKey || event.metaKey);
    else return;
    event.preventDefault();
  }

  #step(by: number): void {
    const shown = this.#rows;
    this.#entered = null;
    if (shown.length === 0) return;
    const at = shown.findIndex(({ id }) => id === this.#active?.id);
    // Single steps wrap around; page steps stop at the ends.
    const next = Math.abs(by) === 1 ? (at + by + shown.length) % shown.length : Math.min(shown.length - 1, Math.max(0, at + by));
    this.#userMoved = true;
    this.#active = shown[next]!;
    this.#view.activate(this.#active, true);
  }

  #hover(item: PaletteItem): void {
    if (item.id === this.#active?.id || this.#entered) return;
    this.#userMoved = true;
    this.#active = item;
    this.#view.activate(item);
  }

  #choose(item: PaletteItem, inNewTab: boolean): void {
    if (item.id === UNDO_CORRECTION) return item.run();
    if (!this.#designs.answer.all.includes(item)) rememberChoice(this.#account, toChoice(item));
    if (inNewTab && item.href !== undefined) return void window.open(item.href, "_blank", "noopener");
    this.#dialog.close();
    item.run();
  }

  #showShortcuts(): void {
    void loadNow(() => import("../../base/keys/list.ts")).then((code) => code?.showShortcuts());
  }
}

/** Converts an item for storage. Links keep their details so that any page can offer them. */
function toChoice(item: PaletteItem): Choice {
  // A passage or a comment is remembered as its design.
  const { id, group, label, before, detail, icon, href } = item.design ? { ...item, id: item.design.href, href: item.design.href, icon: "file-text" } : item;
  if (href === undefined || group === "Actions" || group === "Headings") return { id, page: location.pathname };
  return { id, shown: { group, label, icon, href, ...(before === undefined ? {} : { before }), ...(detail === undefined ? {} : { detail }) } };
}

function fromChoice({ id, shown }: Choice): PaletteItem[] {
  return shown ? [{ id, ...shown, run: () => void navigateToAnchor(shown.href) }] : [];
}
