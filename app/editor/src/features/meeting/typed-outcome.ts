/** The outcome that a presenter is typing, as it travels and as the others see it on the point's card. */
import { createEl } from "../../base/dom/dom.ts";
import type { Attendee } from "./attendee.ts";

/** The server drops a connection whose state exceeds 2,048 bytes, and the other fields need up to 500. */
const MAX_BYTES = 1_400;

/** Returns as much of the end of an outcome as a state has room for. The end is where the presenter types. */
export function fitOutcome(words: string): string {
  // Half of a character is not valid in the JSON that the server reads.
  const characters = [...words.trim().slice(-MAX_BYTES)].filter((character) => !/^[\ud800-\udfff]$/.test(character));
  const encoder = new TextEncoder();
  let room = MAX_BYTES;
  const last = characters.findLastIndex((character) => {
    room -= encoder.encode(JSON.stringify(character)).length - 2;
    return room < 0;
  });
  const isCut = last >= 0 || words.trim().length > MAX_BYTES;
  return `${isCut ? "…" : ""}${characters.slice(last + 1).join("")}`;
}

export class TypedOutcome {
  readonly #element = createEl("div", "meeting-outcome typed");
  readonly #label = this.#element.appendChild(createEl("p", "label"));
  readonly #words = this.#element.appendChild(createEl("p"));

  /** Call it repeatedly, because the page may render a card anew. Without a presenter it shows nothing. */
  show(presenter: Attendee | undefined): void {
    const card = presenter?.outcome ? document.getElementById(`thread-${presenter.view?.thread}`) : null;
    if (!presenter || !card) {
      this.#element.remove();
      return;
    }
    setText(this.#label, `${presenter.name} is writing the outcome`);
    setText(this.#words, presenter.outcome);
    if (this.#element.parentElement !== card) card.append(this.#element);
  }
}

/** Leaves the same text alone, and with it a selection in it. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
