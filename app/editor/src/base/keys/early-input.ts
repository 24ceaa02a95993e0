/** Keeps what is typed and pasted between Create in the New design dialog and the moment when the new design's editor can take it. */

/** A key's name, composed text, or a clipboard's content. */
export type EarlyInput = { key: string } | { text: string } | { pasted: DataTransfer };

/** Keys that edit without typing a character. */
export const EDITING_KEY = /^(Enter|Backspace|Delete)$/;

const MODIFIER_KEY = /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/;

let kept: EarlyInput[] = [];
let listeners: AbortController | null = null;
/** Set once an editor could take the input. */
let enterKept: (() => void) | null = null;

/** Starts to keep the input, until a click, Escape or Tab shows that the user wants something else. */
export function keepEarlyInput(): void {
  takeEarlyInput();
  listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  addEventListener("keydown", keepKey, options);
  addEventListener("paste", keepPaste, options);
  addEventListener("compositionend", ({ data }) => kept.push({ text: data }), options);
  addEventListener("compositionstart", () => enterKept && stopKeeping(), options);
  addEventListener("pointerdown", stopKeeping, options);
}

/** Calls `enter` before the first input that is not kept acts in the editor, so that everything happens once and in order. */
export function beforeOtherInput(enter: () => void): void {
  if (listeners && !listeners.signal.aborted) enterKept = enter;
  else enter();
}

function stopKeeping(): void {
  listeners?.abort();
  enterKept?.();
}

/** Stops keeping the input, and returns it. */
export function takeEarlyInput(): EarlyInput[] {
  listeners?.abort();
  enterKept = null;
  const taken = kept;
  kept = [];
  return taken;
}

/** Hands the typed characters to the dialog's focused field, because no design was created. */
export function returnEarlyInput(): void {
  const keys = takeEarlyInput().flatMap((input) => ("key" in input && input.key.length === 1 ? [input.key] : []));
  const field = document.activeElement;
  if (keys.length === 0 || !(field instanceof HTMLInputElement) || field.type !== "text") return;
  field.value += keys.join("");
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

function keepKey(event: KeyboardEvent): void {
  const { key, metaKey, ctrlKey, altKey, isComposing } = event;
  // AltGr reports as Control+Alt, and a Mac types characters with Option.
  const isShortcut = metaKey || (ctrlKey && !altKey);
  // The paste that follows is kept.
  if (MODIFIER_KEY.test(key) || (isShortcut && key === "v")) return;
  if (isShortcut || isComposing || !(key.length === 1 || EDITING_KEY.test(key))) {
    if (enterKept || key === "Escape" || key === "Tab") stopKeeping();
    return;
  }
  swallow(event);
  // A second Enter was meant for the dialog.
  if (key.length === 1 || kept.length > 0) kept.push({ key });
}

function keepPaste(event: ClipboardEvent): void {
  if (!event.clipboardData) return;
  swallow(event);
  // The event's own data cannot be read after the event.
  const pasted = new DataTransfer();
  for (const type of event.clipboardData.types.filter((type) => type !== "Files")) pasted.setData(type, event.clipboardData.getData(type));
  for (const file of Array.from(event.clipboardData.files)) pasted.items.add(file);
  kept.push({ pasted });
}

function swallow(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}
