/** Draws hidden characters in the editor, in the preview and in the source alike. */
import type { Extension, Range } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate, WidgetType } from "@codemirror/view";

import { createEl } from "../../base/dom/dom.ts";
import { codePoints, findHidden } from "./find.ts";

/** How far beyond the visible part of a very long line its characters find their neighbours and partners, in UTF-16 units. */
const CONTEXT = 2_000;

class HiddenWidget extends WidgetType {
  constructor(readonly run: string) {
    super();
  }

  override eq(other: HiddenWidget): boolean {
    return other.run === this.run;
  }

  override toDOM(): HTMLElement {
    const element = createEl("span", "invisible");
    const spelled = [...this.run].map((character) => character.codePointAt(0)! - 0xe0000).filter((code) => code >= 0x20 && code < 0x7f);
    const text = spelled.map((code) => String.fromCharCode(code)).join("");
    element.dataset["label"] = text === "" ? codePoints(this.run) : `hidden text: ${text}`;
    element.title = `Invisible: ${codePoints(this.run)}`;
    return element;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

function decorate({ state: { doc }, visibleRanges }: EditorView): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  let done = 0;
  for (const visible of visibleRanges) {
    const start = Math.max(doc.lineAt(visible.from).from, visible.from - CONTEXT);
    const text = doc.sliceString(start, Math.min(doc.lineAt(visible.to).to, visible.to + CONTEXT));
    for (const { from, to } of findHidden(text)) {
      if (start + from < done || start + to < visible.from || start + from > visible.to) continue;
      done = start + to;
      ranges.push(Decoration.replace({ widget: new HiddenWidget(text.slice(from, to)) }).range(start + from, done));
    }
  }
  return Decoration.set(ranges);
}

class HiddenLabels {
  decorations: DecorationSet;

  constructor(view: EditorView) {
    this.decorations = decorate(view);
  }

  update({ view, changes, docChanged, viewportChanged }: ViewUpdate): void {
    // Changing the DOM during composition breaks the input method.
    if (view.composing) this.decorations = this.decorations.map(changes);
    else if (docChanged || viewportChanged) this.decorations = decorate(view);
  }
}

const labels = ViewPlugin.fromClass(HiddenLabels, { decorations: (plugin) => plugin.decorations });

/** Replaces each run of hidden characters by a label, which one key passes or deletes. */
export const hiddenCharacters: Extension = [
  labels,
  EditorView.atomicRanges.of((view) => view.plugin(labels)?.decorations ?? Decoration.none),
];
