/** Reports the selected passage, so that the page can offer to start a thread. */
import type { Extension } from "@codemirror/state";
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { Emit, SelectedPassage } from "../bridge/contract.ts";
import { baseText, toBase } from "../document/base-text.ts";
import { topOf } from "./anchors.ts";
import { encodePosition } from "../document/relative-position.ts";

/** Keeps the comment button from following every pixel of a drag. */
const DEBOUNCE_MS = 150;

/** Emits `selection`, with null when nothing is selected. */
export function selectionEvents(text: Y.Text, root: HTMLElement, emit: Emit): Extension {
  return ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let lastJson = "null";
    const report = () => {
      timer = undefined;
      const selection = selectedPassage(view, text, root);
      const now = JSON.stringify(selection);
      if (now === lastJson) return;
      lastJson = now;
      emit({ type: "selection", selection });
    };
    return {
      update(update: ViewUpdate) {
        if (!update.selectionSet && !update.docChanged) return;
        clearTimeout(timer);
        timer = setTimeout(report, update.state.selection.main.empty ? 0 : DEBOUNCE_MS);
      },
      destroy() {
        clearTimeout(timer);
      },
    };
  });
}

/** Returns the selection in shared-text offsets, or null if it covers only suggested text. */
function selectedPassage(view: EditorView, text: Y.Text, root: HTMLElement): SelectedPassage | null {
  const { main } = view.state.selection;
  if (main.empty) return null;
  const [from, to] = [toBase(view.state, main.from, 1), toBase(view.state, main.to, -1)];
  if (from >= to) return null;
  const origin = view.documentTop - root.getBoundingClientRect().top;
  return {
    from,
    to,
    quote: baseText(view.state).sliceString(from, to),
    start: encodePosition(text, from, 0),
    end: encodePosition(text, to, -1),
    top: Math.round(origin + topOf(view, main.from)),
  };
}
