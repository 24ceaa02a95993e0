/** The user's part among the people on a proposal's page. A meeting is only their published states: the server stores none of it. */
import type { ReaderHandle } from "../../base/contract/contract.ts";
import type { MeetingPage, SendCommand } from "../../base/contract/meeting-contract.ts";
import { readingBand } from "../../base/viewport/screen.ts";
import { announce } from "../../base/dom/toast.ts";
import { Agenda, describePoint, nextPoint } from "./agenda.ts";
import { type Attendee, findPresenter, MAX_LABEL, type OwnState } from "./attendee.ts";
import { Audience } from "./audience.ts";
import { MeetingBar, type Role } from "./bar.ts";
import { Following } from "./following.ts";
import { Outcomes } from "./outcomes.ts";
import { fitOutcome, TypedOutcome } from "./typed-outcome.ts";
import { currentView } from "./view.ts";

/** How often the page is looked at. Text, cards and sheet move without an event, and outside a meeting only the section matters. */
const TICK_MS = { meeting: 120, reading: 2_000 } as const;
/** How long a follower waits for a presenter whose connection, or their own, was lost. */
const RESUME_MS = 60_000;
/** The share of the window's height above a point, which leaves room for its card and the form below it. */
const POINT_AT = 0.2;

export class Meeting {
  readonly #send: SendCommand;
  readonly #shownText: () => ReaderHandle | null;
  readonly #audience: Audience;
  readonly #bar: MeetingBar | null;
  readonly #outcomes: Outcomes;
  readonly #typed = new TypedOutcome();
  #page: MeetingPage;
  #role: Role = "reading";
  #presenting: OwnState["presenting"] = null;
  /** The other window that presents. */
  #presenter: Attendee | undefined;
  #resume: { account: string; until: number; role: Role } | null = null;
  #following: Following | null = null;
  #agenda: Agenda | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #closed = false;

