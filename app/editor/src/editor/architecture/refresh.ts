/** Re-analyses the architecture when typing in a block pauses. Results are mapped through edits made while the request was pending. */
import { setDiagnostics } from "@codemirror/lint";
import { ChangeSet, type ChangeDesc, type EditorState, type Text } from "@codemirror/state";
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";

import { hasFocus } from "../basics/focus.ts";
import { callWorker } from "./worker-client.ts";
import { blockAt, analysisField, mapRange, setAnalysis } from "./state.ts";
import { toDiagnostics } from "./diagnostics.ts";

/** Debounce delay, so that drawing never delays a keystroke. */
const DEBOUNCE_MS = 120;
/** Upper bound on the delay, because several people typing may never pause. */
const MAX_DELAY_MS = 1_000;

const FENCE = /`{3}|~{3}/;

class AnalysisRefresher {
  readonly #view: EditorView;
  readonly #requests = new Set<{ since: ChangeDesc }>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The deadline for the next analysis. */
  #due = 0;
  /** The diagnostics last set. Setting the same ones again would close an open tooltip. */
  #lastDiagnostics = "";

  constructor(view: EditorView) {
    this.#view = view;
    this.#schedule();
  }

  update(update: ViewUpdate): void {
    for (const request of this.#requests) request.since = request.since.composeDesc(update.changes);
    const { startState, state, docChanged } = update;
    if (docChanged) this.#lastDiagnostics = "";
    const hasMoved = activeLine(startState) !== activeLine(state) || startState.readOnly !== state.readOnly;
    if (hasMoved || (docChanged && affectsBlocks(update))) this.#schedule();
  }

  destroy(): void {
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    const now = performance.now();
    if (this.#timer === undefined) this.#due = now + MAX_DELAY_MS;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#analyse(), Math.min(DEBOUNCE_MS, this.#due - now));
  }

  async #analyse(): Promise<void> {
    this.#timer = undefined;
    const { doc, selection } = this.#view.state;
    const request = { since: ChangeSet.empty(doc.length) as ChangeDesc };
    this.#requests.add(request);
    // On failure nothing changes, and the next edit retries.
    const shown = await callWorker("show", doc.toString(), activeLine(this.#view.state) < 0 ? 0 : selection.main.head).catch(() => null);
    this.#requests.delete(request);
    if (!shown || !this.#view.dom.isConnected) return;
    const moved = <R extends { from: number; to: number }>(all: readonly R[]) => all.map((range) => mapRange(range, request.since));
    const now = { ...shown, blocks: moved(shown.blocks), marks: moved(shown.marks) };
    const { state } = this.#view;
    const marked = toDiagnostics(now.marks, !state.readOnly);
    const json = JSON.stringify([marked, now.marks.map(({ key }) => key)]);
    this.#view.dispatch({ effects: setAnalysis.of(now) }, ...(json === this.#lastDiagnostics ? [] : [setDiagnostics(state, marked)]));
    this.#lastDiagnostics = json;
  }
}

/** Returns the caret's line if it is in a block, otherwise -1. That line's component is highlighted. */
function activeLine(state: EditorState): number {
  const { head } = state.selection.main;
  return hasFocus(state) && blockAt(state, head) ? state.doc.lineAt(head).number : -1;
}

/** Whether a change touches a block or may open or close one. */
function affectsBlocks({ changes, startState, state }: ViewUpdate): boolean {
  const { blocks } = startState.field(analysisField);
  let affects = false;
  changes.iterChangedRanges((fromA, toA, fromB, toB) => {
    const isIn = blocks.some(({ from, to }) => from <= toA && fromA <= to);
    affects ||= isIn || FENCE.test(lines(startState.doc, fromA, toA)) || FENCE.test(lines(state.doc, fromB, toB));
  });
  return affects;
}

function lines(doc: Text, from: number, to: number): string {
  return doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to);
}

export const analysisRefresher = ViewPlugin.fromClass(AnalysisRefresher);
