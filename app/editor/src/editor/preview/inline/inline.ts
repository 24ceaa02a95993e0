/** The inline preview: decorations for the visible text, rebuilt when the text, tree, viewport, selection or marks change. */
import { syntaxTree } from "@codemirror/language";
import { RangeSet, type Line, type Range } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";

import { observeComposition } from "../../basics/input-method.ts";
import { isRevealed, revealedSelection } from "../../basics/focus.ts";
import { MathsWidget } from "./maths.ts";
import { PictureWidget } from "../blocks/picture.ts";
import type { Piece } from "../scan/piece.ts";
import { scan } from "../scan/scan.ts";
import { BreakWidget, LabelWidget, CheckboxWidget } from "./widgets.ts";

class InlinePreview {
  decorations: DecorationSet = RangeSet.empty;
  atomic: DecorationSet = RangeSet.empty;
  /** Whether a rebuild was skipped during IME composition. */
  needsRebuild = false;

  constructor(view: EditorView) {
    this.#build(view);
  }

  update(update: ViewUpdate): void {
    // Changing the DOM during composition breaks the input method.
    if (update.view.composing) {
      this.decorations = this.decorations.map(update.changes);
      this.atomic = this.atomic.map(update.changes);
      this.needsRebuild = true;
    } else if (this.needsRebuild || isStale(update)) {
      this.#build(update.view);
    }
  }

  #build(view: EditorView): void {
    this.needsRebuild = false;
    const { state } = view;
    const ranges: Range<Decoration>[] = [];
    const atomic: Range<Decoration>[] = [];
    for (const { from, to } of view.visibleRanges) {
      for (const piece of scan(state, from, to, (a, b) => isRevealed(state, a, b))) {
        const range = decorate(piece, view);
        if (!range) continue;
        ranges.push(range);
        if (piece.kind === "hide" && piece.atomic) atomic.push(range);
        if (piece.kind === "line" && CODE.test(piece.class)) ranges.push(...notASample(state.doc.lineAt(piece.from)));
      }
    }
    this.decorations = Decoration.set(ranges, true);
    this.atomic = Decoration.set(atomic, true);
  }
}

function isStale(update: ViewUpdate): boolean {
  return (
    update.docChanged ||
    update.viewportChanged ||
    revealedSelection(update.startState) !== revealedSelection(update.state) ||
    update.startState.readOnly !== update.state.readOnly ||
    // Threads, suggestions and lookups arrive as effects.
    update.transactions.some(({ effects }) => effects.length > 0) ||
    syntaxTree(update.startState) !== syntaxTree(update.state)
  );
}

const hidden = Decoration.replace({});
const CODE = /\bcm-(code|inline-code|maths-source|html|front-matter)\b/;

/** CodeMirror estimates all unseen heights from any line of bare text that is no longer than this. */
const MAX_SAMPLE_LENGTH = 20;
const wrapper = Decoration.mark({});

/** Wraps a short line of code, which is lower than a line of text. A `}` as the sample would shift a long text by thousands of pixels. */
function notASample({ from, to, length }: Line): Range<Decoration>[] {
  return length > 0 && length <= MAX_SAMPLE_LENGTH ? [wrapper.range(from, to)] : [];
}

/** Turns off spellcheck for code, all of which Firefox would underline. */
function spellcheckAttributes(className: string): Record<string, string> {
  return CODE.test(className) ? { spellcheck: "false" } : {};
}

function decorate(piece: Piece, view: EditorView): Range<Decoration> | null {
  if (piece.kind === "line") return Decoration.line({ class: piece.class, attributes: spellcheckAttributes(piece.class) }).range(piece.from);
  if (piece.from >= piece.to) return null;
  switch (piece.kind) {
    case "mark": {
      const attributes = { ...spellcheckAttributes(piece.class), ...(piece.title !== undefined && { title: piece.title }) };
      return Decoration.mark({ class: piece.class, attributes }).range(piece.from, piece.to);
    }
    case "hide":
      return hidden.range(piece.from, piece.to);
    case "label":
      return Decoration.replace({ widget: new LabelWidget(piece.text, piece.class) }).range(piece.from, piece.to);
    case "break":
      return Decoration.replace({ widget: new BreakWidget() }).range(piece.from, piece.to);
    case "maths":
      return Decoration.replace({ widget: new MathsWidget(piece.source, piece.display) }).range(piece.from, piece.to);
    case "picture":
      return Decoration.replace({ widget: new PictureWidget(piece.picture, piece.marks) }).range(piece.from, piece.to);
    case "task": {
      const text = view.state.sliceDoc(piece.to, view.state.doc.lineAt(piece.to).to);
      return Decoration.replace({ widget: new CheckboxWidget(piece.checked, text, view.state.readOnly) }).range(piece.from, piece.to);
    }
  }
}

export const inlinePreview = ViewPlugin.fromClass(InlinePreview, {
  decorations: (plugin) => plugin.decorations,
  provide: (plugin) => [
    EditorView.atomicRanges.of((view) => view.plugin(plugin)?.atomic ?? RangeSet.empty),
    // There may be no further update for a long time after a composition ends.
    observeComposition({ end: (view) => void (view.plugin(plugin)?.needsRebuild && view.dispatch({})) }),
  ],
});

/** Returns the end of the hidden markup that starts at a position. */
export function skipHidden(view: EditorView, from: number): number {
  let at = from;
  const marks = view.plugin(inlinePreview)?.decorations.iter(at);
  for (; marks?.value && marks.from <= at; marks.next()) if (marks.value === hidden) at = marks.to;
  return at;
}
