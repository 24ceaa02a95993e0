/** Reports the selected passage, and starts threads on it. */
import { Facet, type EditorState, type Extension } from "@codemirror/state";
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { Emit, SelectedPassage } from "../../base/contract/contract.ts";
import { baseText, toBase, viewOverlay } from "../../sync/positions/base-text.ts";
import { mayCompose } from "../../embeds/passage/actions.ts";
import { offerCommands } from "../../base/keys/text-commands.ts";
import { editorOrigin } from "./editor-origin.ts";
import { keepsPassage, watchComposer } from "../../embeds/marks/composer.ts";
import { topOf } from "./anchors.ts";
import { encodePosition } from "../../sync/positions/relative-position.ts";

/** Narrows the selection to the words that a thread is about. */
export const passageRange = Facet.define<(state: EditorState) => { from: number; to: number }>();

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
    /** Where the passage of the open form starts. */
    let draftAt: number | null = null;
    let draftTop = Number.NaN;
    const reportDraft = {
      read: (): number => (draftAt === null ? Number.NaN : topInRoot(view, root, draftAt)),
      write(top: number): void {
        if (!Number.isNaN(top) && top !== draftTop) emit({ type: "draft-moved", top });
        draftTop = top;
      },
    };
    const compose = (suggest: boolean) => {
      if (!canCompose(view.state, suggest) || !mayCompose(root, suggest)) return false;
      clearTimeout(timer);
      // The page may have dropped the selection that it was last told.
      lastJson = "";
      report();
      emit({ type: "compose", suggest });
      if (!keepsPassage()) draftAt = view.state.selection.main.from;
      return true;
    };
    const onClose = (isCancelled: boolean) => {
      if (draftAt !== null && isCancelled) view.focus();
      draftAt = null;
    };
    const cleanups = [offerCommands({ compose, origin: editorOrigin(view, text) }), watchComposer({ onClose })];
    return {
      update(update: ViewUpdate) {
        if (draftAt !== null && update.geometryChanged) {
          draftAt = update.changes.mapPos(draftAt, 1);
          view.requestMeasure(reportDraft);
        }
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
  const words = view.state.facet(passageRange)[0]?.(view.state) ?? main;
  const [from, to] = [toBase(view.state, words.from, 1), toBase(view.state, words.to, -1)];
  if (from >= to) return null;
  return {
    from,
    to,
    quote: baseText(view.state).sliceString(from, to),
    start: encodePosition(text, from, 0),
    end: encodePosition(text, to, -1),
    top: topInRoot(view, root, main.from),
  };
}

function topInRoot(view: EditorView, root: HTMLElement, at: number): number {
  return Math.round(view.documentTop - root.getBoundingClientRect().top + topOf(view, at));
}
