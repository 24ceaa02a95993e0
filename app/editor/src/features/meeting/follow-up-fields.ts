/** The person and the date of a follow-up. */
import type { Candidate } from "../../base/contract/generated.ts";
import { rpc } from "../../base/net/rpc.ts";
import { createEl } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";

/** The server names this many people at most, so a larger team needs the search. */
const MAX_CANDIDATES = 20;

export class FollowUpFields {
  readonly element = createEl("fieldset", "follow-up-fields");
  readonly person = createEl("select", "input");
  readonly due = createEl("input", "input");
  readonly #search = createEl("input", "input");
  readonly #proposal: string;
  readonly #onError: (error: unknown) => void;

  constructor(proposal: string, onError: (error: unknown) => void) {
    this.#proposal = proposal;
    this.#onError = onError;
    Object.assign(this.#search, { type: "search", hidden: true, placeholder: "Find a person", ariaLabel: "Find a person" });
    this.#search.addEventListener("input", () => this.#find());
    this.due.type = "date";
    this.person.required = this.due.required = true;
    const save = createEl("button", "button primary", "Add follow-up");
    this.element.append(this.#search, labelled("Person", this.person), labelled("Due", this.due), save);
    this.element.hidden = true;
  }

  toggle(): void {
    this.element.hidden = !this.element.hidden;
    if (this.element.hidden) return;
    this.#find();
    focusInPlace(this.person);
  }

  #find(): void {
    const like = this.#search.value;
    const show = (found: Candidate[]): void => {
      if (like !== this.#search.value) return;
      const chosen = this.person.value;
      const options = found.flatMap(({ who, name }) =>
        "person" in who ? [new Option(name, who.person, false, who.person === chosen)] : [],
      );
      this.person.replaceChildren(new Option("Choose…", ""), ...options);
      if (options.length >= MAX_CANDIDATES) this.#search.hidden = false;
    };
    rpc("proposals/candidates", { proposal: this.#proposal, like }).then(show, this.#onError);
  }
}

/** Returns a control under its label. */
export function labelled(name: string, control: HTMLElement): HTMLElement {
  const [field, label] = [createEl("div"), createEl("label", "", name)];
  label.htmlFor = control.id = `meeting-${name.toLowerCase()}`;
  field.append(label, control);
  return field;
}
