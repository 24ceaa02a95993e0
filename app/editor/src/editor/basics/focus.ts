/**
 * Tracks the selection around which Markdown source is revealed. Without focus nothing is revealed, or an untouched editor would show source at its
 * start. While a mouse button is down it is frozen, or text would shift under the pointer.
 */
import { StateEffect, StateField, type EditorSelection, type EditorState, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

export const setFocused = StateEffect.define<boolean>();
const setPressed = StateEffect.define<boolean>();

interface FocusState {
  focused: boolean;
  pressed: boolean;
  /** The selection is a match of Find, which has the focus. It may be in source that is hidden. */
  found: boolean;
  at: EditorSelection | null;
}

const focusState = StateField.define<FocusState>({
  create: () => ({ focused: false, pressed: false, found: false, at: null }),
  update(before, tr) {
    let { focused, pressed, found } = before;
    for (const effect of tr.effects) {
      if (effect.is(setFocused)) focused = effect.value;
      if (effect.is(setPressed)) pressed = effect.value;
    }
    // A keyboard selection unfreezes it even if the button is still down.
    if (tr.selection && !tr.isUserEvent("select.pointer")) pressed = false;
    if (tr.selection) found = tr.isUserEvent("select.search") || tr.isUserEvent("input.replace");
    if (focused) found = false;
    const now = focused || found ? tr.newSelection : null;
    const at = pressed ? (before.at?.map(tr.changes) ?? null) : now;
    return at === before.at && focused === before.focused && pressed === before.pressed && found === before.found ? before : { focused, pressed, found, at };
  },
});

/** No `mouseup` arrives after a drag, or when a menu or window opens. */
const PRESS_END_EVENTS = ["mouseup", "dragend", "contextmenu", "blur"];

const pressTracking = EditorView.domEventObservers({
  mousedown({ button }, view) {
    if (button !== 0) return;
    view.dispatch({ effects: setPressed.of(true) });
    const abort = new AbortController();
    const release = () => {
      abort.abort();
      view.dispatch({ effects: setPressed.of(false) });
    };
    for (const end of PRESS_END_EVENTS) addEventListener(end, release, { signal: abort.signal });
  },
});

/** Marks editor UI whose focus counts as editor focus. Such UI must call `syncFocus` when it loses focus. */
export const EDITOR_PART = "data-editor-part";

/**
 * Syncs the state with the DOM focus. CodeMirror's `focusChangeEffect` is lost when two updates coincide, which would let a preview replace the source
 * under the caret.
 */
export function syncFocus(view: EditorView): void {
  queueMicrotask(() => {
    const focused = view.hasFocus || document.activeElement?.closest(`[${EDITOR_PART}]`) != null;
    if (view.dom.isConnected && focused !== hasFocus(view.state)) view.dispatch({ effects: setFocused.of(focused) });
  });
}

export const focusTracking: Extension = [focusState, pressTracking, EditorView.updateListener.of(({ view }) => syncFocus(view))];

export function hasFocus(state: EditorState): boolean {
  return state.field(focusState, false)?.focused ?? false;
}

/** Returns the selection that reveals source. The object stays the same until it changes. */
export function revealedSelection(state: EditorState): EditorSelection | null {
  return state.field(focusState, false)?.at ?? null;
}

/** Whether the revealing selection touches a range. */
export function isRevealed(state: EditorState, from: number, to: number): boolean {
  return revealedSelection(state)?.ranges.some((range) => range.from <= to && range.to >= from) ?? false;
}
