/** Small inline widgets that replace markup. */
import { WidgetType, type EditorView } from "@codemirror/view";

import { createEl } from "../../../base/dom/dom.ts";

export class LabelWidget extends WidgetType {
  constructor(
    readonly text: string,
    readonly className: string,
  ) {
    super();
  }

  override eq(other: LabelWidget): boolean {
    return other.text === this.text && other.className === this.className;
  }

  override toDOM(): HTMLElement {
    return createEl("span", this.className, this.text);
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

/** A line break in the middle of a line. */
export class BreakWidget extends WidgetType {
  override eq(): boolean {
    return true;
  }

  override get lineBreaks(): number {
    return 1;
  }

  override toDOM(): HTMLElement {
    return createEl("span", "", "\n");
  }
}

/** A task's checkbox. Ticking it is an ordinary edit. */
export class CheckboxWidget extends WidgetType {
  constructor(
    readonly checked: boolean,
    readonly label: string,
    readonly disabled: boolean,
  ) {
    super();
  }

  override eq(other: CheckboxWidget): boolean {
    return other.checked === this.checked && other.label === this.label && other.disabled === this.disabled;
  }

  override toDOM(view: EditorView): HTMLElement {
    const place = createEl("span", "cm-task");
    const box = place.appendChild(createEl("input"));
    box.type = "checkbox";
    box.checked = this.checked;
    box.disabled = this.disabled;
    box.setAttribute("aria-label", this.label === "" ? "Task" : this.label);
    box.addEventListener("mousedown", (event) => event.preventDefault());
    box.addEventListener("click", (event) => {
      event.preventDefault();
      toggle(view, place);
    });
    return place;
  }
}

/** Finds the checkbox's current source position and flips its character. */
function toggle(view: EditorView, place: HTMLElement): void {
  if (view.state.readOnly) return;
  const line = view.state.doc.lineAt(view.posAtDOM(place));
  const marker = /\[([ xX])\]/.exec(line.text);
  if (!marker) return;
  const from = line.from + marker.index + 1;
  view.dispatch({ changes: { from, to: from + 1, insert: marker[1] === " " ? "x" : " " }, userEvent: "input.task" });
}
