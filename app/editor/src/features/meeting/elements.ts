/** The small elements that a meeting's parts share. */
import { hueOf, initials } from "../../base/net/members.ts";
import { createEl } from "../../base/dom/dom.ts";
import { type Attendee, describe } from "./attendee.ts";

export function createButton(className: string, label: string, action: () => void): HTMLButtonElement {
  const button = createEl("button", className, label);
  button.type = "button";
  button.addEventListener("click", action);
  return button;
}

export function createAvatar({ account, name }: { account: string | null; name: string }, size = ""): HTMLElement {
  const avatar = createEl("span", `avatar ${size} ${account === null ? "former" : `hue-${hueOf(account)}`}`);
  avatar.dataset["symbol"] = initials(name);
  avatar.ariaHidden = "true";
  return avatar;
}

/** A person and what they are doing. */
export function createPersonRow(person: Attendee): HTMLElement {
  const row = createEl("p", "attendee");
  row.append(createAvatar(person, "small"), createEl("span", "", describe(person)));
  return row;
}

/** Returns a function that calls `draw` only when its argument differs from the last one. */
export function onlyChanges<T>(draw: (value: T) => void): (value: T) => void {
  let last = "";
  return (value) => {
    const json = JSON.stringify(value);
    if (json !== last) draw(value);
    last = json;
  };
}
