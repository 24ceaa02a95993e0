/** Opens dialogs with the focus in their first field. The browser would choose the Close button, which a typed space presses. */
import { focusInPlace } from "./focus.ts";

const FIELD = ":is(textarea, select, input:not([type=hidden], [type=checkbox], [type=radio])):enabled:not([readonly])";

/** Shows a modal dialog. Closing the dialog returns the focus to where it was. */
export function openDialog(dialog: HTMLDialogElement): void {
  dialog.showModal();
  if (focusFirstField(dialog)) return;
  dialog.tabIndex = -1;
  focusInPlace(dialog);
  // The fields may wait for the server.
  const changes = new MutationObserver(() => {
    if (document.activeElement !== dialog || focusFirstField(dialog)) changes.disconnect();
  });
  changes.observe(dialog, { childList: true, subtree: true });
}

function focusFirstField(dialog: HTMLDialogElement): boolean {
  const shown = [...dialog.querySelectorAll<HTMLElement>(`[autofocus], ${FIELD}`)].filter((field) => field.checkVisibility());
  const first = shown.find((field) => field.autofocus) ?? shown[0];
  if (first) focusInPlace(first);
  return first !== undefined;
}
