/** Keeps an outcome form on the presenter's card, and advances to the next point when it is posted or skipped. */
import type { MeetingPage } from "../../base/contract/meeting-contract.ts";
import { announce } from "../../base/dom/toast.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { nextPoint } from "./agenda.ts";
import { OutcomeForm } from "./outcome-form.ts";

export class Outcomes {
  readonly #onAdvance: (next: string | null) => void;
  /** A form for each point that was opened, so that its words are still there after a look at another. */
  readonly #forms = new Map<string, OutcomeForm>();
  #page: MeetingPage | null = null;
  #shown: OutcomeForm | null = null;
  #wantsFocus = false;

  constructor(onAdvance: (next: string | null) => void) {
    this.#onAdvance = onAdvance;
  }

  /** Call it repeatedly, because the page may render a card anew. */
  show(page: MeetingPage): void {
    this.#page = page;
    const point = page.mayConclude ? page.agenda.find(({ id }) => id === page.active) : undefined;
    const form = point ? this.#formOf(point.id, page) : null;
    if (form !== this.#shown) this.hide();
    this.#shown = form;
    const card = point && document.getElementById(`thread-${point.id}`);
    if (!form || !card) return;
    if (form.element.parentElement !== card) card.append(form.element);
    if (this.#wantsFocus && card.checkVisibility()) {
      this.#wantsFocus = false;
      form.takeFocus();
    }
  }

  /** Returns what is typed as a point's outcome. */
  wordsOn(thread: string | null | undefined): string {
    return this.#forms.get(thread ?? "")?.words ?? "";
  }

  /** Returns a point on the agenda whose outcome was typed but not posted. */
  findUnposted(): string | undefined {
    // Without the form, the words could be neither posted nor cleared.
    if (!this.#page?.mayConclude) return undefined;
    return this.#page.agenda.find(({ id }) => this.#forms.get(id)?.hasWords)?.id;
  }

  hide(): void {
    this.#shown?.element.remove();
    this.#shown = null;
  }

  #formOf(thread: string, page: MeetingPage): OutcomeForm {
    const onPosted = (): void => {
      const isCurrent = this.#forms.get(thread) === this.#shown;
      this.#forms.delete(thread);
      if (isCurrent) this.#advance(thread);
    };
    const form = this.#forms.get(thread) ?? new OutcomeForm(thread, page, onPosted, () => this.#advance(thread));
    this.#forms.set(thread, form);
    return form;
  }

  #advance(from: string): void {
    if (!this.#page) return;
    const next = nextPoint(this.#page.agenda, from);
    this.#wantsFocus = next !== undefined;
    this.#onAdvance(next?.id ?? null);
    if (next) return;
    announce("That was the last comment.");
    focusInPlace(document.querySelector<HTMLElement>(".audience > :last-child"));
  }
}
