/** The live preview extension, and the source view that the user can switch to. */
import { Compartment, Facet, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { gridPreview } from "../table/preview.ts";
import { blockPreview } from "./blocks.ts";
import { brokenLines } from "./broken-lines.ts";
import { commentFolds } from "./comment-folds.ts";
import { htmlComments } from "./comments.ts";
import { blockMouseSelection } from "./mouse-selection.ts";
import { flowingParagraphs } from "./flow.ts";
import { focusTracking } from "./focus.ts";
import { inlinePreview } from "./inline.ts";
import { openLinks } from "./open-link.ts";
import { prompts } from "./prompts.ts";
import { previewStyle } from "./style.ts";

/** Whether the live preview is on. */
export const isLive = Facet.define<true, boolean>({ combine: (given) => given.length > 0 });

const live: Extension = [
  isLive.of(true),
  inlinePreview,
  blockPreview,
  gridPreview,
  flowingParagraphs,
  htmlComments,
  commentFolds,
  brokenLines,
  prompts,
  blockMouseSelection,
  openLinks,
  previewStyle,
  EditorView.editorAttributes.of({ class: "cm-live" }),
];
const source: Extension = EditorView.editorAttributes.of({ class: "cm-source" });

export class PreviewSwitch {
  readonly #compartment = new Compartment();

  /** Starts with the live preview on. */
  get extension(): Extension {
    // Focus is tracked in both views so that switching does not lose it.
    return [focusTracking, this.#compartment.of(live)];
  }

  set(view: EditorView, showSource: boolean): void {
    view.dispatch({ effects: this.#compartment.reconfigure(showSource ? source : live) });
  }
}
