/** The fields in which a new design is corrected. */
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { type Fields, type Row, STATES } from "../rows.ts";
import { chooseState } from "../statuses.ts";
import { box } from "./elements.ts";

/** The fields in the order of their columns, with their labels. */
export const LABELS: Fields = { number: "Number", title: "Title", state: "State", authors: "Authors", date: "Date" };

let lastId = 0;

/** "Accepted" for `accepted`. */
export function stateLabel(state: string): string {
  return state === "proposed" ? "Draft" : state.charAt(0).toUpperCase() + state.slice(1);
}

/** Returns a choice of all states. */
export function stateSelect(): HTMLSelectElement {
  return box("select", "", ...STATES.map((state) => new Option(stateLabel(state), state)));
}

/** Returns the control for one of a row's fields, which writes into the row. */
export function fieldControl(row: Row, name: keyof Fields, onChange: () => void): HTMLElement {
  const control = name === "state" ? stateSelect() : createEl("input");
  setAttrs(control, { class: "input compact", name, "aria-label": `${LABELS[name]} of ${row.file}`, autocomplete: "off" });
  if (name === "number") setAttrs(control, { inputmode: "numeric", placeholder: "Next" });
  control.value = row.fields[name];
  control.addEventListener("input", () => {
    if (name === "state") chooseState(row, control.value);
    else row.fields[name] = control.value;
    onChange();
  });
  return control;
}

/** Marks the fields of a drawn row that have a mistake, and writes the mistakes into its `.mistakes`. */
export function showMistakes({ mistakes }: Row, element: HTMLElement): void {
  const place = element.querySelector(".mistakes")!;
  const text = Object.values(mistakes).join(" ");
  // This runs for every row at every key, and a change would lay the row out again.
  if (place.textContent === text) return;
  place.id ||= `mistakes-${++lastId}`;
  place.textContent = text;
  for (const input of element.querySelectorAll<HTMLInputElement>("input[name]")) {
    const isWrong = input.name in mistakes;
    setAttrs(input, { "aria-invalid": `${isWrong}`, "aria-describedby": isWrong ? place.id : "" });
  }
}

/** Shows a drawn row's `.guess` for as long as its state is one. */
export function showGuess(row: Row, element: HTMLElement): void {
  element.querySelector(".guess")?.toggleAttribute("hidden", row.guess === null);
}
