/** The plan of an import, from its correction to its result. */
import { createEl } from "../../../base/dom/dom.ts";
import { findMistakes } from "../mistakes.ts";
import { isDesign, isDue, type Plan } from "../rows.ts";
import { Importer } from "../run.ts";
import { focusAndReveal } from "../../../base/viewport/focus.ts";
import { box, button, counted, notice } from "./elements.ts";
import { Progress } from "./progress.ts";
import { describePlan, resultNotice, startLabel } from "./summary.ts";
import { Tables } from "./tables.ts";

const ONLY_PROPOSED = "Only an admin can import designs as accepted. Yours arrive as drafts, whatever state their files name.";

/** What the preview needs from the page. */
export interface Surroundings {
  /** The name of the folder or file. */
  name: string;
  team: string;
  leaving: AbortSignal;
  startOver(): void;
}

/** The summary, the start button and the tables. */
export class Preview {
  readonly #importer: Importer;
  readonly #tables: Tables;
  readonly #heading = createEl("h2");
  readonly #summary = createEl("p", "muted");
  readonly #message = createEl("div");
  readonly #start = button("button primary", "", () => void this.#run());
  readonly #another = button("button", "Choose another archive", () => this.page.startOver());
  readonly #actions = box("div", "line", this.#start, this.#another);
  readonly #head = box("div", "line apart", box("div", "", this.#heading, this.#summary), this.#actions);
  #hasRun = false;

  constructor(
    readonly page: Surroundings,
    readonly plan: Plan,
  ) {
    this.#importer = new Importer(plan);
    this.#tables = new Tables(page.team, plan, () => this.#update());
    this.#heading.textContent = page.name;
    this.#heading.tabIndex = -1;
  }

  /** Replaces the content of `root`, and moves the focus to the heading. */
  showIn(root: HTMLElement): void {
    const limited = !this.plan.mayAccept && this.plan.rows.some(({ action }) => action === "create");
    root.replaceChildren(this.#head, this.#message, ...(limited ? [notice("plain", ONLY_PROPOSED)] : []), this.#tables.element);
    this.#update();
    this.#tables.draw();
    focusAndReveal(this.#heading);
  }

  #update(): void {
    const { rows } = this.plan;
    const wrong = findMistakes(rows);
    const due = rows.filter(isDue);
    this.#summary.textContent = describePlan(rows) + (wrong.length > 0 ? ` ${counted(wrong.length, "row")} to correct.` : "");
    this.#start.textContent = startLabel(due, this.#hasRun);
    this.#start.hidden = due.length === 0 || !rows.some(isDesign);
    this.#tables.update();
  }

  async #run(): Promise<void> {
    const [wrong] = findMistakes(this.plan.rows);
    if (wrong) return this.#tables.focusMistake(wrong);
    const work = new Progress(this.page.team, this.page.leaving);
    const warnOfLeaving = (event: Event): void => event.preventDefault();
    addEventListener("beforeunload", warnOfLeaving);
    this.#message.replaceChildren(work.element);
    this.#actions.hidden = true;
    this.#tables.lock(true);
    focusAndReveal(work.stop);
    const error = await this.#importer.run(work, (row) => this.#tables.redraw(row)).catch((reason: unknown) => reason);
    removeEventListener("beforeunload", warnOfLeaving);
    this.#hasRun = true;
    this.#actions.hidden = false;
    this.#update();
    this.#tables.lock(false);
    const result = resultNotice(this.page.team, this.plan.rows, error);
    this.#message.replaceChildren(result);
    focusAndReveal(result);
  }
}
