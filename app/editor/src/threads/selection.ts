/** Reports the selected passage, and starts threads on it. */
import type { EditorState, Extension } from "@codemirror/state";
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { Emit, SelectedPassage } from "../bridge/contract.ts";
import { baseText, toBase, viewOverlay } from "../document/base-text.ts";
import { mayCompose } from "../passage/actions.ts";
import { offerCommands } from "../shortcuts/text-commands.ts";
import { watchComposer } from "./composer.ts";
import { topOf } from "./anchors.ts";
import { encodePosition } from "../document/relative-position.ts";

/** Spares the page an event for every pixel of a drag. */
const DEBOUNCE_MS = 150;

/** Emits `selection`, with null when nothing is selected, and `compose` for the page's shortcuts and the toolbar. */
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
    let hasComposed = false;
    const compose = (suggest: boolean) => {
      if (!canCompose(view.state, suggest) || !mayCompose(root, suggest)) return false;
      clearTimeout(timer);
      // The page may have dropped the selection that it was last told.
      lastJson = "";
      report();
      emit({ type: "compose", suggest });
      return (hasComposed = true);
    };
    const onClose = (isCancelled: boolean) => {
      if (hasComposed && isCancelled) view.focus();
      hasComposed = false;
    };
    const cleanups = [offerCommands({ compose }), watchComposer({ onClose })];
    return {
      update(update: ViewUpdate) {
        if (!update.selectionSet && !update.docChanged) return;
        clearTimeout(timer);
        timer = setTimeout(report, update.state.selection.main.empty ? 0 : DEBOUNCE_MS);
      },
      destroy() {
        for (const stop of cleanups) stop();
        clearTimeout(timer);
      },
    };
  });
}

/** Whether the selection holds shared text. In suggesting mode, suggestions are typed instead. */
export function canCompose(state: EditorState, suggest: boolean): boolean {
  const { from, to } = state.selection.main;
  return toBase(state, from, 1) < toBase(state, to, -1) && !(suggest && state.facet(viewOverlay));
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
