/** The fields of a small form. Each `name` is the key of the field's value. */
import { createEl } from "../../../base/dom/dom.ts";

/** One checkbox of a list. */
export interface Tick {
  value: string;
  label: string;
  checked: boolean;
  disabled: boolean;
}

/** Returns a line of text that must not be blank. */
export function textField(name: string, label: string, value = ""): HTMLElement {
  return labelled(
    label,
    Object.assign(createEl("input", "input"), { name, value, required: true, pattern: ".*\\S.*", autocomplete: "off" }),
  );
}

/** Returns a menu. Its first option is chosen unless `chosen` names another. */
export function selectField(
  name: string,
  label: string,
  options: readonly (readonly [value: string, words: string])[],
  chosen?: string,
): HTMLElement {
  const select = Object.assign(createEl("select", "input"), { name });
  select.append(...options.map(([value, words]) => new Option(words, value, false, value === chosen)));
  return labelled(label, select);
}

/** Returns a list of checkboxes under a question. */
export function tickList(name: string, question: string, hint: string, ticks: readonly Tick[]): HTMLElement {
  const list = createEl("fieldset", "field");
  list.append(createEl("legend", "", question), createEl("p", "hint", hint));
  for (const { label, ...state } of ticks)
    list.appendChild(createEl("label", "choice")).append(Object.assign(createEl("input"), { type: "checkbox", name, ...state }), label);
  return list;
}

function labelled(label: string, control: HTMLElement): HTMLElement {
  const field = createEl("label", "field");
  field.append(createEl("span", "label", label), control);
  return field;
}
