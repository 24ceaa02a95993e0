/** The live preview extension, and the source view that the user can switch to. */
import { Compartment, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { gridPreview } from "../table/preview.ts";
import { blockPreview } from "../preview/blocks/blocks.ts";
import { brokenLines } from "../preview/blocks/broken-lines.ts";
import { commentFolds } from "../preview/html-comments/comment-folds.ts";
import { htmlComments } from "../preview/html-comments/comments.ts";
import { blockMouseSelection } from "../basics/mouse-selection.ts";
import { flowingParagraphs } from "../preview/inline/flow.ts";
import { focusTracking } from "../basics/focus.ts";
import { isLive } from "../basics/is-live.ts";
import { inlinePreview } from "../preview/inline/inline.ts";
import { openLinks } from "../preview/open-link.ts";
import { prompts } from "../preview/html-comments/prompts.ts";
import { parseForView } from "../../markdown/syntax/parse-for-view.ts";
import { previewStyle } from "../preview/style.ts";

const live: Extension = [
  isLive.of(true),
  parseForView,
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
