/** What a grid draws in place of its pipes, and of the cells that a row leaves out. */
import { type Rect, WidgetType } from "@codemirror/view";

import { createEl, setAttrs } from "../../../base/dom/dom.ts";

/** Hides pipes and padding. The element has no box, so that a click can never land in it. */
export class HiddenWidget extends WidgetType {
  override eq(): boolean {
    return true;
  }

  override toDOM(): HTMLElement {
    return createEl("span", "cm-pipe");
  }

  /** CodeMirror puts an empty picture on either side of a widget. */
  override coordsAt(dom: HTMLElement, pos: number): Rect | null {
    return (pos > 0 ? dom.nextElementSibling : dom.previousElementSibling)?.getBoundingClientRect() ?? null;
  }
}

export class MissingCellWidget extends WidgetType {
  constructor(readonly attributes: Readonly<Record<string, string>>) {
    super();
  }

  override eq(other: MissingCellWidget): boolean {
    return JSON.stringify(other.attributes) === JSON.stringify(this.attributes);
  }

  override toDOM(): HTMLElement {
    const cell = createEl("span");
    const { style = "", ...rest } = this.attributes;
    setAttrs(cell, rest);
    cell.classList.add("cm-cell-missing");
    // The content security policy forbids the attribute.
    cell.style.cssText = style;
    return cell;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}
