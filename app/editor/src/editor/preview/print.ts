/** Draws the whole text for printing. CodeMirror does so only after the browser has counted the pages, which cuts off the end. */
import { forceParsing } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView, ViewPlugin } from "@codemirror/view";

/** Enough to parse 1 MB on a slow device. What is left then is printed as source. */
const PARSE_MS = 5_000;
/** Drawn lines are higher than estimated, so each round can bring more of them into the viewport. */
const MAX_ROUNDS = 5;

/** A kludge: CodeMirror has no public way to lift its viewport. */
interface Internals {
  viewState: { printing: boolean };
}

function setPrinting(view: EditorView, printing: boolean): void {
  (view as unknown as Internals).viewState.printing = printing;
  view.requestMeasure();
  // Reading a height carries out the measurement now.
  view.lineBlockAtHeight(0);
}

function drawAll(view: EditorView): void {
  const { length } = view.state.doc;
  forceParsing(view, length, PARSE_MS);
  let round = 0;
  do setPrinting(view, true);
  while (++round < MAX_ROUNDS && (view.viewport.from > 0 || view.viewport.to < length));
}

export const printWhole: Extension = [
  ViewPlugin.define((view) => {
    const abort = new AbortController();
    addEventListener("beforeprint", () => drawAll(view), { signal: abort.signal });
    addEventListener("afterprint", () => setPrinting(view, false), { signal: abort.signal });
    return { destroy: () => abort.abort() };
  }),
  EditorView.theme({
    "@media print": {
      ".cm-scroller": { display: "block" },
      ".cm-content": { paddingBlockEnd: "0" },
      ".cm-panels, .cm-tooltip.cm-bar": { display: "none" },
      ".cm-table": { overflowX: "visible" },
      ".cm-thread": { background: "none", textDecoration: "none" },
      // Printing does not wait for a diagram or formula to be drawn.
      ".cm-drawn[data-source]::before": { content: "attr(data-source)", whiteSpace: "pre-wrap", fontFamily: "var(--font-mono)" },
    },
  }),
];
