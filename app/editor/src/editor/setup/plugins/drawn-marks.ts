/** Marks threads and search matches in drawn HTML tables, and frames the drawn blocks that have no words to mark. */
import { getSearchQuery, searchPanelOpen } from "@codemirror/search";
import type { EditorState, Extension } from "@codemirror/state";
import { type EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { matchesIn } from "../../find/matches.ts";
import { whenLoaded } from "../../../base/net/chunks.ts";
import { type DrawnBlock, drawnBlocks, isTable, rangeInTable } from "../../basics/drawn-ranges.ts";
import { DRAWN } from "../../preview/blocks/live.ts";
import { activeThread, threadAnchors } from "../../threads/anchors.ts";
import { frameDrawing, type Look, paint } from "../../../embeds/marks/highlights.ts";

const LOOKS: readonly Look[] = ["resolved", "open", "blocking", "active", "found", "found-current"];
/** A search for one letter matches all over a large table, and more marks than this help nobody. */
const MAX_MATCHES = 1_000;

interface Mark {
  look: Look;
  from: number;
  to: number;
}

class DrawnMarks {
  #isPainted = false;

  readonly #abort = new AbortController();

  constructor(
    view: EditorView,
    private readonly proposal: string | null,
  ) {
    view.dom.addEventListener(DRAWN, () => this.#schedule(view), { signal: this.#abort.signal });
    this.#schedule(view);
  }

  update({ view, transactions, viewportChanged }: ViewUpdate): void {
    if (viewportChanged || transactions.length > 0) this.#schedule(view);
  }

  destroy(): void {
    this.#abort.abort();
    if (this.#isPainted) for (const look of LOOKS) paint(look, []);
  }

  /** The widgets are in the DOM only after the update. */
  #schedule(view: EditorView): void {
    view.requestMeasure({ key: this, read: () => null, write: () => this.#paint(view) });
  }

  #markParts(state: EditorState, block: DrawnBlock): void {
    const [proposal, image] = [this.proposal, block.box.querySelector(".diagram > img:first-child")];
    if (!proposal || !image) return;
    const open = [...threadsIn(state, block)].filter(({ look }) => look !== "resolved");
    if (open.length === 0 && !image.nextElementSibling) return;
    const marks = open.map(({ look, from, to }) => ({ look, from: from - block.from, to: to - block.from }));
    void whenLoaded(() => import("./marked-parts.ts")).then((code) =>
      code.markParts(proposal, image, state.sliceDoc(block.from, block.to), marks),
    );
  }

  #paint(view: EditorView): void {
    const painted: { look: Look; range: Range }[] = [];
    for (const block of drawnBlocks(view)) {
      const marks = [...threadsIn(view.state, block), ...foundIn(view.state, block)];
      const wordless = new Set<Look>();
      for (const { look, from, to } of marks) {
        const range = isTable(block) ? rangeInTable(block, from, Math.max(to, from + 1)) : null;
        if (range) painted.push({ look, range });
        if (!range?.toString().trim()) wordless.add(look);
      }
      frameDrawing(block.box, LOOKS.findLast((look) => wordless.has(look)) ?? null);
      this.#markParts(view.state, block);
    }
    for (const look of this.#isPainted || painted.length > 0 ? LOOKS : []) {
      paint(
        look,
        painted.flatMap((mark) => (mark.look === look ? [mark.range] : [])),
      );
    }
    this.#isPainted = painted.length > 0;
  }
}

function* threadsIn(state: EditorState, block: DrawnBlock): Generator<Mark> {
  for (const anchors of state.facet(threadAnchors)) {
    for (const { thread, from, to, look } of anchors(state)) {
      // A deleted passage has nothing to mark, but a suggested insertion, which has no look of its own, must show.
      if (to < block.from || from > block.to || (look && from === to)) continue;
      yield { look: look ?? "open", from, to };
      if (thread === state.field(activeThread)) yield { look: "active", from, to };
    }
  }
}

function* foundIn(state: EditorState, block: DrawnBlock): Generator<Mark> {
  const query = searchPanelOpen(state) ? getSearchQuery(state) : null;
  if (!query?.valid) return;
  const [cursor, { main }] = [matchesIn(state, query, block), state.selection];
  for (let count = 0, next = cursor.next(); !next.done && count < MAX_MATCHES; count++, next = cursor.next()) {
    const { from, to } = next.value;
    yield { look: from === main.from && to === main.to ? "found-current" : "found", from, to };
  }
}

/** A template has no `proposal`. */
export const drawnMarks = (proposal: string | null): Extension => ViewPlugin.define((view) => new DrawnMarks(view, proposal));