  constructor(page: MeetingPage, send: SendCommand, shownText: () => ReaderHandle | null) {
    this.#page = page;
    this.#send = (command): void => {
      if (!this.#closed) send(command);
    };
    this.#shownText = shownText;
    this.#outcomes = new Outcomes((next) => {
      this.#send({ posted: {} });
      this.#goTo(next);
    });
    this.#audience = new Audience(page.proposal, () => this.#onAudience());
    const place = document.querySelector(".review-bar .audience");
    const actions = {
      follow: (): void => this.#become("following"),
      leave: (): void => this.#become("reading"),
      end: (): void => this.#endUnlessUnposted(),
    };
    this.#bar = place && new MeetingBar(place, actions);
    this.#tick();
  }

  update(page: MeetingPage): void {
    const before = this.#page;
    this.#page = page;
    this.#following?.onPage(before, page);
    // The page is in the middle of an update, and must not be given commands now.
    this.#schedule(0);
  }

  present(): void {
    if (this.#role === "presenting") return;
    const turns = this.#audience.others.map(({ presenting }) => presenting?.turn ?? 0);
    const takesOver = this.#role === "following";
    this.#presenting = { turn: Math.max(0, ...turns) + 1, ended: false };
    this.#become("presenting");
    const first = nextPoint(this.#page.agenda, null);
    if (!first || takesOver) return;
    this.#goTo(first.id);
    // A presenter who has just left the editor has no text to scroll yet, and the page waits for one.
    this.#send({ show: { thread: first.id, scroll: true } });
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#audience.close();
    this.#following?.stop();
    this.#outcomes.hide();
    this.#typed.show(undefined);
    this.#agenda?.destroy();
    this.#bar?.destroy();
    delete document.documentElement.dataset.meeting;
  }

  #goTo(thread: string | null): void {
    const isBeside = document.querySelector(".rail.margin") !== null;
    this.#send({ show: { thread, scroll: !isBeside } });
    const { top, bottom } = readingBand();
    if (thread && isBeside) this.#shownText()?.scrollToThread(thread, top + POINT_AT * (bottom - top));
  }

  #endUnlessUnposted(): void {
    const point = this.#outcomes.findUnposted();
    if (point === undefined) {
      this.#end();
      return;
    }
    this.#goTo(point);
    announce("This outcome is not posted yet. Post it or clear it, then end the meeting.");
  }

  #end(): void {
    if (this.#presenting) this.#presenting = { ...this.#presenting, ended: true };
    this.#become("reading");
    // Opening the review would take the focus from somebody who is typing.
    if (!document.activeElement?.closest("textarea, .cm-content")) this.#send({ end: {} });
    announce("The meeting has ended.");
  }

  #become(role: Role): void {
    if (this.#role === "reading" && role !== "reading") this.#send({ begin: {} });
    this.#role = role;
    this.#resume = null;
    if (role !== "presenting" && role !== "reading") this.#presenting = null;
    this.#following?.stop();
    this.#following = role === "following" ? new Following(this.#send, () => this.#become("strayed")) : null;
    if (role === "reading") {
      delete document.documentElement.dataset.meeting;
      this.#agenda?.destroy();
      this.#agenda = null;
    } else {
      document.documentElement.dataset.meeting = role;
      const place = document.querySelector(".side .agenda");
      this.#agenda ??= place && new Agenda(place, (thread) => this.#goTo(thread));
    }
    this.#schedule(0);
  }

  #onAudience(): void {
    const { others, client } = this.#audience;
    const [before, presenter] = [this.#presenter, findPresenter(others)];
    this.#presenter = presenter;
    if (this.#role === "presenting") {
      if (presenter && findPresenter([presenter, { client, presenting: this.#presenting }]) === presenter) {
        this.#become("following");
        announce(`${presenter.name} is presenting now.`);
      }
    } else if (presenter && presenter.client !== before?.client) {
      const resume = this.#resume;
      if (resume?.account === presenter.account && Date.now() < resume.until) this.#become(resume.role);
      else announce(`${presenter.name} is presenting.`, "aside");
    } else if (before && !presenter && this.#role !== "reading") {
      this.#onPresenterGone(before);
    }
    this.#schedule(0);
  }

  #onPresenterGone({ client, account, name }: Attendee): void {
    if (this.#audience.others.some((other) => other.client === client && other.presenting?.ended)) {
      this.#end();
      return;
    }
    const role = this.#role;
    this.#become("reading");
    this.#resume = { account, role, until: Date.now() + RESUME_MS };
    announce(`The connection to ${name} was lost.`);
  }

  #schedule(delay: number): void {
    clearTimeout(this.#timer);
    if (!this.#closed) this.#timer = setTimeout(() => this.#tick(), delay);
  }

  #tick(): void {
    const [page, role] = [this.#page, this.#role];
    this.#schedule(role === "reading" ? TICK_MS.reading : TICK_MS.meeting);
    const view = role === "presenting" ? currentView(page, this.#shownText(), readingBand()) : null;
    this.#audience.publish({
      editing: page.text === "write",
      section: role === "reading" || role === "strayed" ? currentSection() : "",
      presenting: this.#presenting,
      following: role === "following",
      view,
      outcome: fitOutcome(this.#outcomes.wordsOn(view?.thread)),
    });
    if (role === "presenting") this.#outcomes.show(page);
    else this.#outcomes.hide();
    this.#typed.show(role === "following" || role === "strayed" ? this.#presenter : undefined);
    if (this.#presenter?.view) this.#following?.show(this.#presenter.view, page);
    this.#draw();
  }

  #draw(): void {
    const [{ account, text, agenda, active }, role] = [this.#page, this.#role];
    const { others, counts } = this.#audience;
    const listed = [...new Map(others.filter((other) => other.account !== account).map((other) => [other.account, other])).values()];
    // The editor shows the people who are in it by itself.
    const people = listed.filter(({ editing }) => !(editing && text === "write")).sort((a, b) => a.name.localeCompare(b.name));
    const unlisted = Math.max(0, counts.present - 1 - listed.length);
    const point = describePoint(agenda, active);
    this.#bar?.show({ role, point, presenter: this.#presenter?.name ?? null, people, unlisted, following: counts.following });
    this.#agenda?.show({ agenda, active });
    this.#agenda?.showElsewhere(people.filter(({ following, view }) => !following && !view));
  }
}

function currentSection(): string {
  const heading = document.querySelector("#outline .outline [aria-current]")?.textContent?.trim() ?? "";
  // Half of a character is not valid in the JSON that the server reads.
  return heading.slice(0, MAX_LABEL).replace(/[\ud800-\udbff]$/, "");
}
