/** `@` mention completion for comment fields. The server turns the name into a mention. */
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { formatMention } from "../../markdown/references/names.ts";
import { currentTeam } from "../../base/session/teams.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { mentionQuery, renderAvatar, loadMentionTargets, rankTargets, type MentionTarget } from "../../editor/menus/mention-targets.ts";

/** Gap between the field and the list, in px. */
const GAP = 4;

const attached = new WeakSet<HTMLTextAreaElement>();

/** Attaches mention completion to a field and opens it if a name is already being typed. */
export function attachMentions(field: HTMLTextAreaElement): void {
  if (attached.has(field)) return;
  attached.add(field);
  void new MentionList(field).refresh();
}

class MentionList {
  readonly #field: HTMLTextAreaElement;
  readonly #list = createEl("ul", "addressing");
  #matches: readonly MentionTarget[] = [];
  #selected = 0;

  constructor(field: HTMLTextAreaElement) {
    adoptStyles("addressing", STYLE);
    this.#field = field;
    this.#list.popover = "manual";
    this.#list.id = `addressing-${++count}`;
    setAttrs(this.#list, { role: "listbox", "aria-label": "People and groups" });
    setAttrs(field, { "aria-autocomplete": "list", "aria-controls": this.#list.id });
    field.after(this.#list);
    field.addEventListener("input", () => void this.refresh());
    field.addEventListener("blur", () => this.#show([]));
    field.addEventListener("keydown", (event) => this.#onKeyDown(event), { capture: true });
    // Pressing the list must not take focus from the field.
    this.#list.addEventListener("pointerdown", (event) => event.preventDefault());
    this.#list.addEventListener("click", (event) => {
      const entry = event.target instanceof Element ? event.target.closest("li") : null;
      if (entry) this.#accept(this.#matches[[...this.#list.children].indexOf(entry)]!);
    });
  }

  /** Shows the matches for the name before the caret. */
  async refresh(): Promise<void> {
    const [typed, team] = [this.#query(), currentTeam()];
    const possible = typed === null || team === null ? [] : rankTargets(await loadMentionTargets(team).catch(() => []), typed);
    // A name followed by a space is complete.
    const found = possible.filter(({ name }) => `${name} `.toLowerCase() !== typed!.toLowerCase());
    // The user may have typed more while the request was pending.
    if (typed === this.#query()) this.#show(document.activeElement === this.#field ? found : []);
  }

  #query(): string | null {
    return mentionQuery(this.#field.value.slice(0, this.#field.selectionStart).split("\n").at(-1)!);
  }

  #show(found: readonly MentionTarget[]): void {
    this.#matches = found;
    this.#select(0);
    if (found.length === 0) {
      if (this.#list.matches(":popover-open")) this.#list.hidePopover();
      return;
    }
    this.#list.replaceChildren(...found.map((target, index) => renderOption(target, `${this.#list.id}-${index}`)));
    this.#select(0);
    this.#list.showPopover();
    const { left, bottom, top } = this.#field.getBoundingClientRect();
    const { offsetHeight: height, offsetWidth: width, style } = this.#list;
    style.left = `${Math.max(GAP, Math.min(left, document.documentElement.clientWidth - width - GAP))}px`;
    style.top = `${bottom + GAP + height <= innerHeight ? bottom + GAP : Math.max(GAP, top - GAP - height)}px`;
  }

  #select(index: number): void {
    const { length } = this.#matches;
    this.#selected = length === 0 ? 0 : (index + length) % length;
    const entries = [...this.#list.children];
    entries.forEach((entry, at) => entry.setAttribute("aria-selected", String(at === this.#selected)));
    if (length === 0) this.#field.removeAttribute("aria-activedescendant");
    else this.#field.setAttribute("aria-activedescendant", `${this.#list.id}-${this.#selected}`);
  }

  #onKeyDown(event: KeyboardEvent): void {
    const { ctrlKey, metaKey, isComposing, key } = event;
    const action = ctrlKey || metaKey || isComposing || this.#matches.length === 0 ? undefined : this.#keyActions[key];
    if (!action) return;
    event.preventDefault();
    // Otherwise Escape would also close the field's container.
    event.stopPropagation();
    action();
  }

  readonly #keyActions: Readonly<Record<string, () => void>> = {
    ArrowDown: () => this.#select(this.#selected + 1),
    ArrowUp: () => this.#select(this.#selected - 1),
    Enter: () => this.#accept(this.#matches[this.#selected]!),
    Tab: () => this.#accept(this.#matches[this.#selected]!),
    Escape: () => this.#show([]),
  };

  #accept(target: MentionTarget): void {
    const to = this.#field.selectionStart;
    const from = to - this.#query()!.length - 1;
    // The server cannot resolve an ambiguous name, so insert an explicit link.
    const isAmbiguous = this.#matches.some((other) => other !== target && other.name.toLowerCase() === target.name.toLowerCase());
    const link = formatMention(currentTeam()!, target.anchor, target.name);
    // A comment gets its escapes when it is sent.
    const typed = this.#field.hasAttribute("data-comment") ? link.replace(/\\(.)/g, "$1") : link;
    this.#field.setRangeText(`${isAmbiguous ? typed : `@${target.name}`} `, from, to, "end");
    this.#field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }
}

function renderOption(target: MentionTarget, id: string): HTMLLIElement {
  const entry = createEl("li");
  setAttrs(entry, { id, role: "option" });
  entry.append(renderAvatar(target), createEl("span", "grow", target.name), createEl("span", "muted small", target.detail));
  return entry;
}

let count = 0;

const STYLE = `
.addressing { position: fixed; inset: auto; margin: 0; padding: 4px; min-inline-size: 14rem; max-inline-size: calc(100vw - 16px); border: 1px solid var(--border); border-radius: var(--radius, 10px); background: var(--surface-raised); color: var(--text); box-shadow: var(--shadow-high); list-style: none; font-size: .875rem }
.addressing li { display: flex; align-items: center; gap: .5rem; padding: 5px 8px; border-radius: 6px; cursor: pointer }
.addressing li[aria-selected=true] { background: var(--accent-soft) }
`;
