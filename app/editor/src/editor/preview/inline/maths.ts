/** The widget for inline maths, shown while the caret is elsewhere. */
import { WidgetType, type EditorView } from "@codemirror/view";

import { createEl } from "../../../base/dom/dom.ts";
import { drawMaths } from "../../../embeds/formulas/maths-element.ts";

/** Clicks go to the editor, which places the caret and so reveals the source. */
export class MathsWidget extends WidgetType {
  constructor(
    readonly source: string,
    readonly display: boolean,
  ) {
    super();
  }

  override eq(other: MathsWidget): boolean {
    return other.source === this.source && other.display === this.display;
  }

  override toDOM(view: EditorView): HTMLElement {
    const element = createEl("span", "cm-maths", this.source);
    drawMaths(element, this.source, this.display, () => view.requestMeasure());
    return element;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}
