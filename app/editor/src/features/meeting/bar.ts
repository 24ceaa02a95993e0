/** The meeting's part of the page's bar: who is here, who presents, and the button that follows, returns or ends. */
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import type { Attendee } from "./attendee.ts";
import { createAvatar, createButton, createPersonRow, onlyChanges } from "./elements.ts";

/** Further people are shown as a count. */
const MAX_AVATARS = 3;

export type Role = "reading" | "presenting" | "following" | "strayed";

export interface BarState {
  role: Role;
  /** The presenter's name, if someone else presents. */
  presenter: string | null;
  people: Attendee[];
  /** How many more are here than `people` lists. */
  unlisted: number;
  following: number;
  /** Such as "comment 1 of 3", while one of the agenda's points is open. */
  point: string | null;
}

export interface BarActions {
  follow(): void;
  leave(): void;
  end(): void;
}

export class MeetingBar {
  readonly #place: Element;
  readonly #label = createEl("strong", "meeting-live");
  readonly #faces = createEl("button", "avatars");
  readonly #list = createEl("div", "menu");
  readonly #count = createEl("span", "meeting-count muted small");
  readonly #follow: HTMLButtonElement;
  readonly #quit: HTMLButtonElement;
  #state: BarState = { role: "reading", presenter: null, people: [], unlisted: 0, following: 0, point: null };

  constructor(place: Element, actions: BarActions) {
    this.#place = place;
    this.#follow = createButton("button soft", "", actions.follow);
    this.#quit = createButton("button", "", () => (this.#state.role === "presenting" ? actions.end() : actions.leave()));
    this.#faces.type = "button";
    this.#faces.popoverTargetElement = this.#list;
    setAttrs(this.#list, { popover: "auto", role: "group", "aria-label": "People on this page", tabindex: "0" });
    this.#list.addEventListener("beforetoggle", ({ newState }) => this.#drawList(newState === "open"));
  }

  /** Touches the page only for what has changed, because a writer may be typing beside it. */
  show(state: BarState): void {
    this.#state = state;
    const { role, presenter, people, unlisted, following, point } = state;
    const faces = people.slice(0, MAX_AVATARS).map(({ account }) => account);
    this.#draw([role, presenter, faces, people.length + unlisted, following, point]);
    if (this.#list.matches(":popover-open")) this.#drawList(true);
  }

  destroy(): void {
    this.#place.replaceChildren();
  }

  readonly #draw = onlyChanges<unknown>(() => {
    const { role, presenter, people, unlisted, following, point } = this.#state;
    const [count, hadFocus] = [people.length + unlisted, this.#place.contains(document.activeElement)];
    if (count === 0 && role === "reading" && presenter === null) return this.destroy();
    const more = count - Math.min(people.length, MAX_AVATARS);
    const others = createEl("span", "more");
    others.dataset["symbol"] = `+${more}`;
    this.#faces.replaceChildren(...people.slice(0, MAX_AVATARS).map((one) => createAvatar(one)), more > 0 ? others : "");
    this.#faces.ariaLabel = count === 1 ? "1 other person is here" : `${count} other people are here`;
    this.#faces.hidden = count === 0;
    setText(this.#label, { reading: "", strayed: "", presenting: "You are presenting", following: `Following ${presenter}` }[role]);
    if (point) this.#label.append(createEl("span", "meeting-point", ` · ${point}`));
    setText(this.#count, role === "presenting" ? `${following} following` : "");
    setText(
      this.#follow,
      { reading: presenter === null ? "" : `Follow ${presenter}`, strayed: `Back to ${presenter}`, presenting: "", following: "" }[role],
    );
    setText(this.#quit, { reading: "", presenting: "End meeting", following: "Leave meeting", strayed: "Leave meeting" }[role]);
    if (!this.#label.isConnected) this.#place.replaceChildren(this.#label, this.#faces, this.#list, this.#count, this.#follow, this.#quit);
    // The pressed button may be hidden now.
    if (hadFocus && (document.activeElement as HTMLElement).hidden)
      focusInPlace([this.#follow, this.#quit, this.#faces].find(({ hidden }) => !hidden));
  });

  #drawList(isOpen: boolean): void {
    const { people, unlisted } = this.#state;
    const rest = unlisted > 0 ? createEl("p", "attendee", `and ${unlisted} more`) : "";
    this.#list.replaceChildren(...(isOpen ? [...people.map(createPersonRow), rest] : []));
  }
}

function setText(element: HTMLElement, text: string): void {
  element.textContent = text;
  element.hidden = text === "";
}
