/**
 * Previews of whole blocks: diagrams, maths, pictures and HTML. CodeMirror takes block decorations only from state, so this field holds every
 * block, maps them through changes and rescans only those that a change or the parser touched.
 */
import { syntaxTree } from "@codemirror/language";
import { EditorSelection, Facet, Prec, RangeSet, StateField, type EditorState, type Extension, type Range } from "@codemirror/state";
import { Decoration, EditorView, keymap, type DecorationSet, type WidgetType } from "@codemirror/view";

import { widgetFor } from "./block-widgets.ts";
import { dirtyRange, touching } from "./dirty-range.ts";
import { revealedSelection } from "../../basics/focus.ts";
import { LiveBlock } from "./live.ts";
import { lookupsOf } from "../lookups.ts";
import { suggestedEdits } from "./marked.ts";
import type { RenderedBlock } from "../../basics/mouse-selection.ts";

interface BlockPreviews {
  /** Every block that has a preview. */
  all: DecorationSet;
  /** Previews that replace their source, because the caret is elsewhere. */
  over: DecorationSet;
  /** Previews shown below the source that is being edited. */
  below: DecorationSet;
}

function scanBlocks(state: EditorState, from: number, to: number): Range<Decoration>[] {
  const found: Range<Decoration>[] = [];
  for (const node of touching(syntaxTree(state), from, to)) {
    const widget = widgetFor(state, node);
    if (!widget) continue;
    const start = state.doc.lineAt(node.from).from;
    found.push(Decoration.replace({ widget, block: true }).range(start, state.doc.lineAt(node.to).to));
  }
  return found;
}

function rescan(all: DecorationSet, state: EditorState, from: number, to: number): DecorationSet {
  const add = scanBlocks(state, from, to);
  for (const { from: start, value } of add) {
    const { widget } = value.spec as { widget: WidgetType };
    all.between(start, start, (at, _to, { spec }) => {
      if (at === start && widget instanceof LiveBlock && spec.widget instanceof LiveBlock) widget.inheritFrom(spec.widget);
    });
  }
  return all.update({ filterFrom: from, filterTo: to, filter: (start, end) => start > to || end < from, add, sort: true });
}

/** Returns the starts of the blocks that show their source, for the caret or for a suggestion. */
function revealedBlocks(all: DecorationSet, state: EditorState): Set<number> {
  const starts = new Set<number>();
  for (const range of revealedSelection(state)?.ranges ?? []) {
    all.between(range.from, range.to, (from) => void starts.add(from));
  }
  for (const edit of suggestedEdits(state)) {
    all.between(edit.from, edit.to, (from, _to, { spec }) => {
      if ((spec.widget as RenderedBlock).yieldsToSuggestions) starts.add(from);
    });
  }
  return starts;
}

function splitBySelection(all: DecorationSet, state: EditorState): BlockPreviews {
  const starts = [...(all.size === 0 ? [] : revealedBlocks(all, state))].sort((a, b) => a - b);
  if (starts.length === 0) return { all, over: all, below: RangeSet.empty };
  const [revealed, below] = [new Set(starts), [] as Range<Decoration>[]];
  const over = all.update({
    filterFrom: starts[0]!,
    filterTo: starts.at(-1)!,
    filter(from, to, { spec }) {
      if (!revealed.has(from)) return true;
      const widget = spec.widget as RenderedBlock;
      if (widget.staysBelowSource) below.push(Decoration.widget({ widget, block: true, side: 1 }).range(to));
      return false;
    },
  });
  return { all, over, below: Decoration.set(below, true) };
}

/** Decorations that replace whole blocks. Arrow keys step into these blocks instead of over them. */
export const replacedBlocks = Facet.define<DecorationSet>();

const blocks = StateField.define<BlockPreviews>({
  create(state) {
    return splitBySelection(rescan(RangeSet.empty, state, 0, state.doc.length), state);
  },
  update(value, tr) {
    let { all } = value;
    if (tr.docChanged) all = all.map(tr.changes);
    const range = lookupsOf(tr.startState) === lookupsOf(tr.state) ? dirtyRange(tr) : { from: 0, to: tr.newDoc.length };
    if (range) all = rescan(all, tr.state, range.from, range.to);
    const isSame = revealedSelection(tr.startState) === revealedSelection(tr.state);
    // Suggestions arrive as effects.
    return all === value.all && isSame && tr.effects.length === 0 ? value : splitBySelection(all, tr.state);
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ over }) => over),
    EditorView.decorations.from(field, ({ below }) => below),
    replacedBlocks.from(field, ({ over }) => over),
  ],
});

/** Returns every block that has a preview, or none while the source is shown. */
export function previewedBlocks(state: EditorState): DecorationSet {
  return state.field(blocks, false)?.all ?? RangeSet.empty;
}

function enterBlock(forward: boolean) {
  return (view: EditorView): boolean => {
    const { main } = view.state.selection;
    if (!main.empty) return false;
    const target = view.moveVertically(main, forward).head;
    let entry: number | null = null;
    for (const shown of view.state.facet(replacedBlocks)) {
      shown.between(Math.min(main.head, target), Math.max(main.head, target), (from, to) => {
        if (forward ? from > main.head : to < main.head) entry = forward ? (entry ?? from) : view.state.doc.lineAt(to).from;
      });
    }
    if (entry === null) return false;
    view.dispatch({ selection: EditorSelection.cursor(entry), scrollIntoView: true });
    return true;
  };
}

export const blockPreview: Extension = [
  blocks,
  Prec.high(
    keymap.of([
      { key: "ArrowDown", run: enterBlock(true) },
      { key: "ArrowUp", run: enterBlock(false) },
    ]),
  ),
];
