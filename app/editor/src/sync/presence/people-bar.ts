/** The presence bar: who else is here, and whom the user is following. */
import type { Person } from "../../base/contract/contract.ts";
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { Avatar, type AvatarActions } from "./avatar.ts";
import { Follower, goTo, type FollowEnd } from "./follower.ts";
import { locateUser, type Room } from "./room.ts";

/** Further people are shown as a count. */
const MAX_AVATARS = 5;

export class PeopleBar {
  readonly #room: Room;
  readonly #container: Element;
  readonly #list = createEl("ul", "faces");
  readonly #more = createEl("li");
  readonly #moreButton = createEl("button", "button quiet compact");
  readonly #chip = createEl("div", "following");
  readonly #chipLabel = createEl("span");
  readonly #liveRegion = createEl("span", "aside");
  readonly #avatars = new Map<string, Avatar>();
  readonly #actions: AvatarActions;
  #others: readonly Person[] = [];
  #expanded = false;
  #following: { person: Person; follower: Follower } | null = null;

  constructor(place: Element, room: Room) {
    this.#container = place;
    this.#room = room;
    this.#actions = {
      isFollowed: (account) => this.#following?.person.account === account,
      goTo: (person) => this.#goTo(person),
      toggleFollow: (person) => (this.#actions.isFollowed(person.account) ? this.#stop() : this.#follow(person)),
    };
    setAttrs(this.#list, { "aria-label": "Here now" });
    setAttrs(this.#liveRegion, { role: "status" });
    this.#moreButton.type = "button";
    this.#moreButton.addEventListener("click", () => this.#toggleAll());
    this.#more.append(this.#moreButton);
    const stop = createEl("button", "button compact", "Stop");
    stop.type = "button";
    setAttrs(stop, { "aria-label": "Stop following" });
    stop.addEventListener("click", () => this.#stop());
    this.#chip.append(this.#chipLabel, stop);
    this.#chip.hidden = true;
    place.replaceChildren(this.#list, this.#chip, this.#liveRegion);
  }

  /** Shows everyone except the current user. */
  show(people: readonly Person[]): void {
    this.#others = people.filter(({ me }) => !me);
    this.#render();
  }

  destroy(): void {
    const { follower } = this.#following ?? {};
    this.#following = null;
    follower?.end("stopped");
    this.#container.replaceChildren();
  }

  #render(): void {
    const shown = this.#expanded ? this.#others : this.#others.slice(0, MAX_AVATARS);
    const accounts = new Set(shown.map(({ account }) => account));
    for (const [account, avatar] of this.#avatars) {
      if (accounts.has(account)) continue;
      avatar.item.remove();
      this.#avatars.delete(account);
    }
    shown.forEach((person, index) => {
      const avatar = this.#avatars.get(person.account) ?? new Avatar(person, this.#actions);
      this.#avatars.set(person.account, avatar);
      avatar.update(person);
      // Moving an element would make it lose focus.
      if (this.#list.children[index] !== avatar.item) this.#list.insertBefore(avatar.item, this.#list.children[index] ?? null);
    });
    const rest = this.#others.length - MAX_AVATARS;
    if (rest > 0) this.#list.append(this.#more);
    else this.#more.remove();
    this.#moreButton.textContent = this.#expanded ? "Fewer" : `+${rest}`;
    setAttrs(this.#moreButton, { "aria-expanded": String(this.#expanded), "aria-label": this.#expanded ? "Show fewer people" : `Show ${rest} more` });
  }

  #toggleAll(): void {
    this.#expanded = !this.#expanded;
    this.#render();
  }

  #goTo(person: Person): void {
    const at = locateUser(this.#room, person.account);
    if (typeof at !== "number") return this.#announce(`${person.name} is not in the text right now.`);
    // Jumping to a caret ends following.
    this.#following?.follower.end("stopped");
    goTo(this.#room, at);
    this.#announce(`At ${person.name}’s caret.`);
  }

  #follow(person: Person): void {
    this.#following?.follower.end("stopped");
    this.#announce(`Following ${person.name}. Press Escape to stop.`);
    const follower = new Follower(this.#room, person.account, (event) => this.#onFollowEvent(person, event));
    // They may have left while the menu was open.
    if (locateUser(this.#room, person.account) === "gone") return;
    this.#following = { person, follower };
    this.#chip.hidden = false;
    this.#chip.style.setProperty("--colour", person.colour);
    this.#render();
  }

  #stop(): void {
    const { person, follower } = this.#following ?? {};
    follower?.end("stopped");
    // The pressed button is now hidden.
    if (person) focusInPlace(this.#avatars.get(person.account)?.item.querySelector("button"));
  }

  #onFollowEvent(person: Person, event: "in the text" | "elsewhere" | FollowEnd): void {
    if (event === "in the text" || event === "elsewhere") {
      const isBack = event === "in the text" && this.#chipLabel.textContent?.endsWith("not in the text");
      if (isBack) this.#announce(`Following ${person.name}. Press Escape to stop.`);
      this.#chipLabel.textContent = `Following ${person.name}${event === "elsewhere" ? ", not in the text" : ""}`;
      if (event === "elsewhere") this.#announce(`Following ${person.name}, who is not in the text right now.`);
      return;
    }
    this.#following = null;
    this.#chip.hidden = true;
    this.#chipLabel.textContent = "";
    this.#announce(event === "left" ? `${person.name} has left.` : `No longer following ${person.name}.`);
    this.#render();
  }

  #announce(text: string): void {
    this.#liveRegion.textContent = text;
  }
}
