/** Loads the architecture tools when a text first contains an architecture block. Most texts have none. */
import { StateEffect, type Extension } from "@codemirror/state";
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";

import { whenLoaded } from "../../base/net/chunks.ts";

const OPENING_FENCE = /(?:`{3}|~{3})[ \t]*architecture\b/;

class ArchitectureLoader {
  readonly #view: EditorView;
  #requested = false;

  constructor(view: EditorView) {
    this.#view = view;
    this.#loadIfNeeded(view.state.doc.toString());
  }

  update({ docChanged, changes, state: { doc } }: ViewUpdate): void {
    if (!docChanged || this.#requested) return;
    changes.iterChangedRanges((_from, _to, from, to) => this.#loadIfNeeded(doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to)));
  }

  #loadIfNeeded(text: string): void {
    if (this.#requested || !OPENING_FENCE.test(text)) return;
    this.#requested = true;
    void this.#load();
  }

  async #load(): Promise<void> {
    const { architecture } = await whenLoaded(() => import("./index.ts"));
    if (this.#view.dom.isConnected) this.#view.dispatch({ effects: StateEffect.appendConfig.of(architecture) });
  }
}

export const architectureLoader: Extension = ViewPlugin.fromClass(ArchitectureLoader);
