/** One person's avatar and its menu. */
import type { Person } from "../../base/contract/contract.ts";
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { initials } from "../../base/net/members.ts";

export interface AvatarActions {
  isFollowed(account: string): boolean;
  /** Starts or stops following them. */
  goTo(person: Person): void;
  toggleFollow(person: Person): void;
}

let count = 0;

export class Avatar {
  readonly item = document.createElement("li");
  readonly #button = createEl("button", "face");
  readonly #menu = createEl("div", "menu");
  readonly #details = createEl("p", "muted small");
  readonly #go = this.#menuButton(() => this.#actions.goTo(this.#person));
  readonly #follow = this.#menuButton(() => this.#actions.toggleFollow(this.#person));
  readonly #actions: AvatarActions;
  #person: Person;

  constructor(person: Person, actions: AvatarActions) {
    this.#actions = actions;
    this.#person = person;
    this.#menu.id = `here-${++count}`;
    this.#menu.popover = "auto";
    this.#menu.setAttribute("role", "group");
    this.#menu.append(this.#details, this.#go, this.#follow);
    this.#button.type = "button";
    this.#button.popoverTargetElement = this.#menu;
    this.item.append(this.#button, this.#menu);
    this.update(person);
  }

  /** Updates the avatar and its menu, which may be open. */
  update(person: Person): void {
    this.#person = person;
    const { account, name, idle, inText } = person;
    const followed = this.#actions.isFollowed(account);
    const title = [name, ...(idle ? ["idle"] : []), ...(followed ? ["followed"] : [])].join(", ");
    this.#button.dataset["symbol"] = initials(name);
    this.#button.title = title;
    setAttrs(this.#button, { "aria-label": title });
    this.#button.style.setProperty("--colour", person.colour);
    setAttrs(this.item, { "data-idle": String(idle), "data-followed": String(followed) });
    setAttrs(this.#menu, { "aria-label": name });
    this.#details.textContent = [name, ...(idle ? ["idle"] : []), ...(inText ? [] : ["not in the text right now"])].join(", ");
    this.#go.textContent = `Go to ${name}’s caret`;
    this.#go.disabled = !inText;
    this.#follow.textContent = followed ? `Stop following ${name}` : `Follow ${name}`;
  }

  #menuButton(action: () => void): HTMLButtonElement {
    const button = createEl("button");
    button.type = "button";
    button.addEventListener("click", () => {
      this.#menu.hidePopover();
      action();
    });
    return button;
  }
}
