/** Highlights threads' passages in the rendered text, and tells where they are. */
import type { Emit, ReadThread } from "../../base/contract/contract.ts";
import { frameDrawing, lookOf, paint } from "../../embeds/marks/highlights.ts";
import { expandRange } from "../../base/dom/dom.ts";
import { foldOver, startOf, topOfRange } from "../text/geometry.ts";
import { PART, partAt, revealPart } from "../text/parts.ts";
import { PassageLinks } from "./passage-links.ts";
import { blockOf, locate, type ShownPassage } from "./passages.ts";
import { showTaskAnswers } from "./task-answers.ts";
import type { TextSource } from "../text/text-source.ts";

export class ThreadHighlights {
  readonly #root: HTMLElement;
  readonly #source: TextSource;
  readonly #links: PassageLinks;
  #passages = new Map<string, ShownPassage>();
  #active = "";
  #activePart: Element | null = null;
  #current: Element | null = null;
  /** The threads whose passages were opened. Once is enough, so that a reader can close them again. */
  readonly #revealed = new Set<string>();

  constructor(root: HTMLElement, source: TextSource, emit: Emit) {
    this.#links = new PassageLinks(emit);
    this.#root = root;
    this.#source = source;
  }

  /** Highlights these threads, and opens what hides an unresolved one. Unless the text `isRedrawn`, only new places are looked up. */
  set(threads: ReadThread[], isRedrawn = false): void {
    for (const { drawing } of this.#passages.values()) if (drawing) frameDrawing(drawing, null);
    if (isRedrawn) this.#passages.clear();
    const passages = threads.flatMap((thread) => this.#locate(thread) ?? []);
    this.#passages = new Map(passages.map((passage) => [passage.thread.id, passage]));
    for (const { thread, range } of passages) {
      if (thread.resolved || this.#revealed.has(thread.id)) continue;
      this.#revealed.add(thread.id);
      expandRange(range);
    }
    for (const look of ["open", "blocking", "resolved"] as const) {
      paint(look, passages.flatMap(({ thread, painted }) => (lookOf(thread) === look ? painted : [])));
    }
    this.#links.set(passages);
    showTaskAnswers(this.#root, passages);
    this.setActive(this.#active);
  }

  #locate(thread: ReadThread): ShownPassage | null {
    const known = this.#passages.get(thread.id);
    const placeOf = ({ from, to, old }: ReadThread): string => [from, to, old].join();
    return known && placeOf(known.thread) === placeOf(thread) ? { ...known, thread } : locate(this.#root, this.#source, thread);
  }

  setActive(id: string): void {
    if (this.active?.drawing) frameDrawing(this.active.drawing, null);
    this.#active = id;
    const { active } = this;
    paint("active", active?.painted ?? []);
    for (const { thread, drawing } of this.#passages.values()) if (drawing && !thread.resolved) frameDrawing(drawing, lookOf(thread));
    const part = active?.drawing?.matches(PART) ? active.drawing : null;
    if (part) frameDrawing(part, "active");
    if (part && part !== this.#activePart) revealPart(part);
    this.#activePart = part;
    const block = active ? blockOf(active) : null;
    if (block === this.#current) return;
    this.#current?.removeAttribute("data-current");
    block?.setAttribute("data-current", "");
    this.#current = block;
  }

  get active(): ShownPassage | undefined {
    return this.#passages.get(this.#active);
  }

  rangeOf(id: string): Range | undefined {
    return this.#passages.get(id)?.range;
  }

  /** Returns each passage's distance from the top of the text, in px. Far from the window of a long text, that of its block has to do. */
  tops(): Record<string, number> {
    const origin = this.#root.getBoundingClientRect().top;
    const isLong = this.#root.matches(".long");
    const tops: Record<string, number> = {};
    for (const [id, { range, outer }] of this.#passages) {
      const block = isLong ? outer[0].getBoundingClientRect() : null;
      const isFar = block && (block.bottom < -innerHeight / 2 || block.top > 1.5 * innerHeight);
      tops[id] = Math.round((isFar ? block.top : topOfRange(range)) - origin);
    }
    return tops;
  }

  /** Returns an open thread or the history on a part. Asking again gives the part's next thread. */
  threadOn(part: Element): string | null {
    const own = [...this.#passages.values()].filter(({ drawing, thread }) => drawing === part && (!thread.resolved || thread.kind === "history"));
    return own[(own.findIndex(({ thread }) => thread.id === this.#active) + 1) % own.length]?.thread.id ?? null;
  }

  /** Returns the thread at a viewport point, preferring the shortest passage, and a comment to a history. */
  threadAt(x: number, y: number): string | null {
    const isHit = (box: DOMRect) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom;
    const covers = (shown: Element | Range) => [...shown.getClientRects()].some(isHit);
    const hit = [...this.#passages.values()]
      .filter(({ outer, drawing }) => drawing || (outer[0].getBoundingClientRect().top <= y && outer[1].getBoundingClientRect().bottom >= y))
      .filter(({ range }) => !foldOver(startOf(range)))
      .filter(({ painted, drawing }) => {
        if (drawing?.matches(PART)) return drawing === partAt(x, y) || painted.some((words) => !foldOver(startOf(words)) && covers(words));
        return (drawing ? [drawing] : painted).some(covers);
      })
      .sort((a, b) => a.thread.to - a.thread.from - (b.thread.to - b.thread.from));
    return (hit.find(({ thread }) => thread.kind !== "history") ?? hit[0])?.thread.id ?? null;
  }
}
