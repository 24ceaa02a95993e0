/** The box at which a form about the architecture opens. */
import type { EditorView, Rect } from "@codemirror/view";

/** Returns a function that finds the component's box in the drawing, or else the button, or else the caret: the first that is in the window. */
export function formBox(view: EditorView, button?: HTMLElement, component?: string): () => Rect | null {
  const drawn = (): Rect | null =>
    view.dom.querySelector(`.cm-architecture-picture a[href="#${CSS.escape(component ?? "")}"]`)?.getBoundingClientRect() ?? null;
  const pressed = (): Rect | null => (button?.isConnected ? button.getBoundingClientRect() : null);
  const isInWindow = (box: Rect | null): boolean => box !== null && box.bottom > 0 && box.top < innerHeight;
  return [drawn, pressed].find((find) => isInWindow(find())) ?? ((): Rect | null => view.coordsAtPos(view.state.selection.main.head));
}
