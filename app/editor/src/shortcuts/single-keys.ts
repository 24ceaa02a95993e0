/** Shortcuts without Control or Command, and the setting that disables them (WCAG 2.1.4). */

/**
 * Where keys are text input, or belong to a dialog. A just-closed dialog's field keeps focus until the next frame. The Rust pages' key listeners skip
 * the same elements.
 */
const TEXT_INPUT = "dialog[open], :is(input, textarea, select, [contenteditable=true]):not(dialog:not([open]) *)";

const KEY = "single-keys";

/** Whether the event is a single character pressed outside any field. */
export function isSingleKey(event: KeyboardEvent): boolean {
  // AltGr, which types brackets on many keyboards, reports as Control+Alt.
  const system = event.metaKey || event.ctrlKey !== event.altKey;
  if (system || event.isComposing || event.key.length !== 1 || event.key === " ") return false;
  return !isField(event.target);
}

/** Whether keys pressed in an element are its own. */
export function isField(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(TEXT_INPUT) !== null;
}

export function singleKeysOn(): boolean {
  try {
    return localStorage.getItem(KEY) !== "off";
  } catch {
    return true;
  }
}

export function setSingleKeys(on: boolean): void {
  try {
    if (on) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, "off");
  } catch {
    // Without storage the setting cannot change.
  }
}
