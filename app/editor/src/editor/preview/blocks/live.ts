/** The widget for a diagram or formula, shown instead of its source or below it during editing. */
import type { EditorView } from "@codemirror/view";

import type { CreateDrawing, LastValid, LiveDrawing } from "../../../embeds/diagrams/live-element.ts";
import type { Drawing } from "../../../embeds/diagrams/mermaid.ts";
import { markBrokenLine } from "./broken-lines.ts";
import { RenderedBlock } from "../../basics/mouse-selection.ts";
import { HeightCache } from "./heights.ts";
import { whenLoaded } from "../../../base/net/chunks.ts";
import { keepFirstLine } from "../../../base/viewport/editor/edit-anchor.ts";

interface Kind {
  /** The estimate before the first render, in px. */
  height: number;
  load: () => Promise<CreateDrawing>;
}

/** Keyed by CSS class. */
const KINDS = {
  "cm-diagram": { height: 260, load: async () => (await whenLoaded(() => import("../../../embeds/diagrams/diagram-element.ts"))).diagramElement },
  "cm-maths-block": { height: 64, load: async () => (await whenLoaded(() => import("../../../embeds/formulas/formula-element.ts"))).formulaElement },
} satisfies Record<string, Kind>;

/** The event that a block fires when it has a new drawing. */
export const DRAWN = "drawn";

const heights = new HeightCache();
const drawings = new WeakMap<HTMLElement, Promise<LiveDrawing | null>>();

export class LiveBlock extends RenderedBlock {
  override readonly yieldsToSuggestions: boolean;
  #last: LastValid = { source: "" };

  constructor(
    readonly kind: keyof typeof KINDS,
    readonly source: string,
  ) {
    super();
    this.yieldsToSuggestions = kind !== "cm-diagram";
  }

  /** Takes over the last valid source from this block's previous widget. */
  inheritFrom(before: LiveBlock): void {
    if (before.kind === this.kind) this.#last = before.#last;
  }

  override eq(other: LiveBlock): boolean {
    return other.kind === this.kind && other.source === this.source;
  }

  override get estimatedHeight(): number {
    return heights.get(this.source) ?? heights.get(this.#last.source) ?? KINDS[this.kind].height;
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = this.createBox(this.kind);
    // Reserves space to avoid layout shift.
    box.style.minBlockSize = `${this.estimatedHeight}px`;
    box.dataset["source"] = this.source;
    const drawn = (source: string, drawing?: Drawing) => {
      if (drawing) markBrokenLine(view, box, source, "error" in drawing ? (drawing.line ?? null) : null);
      delete box.dataset["source"];
      box.style.minBlockSize = "";
      heights.measure(view, box, source);
      box.dispatchEvent(new Event(DRAWN, { bubbles: true }));
      // A microtask, because a formula is first drawn outside its box.
      queueMicrotask(() => box.getBoundingClientRect().top < 0 && keepFirstLine(view));
    };
    const begin = async () => {
      const draw = await KINDS[this.kind].load();
      const drawing = draw(this.source, drawn, this.#last);
      box.replaceChildren(drawing.element);
      return drawing;
    };
    const failed = () => {
      delete box.dataset["source"];
      box.textContent = this.source;
      return null;
    };
    drawings.set(box, begin().catch(failed));
    return box;
  }

  override updateDOM(box: HTMLElement, _view: EditorView, from: LiveBlock): boolean {
    const isSameBlock = from.#last === this.#last;
    if (isSameBlock) void drawings.get(box)?.then((drawing) => drawing?.redraw(this.source));
    return isSameBlock;
  }

  override destroy(box: HTMLElement): void {
    void drawings.get(box)?.then((drawing) => drawing?.stop());
  }
}
