/** A `Typist` with the filters of paragraphs, tables and lists too, and with a clipboard. */
import type { Extension } from "@codemirror/state";

import { renumberLists } from "../../src/editor/typing/lists/numbers.ts";
import { blockEdges } from "../../src/editor/typing/markers/edges/block-edges.ts";
import { paragraphEditing } from "../../src/editor/typing/paragraphs/editing.ts";
import { copySelection } from "../../src/editor/clipboard/copy.ts";
import { pasteText } from "../../src/editor/clipboard/paste-text.ts";
import { focusTracking } from "../../src/editor/basics/focus.ts";
import { isLive } from "../../src/editor/basics/is-live.ts";
import { gridPreview } from "../../src/editor/table/preview.ts";
import { Typist } from "./typist.ts";

export class Writer extends Typist {
  constructor(marked: string, view: "formatted" | "source" = "formatted", more: Extension = []) {
    super(
      marked,
      [renumberLists, focusTracking, view === "formatted" ? [isLive.of(true), gridPreview] : [], more],
      [blockEdges, paragraphEditing],
    );
  }

  get source(): string {
    return this.state.doc.toString();
  }

  copy(): ReturnType<typeof copySelection> {
    return copySelection(this.state);
  }

  paste(clipboard: string | ReturnType<typeof copySelection>): this {
    this.run(typeof clipboard === "string" ? pasteText(clipboard) : pasteText(clipboard.text, { own: clipboard.own }));
    return this;
  }
}
