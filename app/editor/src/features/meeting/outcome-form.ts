/** The form on the presenter's card that gives a point its outcome. */
import type { MeetingOutcome, MeetingPage } from "../../base/contract/meeting-contract.ts";
import { writeComment } from "../comments/fields.ts";
import { RpcError, rpc } from "../../base/net/rpc.ts";
import { afterUnconfirmed } from "../../base/net/unconfirmed.ts";
import { createEl } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { createButton } from "./elements.ts";
import { FollowUpFields, labelled } from "./follow-up-fields.ts";

const FAILURES = {
  offline: "You are offline. The outcome was not saved.",
  "signed-out": "You have been signed out. Sign in in another tab, then try again.",
  failed: "The outcome could not be saved. Try again.",
} as const;

export class OutcomeForm {
  readonly element = createEl("form", "thread-form meeting-outcome");
  readonly #words = createEl("textarea", "input");
  readonly #error = createEl("p", "thread-note");
  readonly #thread: string;
  readonly #followUp: FollowUpFields;
  readonly #onPosted: () => void;
  #busy = false;

  constructor(thread: string, { proposal, mayAssign }: MeetingPage, onPosted: () => void, onNext: () => void) {
    this.#thread = thread;
    this.#onPosted = onPosted;
    this.#followUp = new FollowUpFields(proposal, (error) => this.#fail(error));
    this.#words.rows = 2;
    this.#words.dataset["comment"] = "";
    this.#words.placeholder = "Everyone sees what you type";
    this.#error.role = "alert";
    const settled = createButton("button primary", "Settled", () => void this.#post("agreed"));
    const risk = createButton("button", "Risk", () => void this.#post("risk"));
    const followUp = createButton("button", "Follow-up…", () => {
      this.#followUp.toggle();
      followUp.ariaExpanded = String(!this.#followUp.element.hidden);
      settled.classList.toggle("primary", this.#followUp.element.hidden === true);
    });
    followUp.ariaExpanded = "false";
    const buttons = createEl("div", "line");
    buttons.append(settled, risk, mayAssign ? followUp : "", createButton("button quiet compact meeting-next", "Next", onNext));
    this.element.ariaLabel = "Conclude this comment";
    this.element.append(labelled("Outcome", this.#words), buttons, this.#followUp.element, this.#error);
    this.element.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#post("follow_up");
    });
  }

  get words(): string {
    return this.#words.value;
  }

  get hasWords(): boolean {
    return this.#words.value.trim() !== "";
  }

  takeFocus(): void {
    focusInPlace(this.#words);
  }

  async #post(outcome: MeetingOutcome): Promise<void> {
    if (this.#busy) return;
    this.#busy = true;
    this.#error.textContent = "";
    const { person, due } = this.#followUp;
    const followUp = outcome === "follow_up" ? { to: person.value, due: due.value } : {};
    try {
      await afterUnconfirmed();
      await rpc("threads/conclude", { thread: this.#thread, outcome, body: await writeComment(this.#words.value), ...followUp });
      this.#onPosted();
    } catch (error) {
      this.#fail(error);
      if (!this.hasWords) this.takeFocus();
    }
    this.#busy = false;
  }

  #fail(error: unknown): void {
    this.#error.textContent = error instanceof RpcError ? (error.reason ?? FAILURES[error.failure]) : FAILURES.failed;
  }
}
