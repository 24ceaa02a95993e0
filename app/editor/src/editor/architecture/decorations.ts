/** Places the diagram: it replaces the first block, or appears below it during editing. Later blocks show their source. */
import { RangeSet, StateField, type EditorState, type Range } from "@codemirror/state";
import { Decoration, EditorView, type DecorationSet } from "@codemirror/view";

import { replacedBlocks } from "../preview/blocks/blocks.ts";
import { isRevealed } from "../basics/focus.ts";
import { isLive } from "../basics/is-live.ts";
import { analysisField } from "./state.ts";
import { CaptionWidget, DiagramWidget } from "./widget.ts";

interface DiagramDecorations {
  /** Replaces the source. */
  over: DecorationSet;
  /** Shown below the source. */
  below: DecorationSet;
}

const caption = Decoration.widget({ widget: new CaptionWidget(), block: true, side: 1 });

function buildDecorations(state: EditorState): DiagramDecorations {
  const shown = state.field(analysisField);
  if (!state.facet(isLive) || shown.blocks.length === 0) return { over: RangeSet.empty, below: RangeSet.empty };
  const [first, ...more] = shown.blocks.map(({ from, to }) => {
    // Includes the fences.
    const [opening, closing] = [state.doc.lineAt(Math.max(0, from - 1)), state.doc.lineAt(to)];
    return { from: opening.from, to: closing.to };
  }) as [{ from: number; to: number }, ...{ from: number; to: number }[]];
  const widget = new DiagramWidget(shown, !state.readOnly);
  const isEditing = isRevealed(state, first.from, first.to);
  const below: Range<Decoration>[] = more.map(({ to }) => caption.range(to));
  if (isEditing) below.unshift(Decoration.widget({ widget, block: true, side: 1 }).range(first.to));
  return {
    over: isEditing ? RangeSet.empty : Decoration.set(Decoration.replace({ widget, block: true }).range(first.from, first.to)),
    below: Decoration.set(below),
  };
}

export const diagramDecorations = StateField.define<DiagramDecorations>({
  create: buildDecorations,
  update: (before, tr) => (tr.docChanged || tr.selection || tr.effects.length > 0 ? buildDecorations(tr.state) : before),
  provide: (field) => [
    EditorView.decorations.from(field, ({ over }) => over),
    EditorView.decorations.from(field, ({ below }) => below),
    replacedBlocks.from(field, ({ over }) => over),
  ],
});
