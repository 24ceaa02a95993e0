/** Leaves Escape and Enter to the input method while it composes, where they cancel or confirm its text and must not close or send anything. */

/** Safari ends the composition before it reports the key, which then has only this code to tell it by. */
const INPUT_METHOD = 229;

/** Must be installed before any other key listener. */
export function shieldComposition(): void {
  addEventListener("keydown", onKey, { capture: true });
}

function onKey(event: KeyboardEvent): void {
  const isTaken = event.keyCode === INPUT_METHOD;
  if (event.key === "Escape" && (event.isComposing || isTaken)) {
    event.stopImmediatePropagation();
    // Otherwise the browser closes the dialog or popover around the field.
    event.preventDefault();
  } else if (event.key === "Enter" && isTaken && !(event.target as HTMLElement).isContentEditable) {
    // The editor is left out, because it reads Android's Enter from such events.
    event.stopImmediatePropagation();
  }
}
