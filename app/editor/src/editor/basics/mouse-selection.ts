/** Mouse selection on rendered blocks. A press selects the source at the pressed character, or at the end of the first line if the block has no text. */
import { EditorSelection, type Extension, type SelectionRange } from "@codemirror/state";
import { EditorView, WidgetType, type MouseSelectionStyle } from "@codemirror/view";

import { createEl } from "../../base/dom/dom.ts";

/** Pointer movement below this, in px, still counts as a click. */
const DRAG_THRESHOLD = 4;
/** The class of every drawn block. */
export const BLOCK_CLASS = "cm-drawn";

export abstract class RenderedBlock extends WidgetType {
  /** Whether it is shown below its source while that is being edited. */
  readonly staysBelowSource: boolean = true;
  /** Whether a suggestion in it reveals its source. Otherwise it is only marked. */
  readonly yieldsToSuggestions: boolean = true;

  protected createBox(name: string): HTMLElement {
    return createEl("div", `${BLOCK_CLASS} ${name}`);
  }

  override ignoreEvent({ type, target }: Event): boolean {
    return type !== "mousedown" || isScrollbar(target as HTMLElement);
  }
}

/** Whether a press on this element hit its scroll bar rather than its content. */
function isScrollbar(pressed: HTMLElement): boolean {
  return pressed.scrollWidth > pressed.clientWidth && getComputedStyle(pressed).overflowX === "auto";
}

const sourceRanges = new WeakMap<Node, { from: number; to: number }>();

/** Creates a text node and records its range in the block's source. */
export function sourceTextNode(text: string, from: number, to: number): Text {
  const node = document.createTextNode(text);
  sourceRanges.set(node, { from, to });
  return node;
}

/** Returns what `sourceTextNode` recorded. */
export function sourceRangeOf(node: Node): { from: number; to: number } | undefined {
  return sourceRanges.get(node);
}

/** Returns the source position under the pointer and whether it is on a character, or null outside rendered blocks. */
export function sourcePositionAt(view: EditorView, { target, clientX, clientY }: MouseEvent): { at: number; isLetter: boolean } | null {
  const box = target instanceof Element ? target.closest(`.${BLOCK_CLASS}`) : null;
  if (!box || !view.contentDOM.contains(box)) return null;
  const start = view.posAtDOM(box);
  const cell = (target as Element).closest<HTMLElement>("[data-at]");
  // A diagram names the line to open at, because a key on its fence would turn the diagram into code.
  const { doc } = view.state;
  const below = box.matches(".cm-code-last + *") ? 0 : Math.max(0, Number(box.getAttribute("data-line")));
  if (!cell) return { at: doc.line(Math.min(doc.lines, doc.lineAt(start).number + below)).to, isLetter: false };
  const caret = document.caretPositionFromPoint?.(clientX, clientY);
  const text = caret && cell.contains(caret.offsetNode) ? sourceRanges.get(caret.offsetNode) : undefined;
  if (!caret || !text) return { at: start + Number(cell.dataset["at"]), isLetter: true };
  const isEnd = caret.offset === caret.offsetNode.textContent?.length;
  return { at: start + (isEnd ? text.to : text.from + caret.offset), isLetter: true };
}

/** Selects `pressed` and extends from it while dragging. */
function selectionStyle(view: EditorView, press: MouseEvent, pressed: SelectionRange): MouseSelectionStyle {
  let start = pressed;
  return {
    get(event, extend) {
      const isStill = Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY) < DRAG_THRESHOLD;
      if (isStill && !extend) return EditorSelection.create([start]);
      const head = sourcePositionAt(view, event)?.at ?? view.posAtCoords({ x: event.clientX, y: event.clientY }, false);
      const anchor = head < start.from ? start.to : start.from;
      return EditorSelection.single(extend ? view.state.selection.main.anchor : anchor, head);
    },
    update({ changes }) {
      start = start.map(changes);
    },
  };
}

/** Whether the first press of a double click was on text. */
let wasOnText = true;

/** Handles presses on rendered blocks, and double clicks whose first press revealed source. */
export const blockMouseSelection: Extension = EditorView.mouseSelectionStyle.of((view, press) => {
  if (press.button !== 0) return null;
  if (press.detail < 2) {
    const drawn = sourcePositionAt(view, press);
    wasOnText = drawn?.isLetter ?? true;
    return drawn && selectionStyle(view, press, EditorSelection.cursor(drawn.at));
  }
  // Revealing the source may have moved the text, so select what the first press was on.
  const { main } = view.state.selection;
  const under = view.posAtCoords({ x: press.clientX, y: press.clientY }, false);
  if (wasOnText && main.from <= under && under <= main.to) return null;
  const { from: begin, to: end } = view.state.doc.lineAt(main.head);
  const text = press.detail === 2 ? view.state.wordAt(main.head) : EditorSelection.range(begin, end);
  return selectionStyle(view, press, (wasOnText && text) || main);
});
