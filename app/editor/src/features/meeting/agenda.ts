/** The agenda, which takes the outline's place during a meeting. */
import type { AgendaPoint, MeetingOutcome } from "../../base/contract/meeting-contract.ts";
import { createEl, createIcon } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { revealInList } from "../../base/viewport/scroll.ts";
import type { Attendee } from "./attendee.ts";
import { createAvatar, createButton, createPersonRow, onlyChanges } from "./elements.ts";

const ICONS = { agreed: "check", risk: "triangle-alert", follow_up: "arrow-right", parked: "clock" } as const;
/** How many of the people who do not follow are named. */
const MAX_ELSEWHERE = 3;

/** Returns the first point without an outcome after `current`, continuing from the start. */
export function nextPoint(agenda: readonly AgendaPoint[], current: string | null): AgendaPoint | undefined {
  const at = agenda.findIndex(({ id }) => id === current);
  const [later, earlier] = [agenda.slice(at + 1), agenda.slice(0, Math.max(0, at))];
  // What an earlier meeting parked comes up again, but only once.
  return later.find(({ outcome }) => outcome === null || outcome === "parked") ?? earlier.find(({ outcome }) => outcome === null);
}

/** Returns "comment 1 of 3", or null if the thread is not on the agenda. */
export function describePoint(agenda: readonly AgendaPoint[], thread: string | null): string | null {
  const at = agenda.findIndex(({ id }) => id === thread);
  return at < 0 ? null : `comment ${at + 1} of ${agenda.length}`;
}

export class Agenda {
  readonly #place: Element;
  readonly #heading = createEl("p", "side-label");
  readonly #list = createEl("ol", "plain");
  readonly #elsewhere = createEl("div", "agenda-elsewhere");
  readonly #onChoose: (thread: string) => void;

  constructor(place: Element, onChoose: (thread: string) => void) {
    this.#place = place;
    this.#onChoose = onChoose;
    this.#list.ariaLabel = "Agenda";
    place.replaceChildren(this.#heading, this.#list, this.#elsewhere);
  }

  readonly show = onlyChanges(({ agenda, active }: { agenda: AgendaPoint[]; active: string | null }): void => {
    const at = agenda.findIndex(({ id }) => id === active);
    const left = agenda.filter(({ outcome }) => outcome === null).length;
    const state =
      agenda.length === 0 ? "no open comments" : left === 0 ? "every comment has an outcome" : `${left} of ${agenda.length} left`;
    this.#heading.textContent = `Agenda · ${describePoint(agenda, active) ?? state}`;
    const hadFocus = this.#list.contains(document.activeElement);
    this.#list.replaceChildren(...agenda.map((point, index) => this.#createRow(point, index === at)));
    const current = this.#list.children[at]?.querySelector("button");
    if (hadFocus) focusInPlace(current);
    if (current) revealInList(current, current.offsetHeight);
  });

  readonly showElsewhere = onlyChanges((people: Attendee[]): void => {
    this.#elsewhere.replaceChildren(...people.slice(0, MAX_ELSEWHERE).map(createPersonRow));
  });

  destroy(): void {
    this.#place.replaceChildren();
  }

  #createRow({ id, words, by, about, blocking, outcome }: AgendaPoint, isCurrent: boolean): HTMLElement {
    const button = createButton("", "", () => {
      this.#place.closest<HTMLElement>(":popover-open")?.hidePopover();
      this.#onChoose(id);
    });
    const [mark, text, row] = [createEl("span", "pin"), createEl("span"), createEl("li")];
    mark.ariaHidden = "true";
    mark.append(
      outcome ? createIcon(ICONS[outcome as MeetingOutcome]) : createAvatar({ account: by?.id ?? null, name: by?.name ?? "" }, "small"),
    );
    if (outcome) mark.dataset.outcome = outcome;
    text.append(createEl("span", "agenda-words", words), createEl("small", "", blocking ? `Blocking · ${about}` : about));
    if (isCurrent) button.ariaCurrent = "step";
    button.append(mark, text);
    row.append(button);
    return row;
  }
}
