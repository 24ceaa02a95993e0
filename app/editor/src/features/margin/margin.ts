/** Owns the positions on a proposal's page. The page says which card is open, and the text says where the passages are. */
import type { MarginHandle, PageEvent, ReaderHandle, Visit } from "../../base/contract/contract.ts";
import { keepsPassage } from "../../embeds/marks/composer.ts";
import { revealCard, topOf } from "../../base/viewport/cards.ts";
import { isOnScreen } from "../../base/viewport/screen.ts";
import { cardOf, placeCards, placePins, threadOf } from "./place.ts";
import { showVerdict } from "./verdict.ts";
import { mayVisit, showPassage } from "./visit.ts";

/** A change in the size of these moves a card. */
const SIZED = [".text-column", ".page-notes", ".rail-head", ".rail-foot", ".rail-body > :not(.margin-cards)", ".margin-cards > *"];
const CARD = "article.thread:not(.conflict)";

export interface MountedText {
  root: HTMLElement;
  /** Waits for the text's code if need be. */
  call(what: (text: ReaderHandle) => void): void;
}

export class Margin implements MarginHandle {
  readonly #sizes = new ResizeObserver(() => this.arrange());
  #watched = new Set<Element>();
  #text: MountedText | undefined;
  #tops: Record<string, number> = {};
  #formerTops: Record<string, number> = {};
  /** Where the form's passage was selected, and where that passage has moved since. */
  #draft: { selected?: number | undefined; moved?: number | undefined } = {};
  #active: string | undefined;
  #hovered: string | undefined;
  #isTakenOver = false;
  #openedEarly: string | undefined;
  /** What the next frame has to do besides placing. */
  #due: { level?: boolean; visit?: () => void } = {};
  #frame = 0;

