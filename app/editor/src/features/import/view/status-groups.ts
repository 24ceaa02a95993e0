/** The status words that an archive's files have, each with its count and the state that it becomes. */
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { focusInPlace } from "../../../base/viewport/focus.ts";
import type { Plan, Row } from "../rows.ts";
import { chooseState, groupByStatus, isGuessed } from "../statuses.ts";
import { box, button, counted, notice } from "./elements.ts";
import { stateLabel, stateSelect } from "./fields.ts";

/** An archive with free text for a status can have a word for each file, which would push the table out of sight. */
const GROUPS_SHOWN = 12;

/** The word of the files that name no status. */
const NO_STATUS = "none";

const QUESTION = "Were the files without a status decided? They arrive as drafts, unless you choose another state for “No status”.";

/** What the groups need from the tables. */
export interface GroupContext {
  plan: Plan;
  /** Called after the state of a group was chosen. */
  onAnswer(): void;
  showOnly(word: string): void;
}

/** Returns the name of a word's group. */
export function groupLabel(word: string): string {
  if (word === NO_STATUS) return "No status";
  return word === "empty" ? "Empty file" : `“${word}”`;
}

/** The section above the tables. */
export class StatusGroups {
  readonly element = createEl("section", "stack tight");
  #updates: (() => void)[] = [];

  constructor(readonly context: GroupContext) {}

  /** Draws the groups of these rows, and returns their words. */
  draw(rows: readonly Row[]): string[] {
    const groups = groupByStatus(rows);
    this.#updates = [];
    const items = [...groups].map(([word, group]) => this.#item(word, group));
    const more = items.splice(GROUPS_SHOWN);
    const hint = `The status that the files name, and the state that it becomes.${this.context.plan.mayAccept ? " A choice here sets it for all of them." : ""}`;
    const question = notice("warning", QUESTION);
    this.#updates.push(() => {
      question.hidden = !groups.get(NO_STATUS)?.some(isGuessed);
    });
    const list = box("ul", "import-groups", ...items);
    // The question stands below the list, so that no control moves when its answer hides it.
    this.element.replaceChildren(createEl("h3", "", "States"), createEl("p", "muted", hint), list, question);
    if (more.length > 0)
      this.element.append(
        box("details", "", createEl("summary", "", counted(more.length, "more word")), box("ul", "import-groups", ...more)),
      );
    this.element.hidden = groups.size === 0;
    this.update();
    return [...groups.keys()];
  }

  /** Follows the corrections in place, so that the focus stays. */
  update(): void {
    for (const update of this.#updates) update();
  }

  #item(word: string, rows: readonly Row[]): HTMLElement {
    const [label, files] = [groupLabel(word), counted(rows.length, "file")];
    const count = button("import-count", files, () => this.context.showOnly(word));
    count.setAttribute("aria-label", `Show ${files}: ${label}`);
    const badge = createEl("span", "badge warning");
    const select = stateSelect();
    select.append(Object.assign(new Option("Mixed", ""), { disabled: true, hidden: true }));
    setAttrs(select, { class: "input compact", "aria-label": `State for all: ${label}` });
    select.addEventListener("input", () => {
      for (const row of rows) chooseState(row, select.value);
      this.context.onAnswer();
    });
    // Choosing the state that is already selected fires no event.
    const confirm = button("import-count", "Confirm", () => {
      for (const row of rows) chooseState(row, row.fields.state);
      focusInPlace(select);
      this.context.onAnswer();
    });
    confirm.setAttribute("aria-label", `Confirm the guess: ${label}`);
    this.#updates.push(() => {
      const [guesses, { state }] = [rows.filter(isGuessed).length, rows[0]!.fields];
      badge.textContent = guesses === rows.length ? "Guessed" : `${guesses.toLocaleString("en")} guessed`;
      badge.hidden = guesses === 0;
      confirm.hidden = guesses === 0 || !this.context.plan.mayAccept;
      select.value = rows.every(({ fields }) => fields.state === state) ? state : "";
    });
    const about = box("div", "", createEl("strong", "", label), box("div", "line", count, badge, confirm));
    return box("li", "", about, this.context.plan.mayAccept ? select : stateLabel("proposed"));
  }
}
