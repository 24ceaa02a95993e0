/** The "+" beside the hovered line or the caret's. It opens the block menu on an empty line or in a new list item, without a slash. */
import { startCompletion } from "@codemirror/autocomplete";
import { type EditorState, type Extension, Prec, StateEffect, StateField, type TransactionSpec } from "@codemirror/state";
import { Decoration, EditorView, keymap, type PluginValue, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { itemAfter } from "../typing/lists/new-item.ts";
import { parseUpTo } from "../../markdown/elements/text-ranges.ts";
import { isBlank } from "../typing/paragraphs/lines.ts";
import { hasFocus } from "../basics/focus.ts";
import { clearPrompt } from "../preview/html-comments/prompts.ts";
import { LabelWidget } from "../preview/inline/widgets.ts";
import { tableAt } from "../../markdown/table/grid.ts";
import { createEl, createIcon, setAttrs } from "../../base/dom/dom.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

/** In px. */
const [SIZE, DISTANCE] = [24, 34];

const setSearch = StateEffect.define<number | null>();
const hint = Decoration.line({ attributes: { "data-search-hint": "Type to find a block" } });
const itemHint = Decoration.widget({ widget: new LabelWidget("Type on, or choose a block", "cm-search-hint"), side: 1 });

/** Where the words that filter the menu start, after "+" has opened it. */
export const blockSearch = StateField.define<number | null>({
  create: () => null,
  update(before, tr) {
    for (const effect of tr.effects) if (effect.is(setSearch)) return effect.value;
    if (
      before === null ||
      tr.isUserEvent("input.complete") ||
      tr.isUserEvent("input.format") ||
      tr.isUserEvent("select") ||
      !hasFocus(tr.state)
    )
      return null;
    const at = tr.changes.mapPos(before);
    const { head } = tr.newSelection.main;
    return tr.newDoc.lineAt(head).from <= at && at <= head ? at : null;
  },
  provide: (field) =>
    EditorView.decorations.compute([field, "doc"], (state) => {
      const at = state.field(field);
      if (at === null || state.doc.lineAt(at).to > at) return Decoration.none;
      return Decoration.set((state.doc.lineAt(at).length === 0 ? hint : itemHint).range(at));
    }),
});

/** Returns the edit that puts the caret on an empty line: the one at a position, or a new one after the block or list item there. */
export function emptyLineAt(state: EditorState, at: number): TransactionSpec & { selection: { anchor: number } } {
  const line = state.doc.lineAt(at);
  if (line.length === 0 && !isVerbatim(state, at)) return { selection: { anchor: at } };
  let block = parseUpTo(state, line.to).resolveInner(line.to, -1);
  while (block.parent?.parent && block.name !== "ListItem") block = block.parent;
  if (block.name === "ListItem") {
    // In a quotation, an item includes the empty lines after it.
    let { to } = state.doc.lineAt(block.to);
    while (to > line.to && isBlank(state.doc.lineAt(to).text)) to = state.doc.lineAt(to).from - 1;
    const isEmpty = /^\S+ +(\[ \] )?$/.test(state.sliceDoc(block.from, to).trimStart());
    return isEmpty ? { selection: { anchor: to } } : itemAfter(state, block, { from: to, to });
  }
  const end = block.parent ? state.doc.lineAt(block.to).to : line.to;
  const hasRoom = /^\n\n(\n\n|\n?$)/.test(state.sliceDoc(end, end + 4));
  return { changes: hasRoom ? [] : { from: end, insert: "\n\n" }, selection: { anchor: end + 2 } };
}

class BlockButton implements PluginValue {
  readonly #view: EditorView;
  readonly #button = createEl("button", "cm-add-block");
  readonly #abort = new AbortController();
  /** The pointer's height in the window, until a key is pressed or the pointer leaves. */
  #hovered: number | null = null;
  #at = 0;

  constructor(view: EditorView) {
    this.#view = view;
    // The keyboard's way is the slash.
    setAttrs(this.#button, { type: "button", tabindex: "-1", "aria-label": "Add a block", title: "Add a block (/)", hidden: "" });
    this.#button.append(createIcon("plus"));
    this.#button.addEventListener("mousedown", (event) => event.preventDefault());
    this.#button.addEventListener("click", () => this.#open());
    view.dom.append(this.#button);
    const { signal } = this.#abort;
    addEventListener("pointermove", (event) => this.#onPointer(event), { signal, passive: true });
    // Scrolling brings another line under a pointer that rests.
    addEventListener("scroll", () => this.#hovered !== null && this.#place(), { signal, passive: true, capture: true });
    view.contentDOM.addEventListener("keydown", () => this.#hover(null), { signal });
    this.#place();
  }

  update({ geometryChanged, selectionSet, state, startState }: ViewUpdate): void {
    if (geometryChanged || selectionSet || hasFocus(state) !== hasFocus(startState) || state.readOnly !== startState.readOnly)
      this.#place();
  }

  destroy(): void {
    this.#abort.abort();
    this.#button.remove();
  }

  #onPointer({ pointerType, buttons, clientX, clientY, target }: PointerEvent): void {
    if (pointerType !== "mouse" || buttons !== 0 || target === this.#button) return;
    const { left, right, top, bottom } = this.#view.contentDOM.getBoundingClientRect();
    const isNear = clientX > left - 2 * DISTANCE && clientX < right && clientY > top && clientY < bottom;
    const isCovered = target instanceof Element && target.closest(".cm-tooltip") !== null;
    this.#hover(isNear && !isCovered ? clientY : null);
  }

  #hover(height: number | null): void {
    if (height === this.#hovered) return;
    this.#hovered = height;
    this.#place();
  }

  #place(): void {
    this.#view.requestMeasure(this.#measure);
  }

  readonly #measure = {
    key: this,
    read: (view: EditorView): string | null => {
      const { state } = view;
      const search = state.field(blockSearch);
      const height = search === null ? this.#hovered : null;
      const isShown = !state.readOnly && (height !== null || (hasFocus(state) && state.selection.main.empty));
      const block = height === null ? view.lineBlockAt(state.selection.main.head) : view.lineBlockAtHeight(height - view.documentTop);
      // A table's rows have handles in this place.
      if (!isShown || tableAt(state, block.to)) return null;
      this.#at = block.from;
      const [box, first] = [view.dom.getBoundingClientRect(), view.coordsAtPos(block.from, 1)];
      const middle =
        first && first.bottom - first.top < 3 * SIZE ? (first.top + first.bottom) / 2 : view.documentTop + block.top + SIZE / 2;
      return `${-Math.min(DISTANCE, box.left + 4)}px ${Math.round(middle - box.top - SIZE / 2)}px`;
    },
    write: (place: string | null): void => {
      if (this.#button.hidden !== (place === null)) this.#button.hidden = place === null;
      if (place !== null && this.#button.style.translate !== place) this.#button.style.translate = place;
    },
  };

  #open(): void {
    const view = this.#view;
    view.focus();
    const at = Math.min(this.#at, view.state.doc.length);
    view.dispatch({ ...(clearPrompt(view.state, at) ?? emptyLineAt(view.state, at)), scrollIntoView: true, userEvent: "input.format" });
    view.dispatch({ effects: setSearch.of(view.state.selection.main.head) });
    startCompletion(view);
  }
}

/** Declines, so that the same key closes the menu. */
function endSearch(view: EditorView): false {
  if (view.state.field(blockSearch) !== null) view.dispatch({ effects: setSearch.of(null) });
  return false;
}

const style = EditorView.theme({
  ".cm-add-block": {
    position: "absolute",
    top: "0",
    left: "0",
    inlineSize: `${SIZE}px`,
    blockSize: `${SIZE}px`,
    padding: "4px",
    borderRadius: "var(--radius-small)",
    color: "var(--text-muted)",
    cursor: "pointer",
  },
  ".cm-add-block > .icon": { display: "block", pointerEvents: "none" },
  ".cm-add-block:hover": { color: "var(--text)", backgroundColor: "var(--surface-hover)" },
  "[data-search-hint]::before": {
    content: "attr(data-search-hint)",
    position: "absolute",
    color: "var(--text-muted)",
    pointerEvents: "none",
  },
  "[data-search-hint] > :not(br)": { visibility: "hidden" },
  ".cm-search-hint": { color: "var(--text-muted)", pointerEvents: "none", userSelect: "none" },
  "@media print": { ".cm-add-block": { display: "none" } },
});

export const blockButton: Extension = [
  blockSearch,
  ViewPlugin.fromClass(BlockButton),
  Prec.highest(keymap.of([{ key: "Escape", run: endSearch }])),
  style,
];
