/**
 * Keeps the keys that a writer presses after a merge has locked their text, and types them in the proposal that takes their edits.
 * Without it, the rest of a sentence would be lost while the page moves on.
 */
import type { Transaction } from "@codemirror/state";
import { EditorView, runScopeHandlers } from "@codemirror/view";

/** This many UTF-16 units before the caret must be the same in both texts. */
const CONTEXT_LENGTH = 40;

const EDITING_KEY = /^(Enter|Backspace|Delete)$/;

/** Keys that move to another place, after which no key is meant for the caret. */
const LEAVING_KEY = /^(Escape|Tab|Arrow.*|Home|End|Page.*)$/;

interface TypeAhead {
  readonly view: EditorView;
  readonly caret: number;
  readonly context: string;
  readonly keys: string[];
  readonly listeners: AbortController;
}

let current: TypeAhead | null = null;

/** Call it before an editor's access changes. An editor that loses its keys while it has the focus starts to keep them. */
export function keepKeysWhileLocked(view: EditorView, willBeWritable: boolean): void {
  if (willBeWritable || view.state.readOnly || !view.hasFocus) return;
  // A new connection unlocks a refused editor for a moment.
  const keys = current?.view === view ? current.keys : [];
  forget();
  const [caret, listeners] = [view.state.selection.main.head, new AbortController()];
  current = { view, caret, context: textBefore(view, caret), keys, listeners };
  addEventListener("keydown", keep, { capture: true, signal: listeners.signal });
  addEventListener("pointerdown", forget, { capture: true, signal: listeners.signal });
}

/** Returns where the caret was when the last editor was locked, if this editor has the same words there. */
export function lockedCaret(view: EditorView): number | undefined {
  return current && current.caret <= view.state.doc.length && textBefore(view, current.caret) === current.context
    ? current.caret
    : undefined;
}

/** Types the kept keys at the caret. */
export function typeKeptKeys(view: EditorView): void {
  const keys = view.state.readOnly ? [] : (current?.keys ?? []);
  forget();
  for (const key of keys) {
    if (EDITING_KEY.test(key)) runScopeHandlers(view, new KeyboardEvent("keydown", { key }), "editor");
    else type(view, key);
  }
}

function type(view: EditorView, text: string): void {
  const { from, to } = view.state.selection.main;
  const insert = (): Transaction => view.state.update(view.state.replaceSelection(text), { userEvent: "input.type" });
  if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, text, insert))) view.dispatch(insert());
}

function keep({ key, target, metaKey, ctrlKey, altKey }: KeyboardEvent): void {
  const isInField = target instanceof Element && target.closest("input, textarea, [contenteditable=true]") !== null;
  if (isInField || LEAVING_KEY.test(key)) forget();
  // AltGr, which types brackets on many keyboards, reports as Control+Alt.
  else if (!metaKey && ctrlKey === altKey && (key.length === 1 || EDITING_KEY.test(key))) current?.keys.push(key);
}

function forget(): void {
  current?.listeners.abort();
  current = null;
}

function textBefore(view: EditorView, at: number): string {
  return view.state.sliceDoc(Math.max(0, at - CONTEXT_LENGTH), at);
}