  constructor() {
    const served = document.querySelector(`${CARD}[data-active=true]`);
    this.#active = served ? threadOf(served) : undefined;
    addEventListener("resize", () => this.arrange());
    // A key acts only on a passage that is on the screen, and may come before the next frame.
    addEventListener("keydown", () => this.#due.visit && this.#place(), { capture: true });
    for (const type of ["click", "focusin", "input", "toggle"]) addEventListener(type, this.#onUse, { capture: true });
    for (const type of ["pointerover", "pointerout"] as const) addEventListener(type, this.#onPointer, { passive: true });
  }

  /** Stands beside this text from now on. */
  follow(text: MountedText): void {
    if (text.root !== this.#text?.root) [this.#tops, this.#formerTops] = [{}, {}];
    this.#text = text;
    this.#hover(undefined);
  }

  /** Returns whether the event is about positions alone, so that the page need not hear of it. */
  take(event: PageEvent): boolean {
    switch (event.type) {
      case "layout":
        Object.assign(this.#formerTops, this.#tops);
        this.#tops = { ...event.tops };
        // In this frame, but not in the middle of the editor's measuring.
        queueMicrotask(this.#place);
        return true;
      case "draft-moved":
        this.#draft.moved = event.top;
        this.arrange();
        return true;
      case "hover":
        this.#hover(event.thread ?? undefined);
        return true;
      case "thread":
        return this.#openEarly(event.thread);
      case "compose":
        if (!keepsPassage()) this.#draft.moved = undefined;
        return false;
      default:
        return false;
    }
  }

  takeOver(): string | undefined {
    const opened = this.#isTakenOver ? undefined : this.#openedEarly;
    this.#isTakenOver = true;
    return opened;
  }

  mark(passages: string): void {
    this.#text?.call((text) => text.setThreads(passages));
  }

  open(thread: string | undefined, draftTop: number | undefined): void {
    const before = this.#draftTop;
    // A new thread's card takes the form's place until the text has marked the passage.
    if (thread && before !== undefined && draftTop === undefined) this.#tops[thread] ??= before;
    this.#draft = draftTop === undefined ? {} : { ...this.#draft, selected: draftTop };
    const hovered = thread === this.#active ? this.#hovered : undefined;
    this.#active = thread;
    this.#hover(hovered);
    this.arrange();
  }

  arrange(): void {
    this.#frame ||= requestAnimationFrame(this.#place);
  }

  level(): void {
    this.#due.level = true;
    this.arrange();
  }

  offerVerdict(): void {
    requestAnimationFrame(showVerdict);
  }

  visit(thread: string, why: Visit): void {
    const mounted = this.#text;
    mounted?.call(() => {
      if (!mayVisit(why)) return;
      this.#due.visit = (): void => mounted.call((text) => showPassage(text, thread, why));
      this.arrange();
    });
  }

  get #draftTop(): number | undefined {
    const { selected, moved } = this.#draft;
    return selected === undefined ? undefined : (moved ?? selected);
  }

  readonly #place = (): void => {
    const [{ level, visit }, root] = [this.#due, this.#text?.root];
    cancelAnimationFrame(this.#frame);
    [this.#frame, this.#due] = [0, {}];
    this.#watchSizes();
    if (level) this.#levelOpenCard(visit === undefined);
    visit?.();
    if (!root?.isConnected) return;
    const passages = { origin: topOf(root), tops: this.#tops, formerTops: this.#formerTops, draft: this.#draftTop, active: this.#active };
    const [cards, gutter] = [".margin .margin-cards", ".pins"].map((part) => document.querySelector<HTMLElement>(part));
    if (cards) placeCards(cards, passages);
    if (gutter) placePins(gutter, passages);
  };

  #watchSizes(): void {
    const [before, rail] = [this.#watched, document.getElementById("threads")];
    this.#watched = new Set(rail ? SIZED.flatMap((part) => [...document.querySelectorAll(part)]) : []);
    for (const element of before) if (!this.#watched.has(element)) this.#sizes.unobserve(element);
    for (const element of this.#watched) if (!before.has(element)) this.#sizes.observe(element);
  }

  /** A passage that is about to be visited from afar meets its card in the middle of the window. */
  #levelOpenCard(followsPassage: boolean): void {
    const [card, top, root] = [cardOf(this.#active), this.#tops[this.#active ?? ""], this.#text?.root];
    // The pointer may be about to press a button on the card.
    if (!card || card.matches(":hover")) return;
    const y = top !== undefined && root?.isConnected ? top + topOf(root) : -1;
    revealCard(card.id, followsPassage || isOnScreen(y) ? y : innerHeight / 2);
  }

  #hover(thread: string | undefined): void {
    cardOf(this.#hovered)?.removeAttribute("data-hovered");
    cardOf(thread)?.closest(CARD)?.setAttribute("data-hovered", "");
    this.#hovered = thread;
    this.#text?.call((text) => text.setActiveThread(this.#hovered ?? this.#active ?? ""));
  }

  /** Opens a card before the page has started. The click itself is never replayed, so it decides nothing. */
  #openEarly(thread: string): boolean {
    const card = this.#isTakenOver ? null : cardOf(thread);
    if (!card) return false;
    cardOf(this.#active)?.setAttribute("data-active", "false");
    card.setAttribute("data-active", "true");
    this.#openedEarly = thread;
    this.open(thread, undefined);
    return true;
  }

  readonly #onUse = ({ type, target }: Event): void => {
    if (!(target instanceof Element && target.closest("#threads, .pins"))) return;
    // A frame sooner than the change of size is reported.
    this.arrange();
    // Only a tab stop shows a choice of the user. The target of a link gets the focus by itself.
    if (type === "focusin" && target.matches("[tabindex='-1']")) return;
    const card = target.closest(CARD);
    const thread = card ? threadOf(card) : target.closest("[data-pin]")?.getAttribute("data-pin");
    if (thread && this.#openEarly(thread) && type === "click" && card?.closest(".list")) this.visit(thread, "asked");
  };

  readonly #onPointer = ({ type, target, relatedTarget, pointerType }: PointerEvent): void => {
    const [card, other] = [target, relatedTarget].map((end) => (end instanceof Element ? end.closest(CARD) : null));
    if (card && card !== other && pointerType === "mouse") this.#hover(type === "pointerover" ? threadOf(card) : undefined);
  };
}
