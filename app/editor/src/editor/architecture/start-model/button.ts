/** The row with "Start a model from this" under a sequence diagram. */
import { type EditorState, type Extension, type Range, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, WidgetType } from "@codemirror/view";

import { loadNow } from "../../../base/net/chunks.ts";
import { previewedBlocks } from "../../preview/blocks/blocks.ts";
import { createEl } from "../../../base/dom/dom.ts";
import { sequences } from "./diagrams.ts";

class StartButton extends WidgetType {
  constructor(readonly proposal: string) {
    super();
  }

  override eq(): boolean {
    return true;
  }

  override toDOM(view: EditorView): HTMLElement {
    const row = createEl("div", "cm-start-model");
    const button = row.appendChild(createEl("button", "cm-button", "Start a model from this"));
    button.type = "button";
    // The command palette lists the button under this name.
    button.dataset["command"] = "Sequence diagram: start a model from this";
    button.addEventListener("mousedown", (event) => event.preventDefault());
    button.addEventListener("click", async () => {
      const diagram = sequences(view.state).find(({ end }) => end === view.posAtDOM(row));
      if (button.ariaBusy || !diagram) return;
      button.ariaBusy = "true";
      await (await loadNow(() => import("./command.ts")))?.startModel(view, this.proposal, diagram, button);
      button.ariaBusy = null;
    });
    return row;
  }
}

/** Shows the button in editable text. */
export function startModelButtons(proposal: string): Extension {
  // After the preview that stands below a diagram's source while the source is edited.
  const button = Decoration.widget({ widget: new StartButton(proposal), block: true, side: 2 });
  const place = (state: EditorState): DecorationSet =>
    Decoration.set(sequences(state).map(({ end }): Range<Decoration> => button.range(end)));
  return [
    StateField.define<DecorationSet>({
      create: place,
      update(before, { docChanged, reconfigured, startState, state }) {
        return docChanged || reconfigured || previewedBlocks(startState) !== previewedBlocks(state) ? place(state) : before;
      },
      provide: (field) => EditorView.decorations.from(field),
    }),
    EditorView.theme({
      ".cm-start-model": { paddingBlockEnd: "0.5em", fontSize: "0.875rem" },
      "@media print": { ".cm-start-model": { display: "none" } },
    }),
  ];
}
