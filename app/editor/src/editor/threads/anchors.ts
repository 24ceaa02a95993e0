/** Where threads are anchored in the view: their vertical positions for the margin, and the active thread. */
import { Facet, StateEffect, StateField, type EditorState, type Extension } from "@codemirror/state";
import { EditorView, keymap, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import type { Emit } from "../../base/contract/contract.ts";
import { drawnBlocks, topInTable, type DrawnBlock } from "../basics/drawn-ranges.ts";
import { sourcePositionAt } from "../basics/mouse-selection.ts";
import { SHORTCUTS } from "../../base/keys/registry.ts";
import type { Look } from "../../embeds/marks/highlights.ts";
import { visitCard } from "../../embeds/marks/visit-card.ts";

/** A thread's passage or a suggested edit, in view offsets. */
export interface ThreadAnchor {
  thread: string;
  from: number;
  /** Exclusive. Equal to `from` for a pure insertion or a deleted passage. */
  to: number;
  /** Absent for a suggested edit. */
  look?: Look;
  /** The Markdown that a suggested edit would put in place of the range. */
  inserted?: string;
  /** The Markdown that the range has replaced, in a suggestion that the user is typing. */
  deleted?: string;
}

/** Extensions that mark threads report their ranges here. */
export const threadAnchors = Facet.define<(state: EditorState) => Iterable<ThreadAnchor>>();

const setActive = StateEffect.define<string>();

/** The active thread's id, or `""`. */
export const activeThread = StateField.define<string>({
  create: () => "",
  update: (value, tr) => tr.effects.reduce((active, effect) => (effect.is(setActive) ? effect.value : active), value),
});

export function activateThread(view: EditorView, thread: string): void {
  if (view.state.field(activeThread) !== thread) view.dispatch({ effects: setActive.of(thread) });
}

/** Tracks the active thread and emits layout, click and hover events. Vertical positions are relative to `root`. */
export function threadEvents(root: HTMLElement, emit: Emit): Extension {
  return [
    activeThread,
    ViewPlugin.define(() => new LayoutReporter(root, emit)),
    keymap.of([{ key: SHORTCUTS.openThread.keys[0], run: (view) => visitAtCaret(view, emit) }]),
    EditorView.domEventHandlers({
      click: (event, view) => {
        const thread = threadAt(event);
        // A click on a picture has selected that picture.
        if (thread && (view.state.selection.main.empty || event.target instanceof HTMLImageElement)) emit({ type: "thread", thread });
      },
      ...hoverHandlers(emit),
    }),
    EditorView.domEventObservers({
      // By the time of the click, the table has given way to its source.
      mousedown: (event, view) => {
        const thread = event.button === 0 ? threadInTable(event, view) : null;
        if (thread) emit({ type: "thread", thread });
      },
    }),
  ];
}

/** Goes to the card of the shortest passage around the caret. */
function visitAtCaret(view: EditorView, emit: Emit): boolean {
  const { head } = view.state.selection.main;
  const anchors = view.state.facet(threadAnchors).flatMap((found) => [...found(view.state)]);
  const [nearest] = anchors.filter(({ thread, from, to }) => thread !== "" && from <= head && head <= to).sort((a, b) => a.to - a.from - (b.to - b.from));
  if (nearest) visitCard(nearest.thread, emit, () => view.focus());
  return nearest !== undefined;
}

/** A comment comes before the history of the same words. */
function threadAt({ target }: Event): string | null {
  if (!(target instanceof Element)) return null;
  return (target.closest("[data-thread]:not(.cm-thread-history)") ?? target.closest("[data-thread]"))?.getAttribute("data-thread") || null;
}

function threadInTable(event: MouseEvent, view: EditorView): string | null {
  const pointed = sourcePositionAt(view, event);
  if (!pointed?.isLetter) return null;
  const anchors = view.state.facet(threadAnchors).flatMap((found) => [...found(view.state)]);
  return anchors.find(({ from, to }) => from <= pointed.at && pointed.at < to)?.thread ?? null;
}

function hoverHandlers(emit: Emit): { mouseover: (event: MouseEvent, view: EditorView) => void; mouseleave: () => void } {
  let reported: string | null | undefined;
  const notify = (thread: string | null) => {
    if (thread === reported) return;
    reported = thread;
    emit({ type: "hover", thread });
  };
  return { mouseover: (event, view) => notify(threadAt(event) ?? threadInTable(event, view)), mouseleave: () => notify(null) };
}

class LayoutReporter {
  #lastJson = "";

  constructor(
    private readonly root: HTMLElement,
    private readonly emit: Emit,
  ) {}

  /** Emits at most once a frame, and only when something moved. */
  update(update: ViewUpdate): void {
    if (!update.geometryChanged && !update.docChanged && update.transactions.length === 0) return;
    update.view.requestMeasure({
      key: this,
      read: (view) => this.#tops(view),
      write: (tops) => {
        const reported = JSON.stringify(tops);
        if (reported === this.#lastJson) return;
        this.#lastJson = reported;
        this.emit({ type: "layout", tops });
      },
    });
  }

  #tops(view: EditorView): Record<string, number> {
    const origin = view.documentTop - this.root.getBoundingClientRect().top;
    const tops: Record<string, number> = {};
    const anchors = firstAnchors(view.state);
    const drawn = anchors.size > 0 ? drawnBlocks(view) : [];
    for (const [thread, at] of anchors) tops[thread] = Math.round(origin + topOf(view, at, drawn));
    return tops;
  }
}

/** A thread with several ranges is anchored at the first. */
export function firstAnchors(state: EditorState): Map<string, number> {
  const first = new Map<string, number>();
  for (const found of state.facet(threadAnchors)) {
    for (const { thread, from } of found(state)) first.set(thread, Math.min(from, first.get(thread) ?? from));
  }
  return first;
}

/** Returns a position's offset from the document's top: exact in the viewport, estimated outside it. */
export function topOf(view: EditorView, position: number, drawn: readonly DrawnBlock[] = drawnBlocks(view)): number {
  const inTable = topInTable(drawn, position);
  if (inTable !== null) return inTable - view.documentTop;
  if (drawn.some((block) => block.from <= position && position <= block.to)) return view.lineBlockAt(position).top;
  const { from, to } = view.viewport;
  const coords = position >= from && position <= to ? view.coordsAtPos(position, 1) : null;
  // A hidden sign, such as the pipe that ends a row, measures as an empty box at the top of the window.
  return coords && coords.bottom > coords.top ? coords.top - view.documentTop : view.lineBlockAt(position).top;
}
