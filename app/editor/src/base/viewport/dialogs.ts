/** Opens dialogs with the focus in their first field. The browser would choose the Close button, which a typed space presses. */
import { focusInPlace } from "./focus.ts";

const FIELD = ":is(textarea, select, input:not([type=hidden], [type=checkbox], [type=radio])):enabled:not([readonly])";

/** Shows a modal dialog. Closing the dialog returns the focus to where it was. */
export function openDialog(dialog: HTMLDialogElement): void {
  dialog.showModal();
  markPage();
  dialog.addEventListener("close", markPage, { once: true });
  if (focusFirstField(dialog)) return;
  dialog.tabIndex = -1;
  focusInPlace(dialog);
  // The fields may wait for the server.
  const changes = new MutationObserver(() => {
    if (document.activeElement !== dialog || focusFirstField(dialog)) changes.disconnect();
  });
  changes.observe(dialog, { childList: true, subtree: true });
}

/** Without the mark, the style sheet would search the page for a dialog after every key. */
function markPage(): void {
  document.documentElement.toggleAttribute("data-dialog", document.querySelector("dialog:modal") !== null);
}

function focusFirstField(dialog: HTMLDialogElement): boolean {
  const shown = [...dialog.querySelectorAll<HTMLElement>(`[autofocus], ${FIELD}`)].filter((field) => field.checkVisibility());
  const first = shown.find((field) => field.autofocus) ?? shown[0];
  if (first) focusInPlace(first);
  return first !== undefined;
}
